// Judges the requests of one client group against its own usual latency, and keeps only those that were harmed.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "run/findings/span_evidence.h"

namespace orrery::findings {

// How long an operation usually takes, and from when on it is late.
struct Pace {
  Duration usual, slow, overdue;
};
// From at least one latency, in the order of the run.
Pace pace_of(std::vector<Duration> latencies);

// One harmed request, or several neighbours with the same evidence.
struct Case {
  std::int64_t first = 0, last = first;  // their numbers among the group's requests, in the order of sending
  std::int64_t count = 1, failed = 0;
  Instant begin = {}, end = {};  // of the harm
  Duration wait = {};            // the longest
  NameId operation = kNoName;
  RecordId record = {};
  Evidence evidence = {};
  bool is_early = false;  // it was sent before the operation's first success
  Duration usual = {};    // the operation's latency; 0 if it was not yet known
};

class CaseList {
 public:
  // Cases are merged only within one such step of the run, so that a profile stays exact.
  explicit CaseList(Duration step) : step_(step) {}
  void add(const Case& added);
  // For a list whose times matter little. A rejection joins a recent one that has the same failure behind it.
  void add_or_join(const Case& added);
  std::vector<Case> in_order() const;

 private:
  void merge_neighbours();

  Duration step_;
  std::vector<Case> cases_;
  std::size_t merged_ = 0;  // the size after the last merging
};

// One that has ended, or that its client's crash or the end of the run has left open.
struct Request {
  enum class Outcome : std::uint8_t { succeeded, failed, open };
  const SpanNode& span;
  std::int64_t number = 0;   // as in Case
  bool is_degraded = false;  // its answer includes a fallback
};

class ClientLog {
 public:
  struct Operation {
    std::optional<Pace> pace;
    std::optional<Instant> first_success;
    Instant last_success;
    // Until the pace is known.
    std::vector<Duration> latencies;  // of successes that no fault has held up
    std::vector<std::pair<Case, Request::Outcome>> unjudged;
  };

  explicit ClientLog(Duration step) : failed(step), overdue(step), slow(step), degraded(step) {}

  // A fault has struck the client's part of the system. What follows is no longer usual.
  void disturb();
  void end(const Request& request, const CallHistory& history);
  // After end() for the requests that are still open.
  void finish(Instant end);

  CaseList failed, overdue, slow, degraded;
  std::map<NameId, Operation> operations;
  std::int64_t sent = 0, ended = 0;
  bool is_impaired = false;          // every request is at risk of a lost message
  std::optional<std::int64_t> calm;  // the requests that had ended before the first fault

 private:
  void settle(Operation& operation, Instant now);
  void judge(Case waited, Request::Outcome outcome, const Pace& pace);
};

}  // namespace orrery::findings
