// Decides whether a system has resumed its work after the faults, by comparison with a run without drawn faults.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "study/fuzz/live_nemesis.h"

namespace orrery::fuzz {

// What one group does steadily: its operations succeed or, if it is a consumer, it records an event.
struct Pulse {
  std::size_t group = 0;
  NameId event = kNoName;    // none: operations
  double rate = 0;           // per second
  bool is_reliable = false;  // nearly all of its operations succeed
};

struct Shortfall {
  std::string group = {};
  std::string text = {};         // one sentence
  std::string expectation = {};  // in flow YAML; it fails in this run
};

// Counts what the groups do in one period.
class Activity {
 public:
  explicit Activity(const Scenario& scenario);

  // Later Records count, until the next call.
  void begin(Instant from);
  void on_record(const Record& record);

  // Of the period up to `end`.
  std::vector<Pulse> pulses(Instant end) const;
  // `is_strict` is for the run without faults, which must pass with a margin.
  std::optional<Shortfall> shortfall(const Pulse& pulse, Instant end, bool is_strict = false) const;

 private:
  struct Operations {
    std::uint64_t succeeded = 0, ended = 0;
  };

  const Scenario& scenario_;
  const EventKinds kinds_;
  Instant from_ = Instant::max();
  std::vector<Operations> operations_;  // by node
  std::vector<bool> is_consumer_;       // by node
  EventCounts events_;                  // of consumers
  Operations operations_of(std::size_t group) const;
};

// How long a system gets to recover: two minutes, or more if one of its timeouts is long.
Duration recovery_limit(const Scenario& scenario);

}  // namespace orrery::fuzz
