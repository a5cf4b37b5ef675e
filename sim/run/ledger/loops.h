// Finds writes that never come to rest, because a consumer's call causes the event that makes the same call again.
// A loop can also end by chance or by a refusal. It therefore counts only if most of its writes are still moving.
#pragma once

#include <cstdint>
#include <map>

#include "run/ledger/audit.h"
#include "run/ledger/recent.h"

namespace orrery::ledger {

class Loops {
 public:
  explicit Loops(Book& book);

  // These follow the functions of Journal. `act` is what the calling node is doing.
  void step_began(const StepOperation& step, const Record& act);
  void forwarded(const StoredEvent& event, IdempotencyKey effect, const Record& act);
  // After the audit: adds the anomalies to the accounts.
  void close(const Findings& findings, Instant end);

 private:
  static constexpr std::size_t kTrails = 65'536;

  // The chain of causes that has led to a call.
  struct Trail {
    OperationNumber first = 0;
    std::map<std::int64_t, std::int64_t> laps = {};  // by a digest of a consumer's step
  };
  // A write that has passed some step twice.
  struct Returned {
    Write write;
    Record act;  // of its first return
    std::int64_t laps = 0;
    Origin latest = {};
    Instant moved = act.time;
    Duration longest_pause = {};
  };
  enum class State : std::uint8_t { moving, at_rest, lost };

  Trail trail_of(const Origin& cause, IdempotencyKey effect);
  void pass(Trail& trail, std::int64_t step, const Origin& result, std::int64_t key, const Record& act);
  State state_of(const Returned& returned, const Findings& findings, Instant end);

  Book& book_;
  bool has_cycle_ = false;
  Recent<Trail> trails_{kTrails};  // by the operation and by the idempotency key of each call
  std::map<OperationNumber, Returned> returned_;
};

}  // namespace orrery::ledger
