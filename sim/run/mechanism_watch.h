// Tells how a harm came about, from the clues of a run (kit/pattern.h).
//
// A clue whose Record names an operation is a reason: it counts for a request finding only if a harmed request met it.
// Any other clue is a circumstance. It must coincide with the harm, at a group where the reasons place it.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <tuple>

#include "core/flat_table.h"
#include "core/sink.h"
#include "kit/pattern.h"
#include "kit/system_graph.h"
#include "run/run_finding.h"
#include "scenario/scenario.h"

namespace orrery {

class MechanismWatch {
 public:
  struct Question {
    const RunFinding& finding;
    Instant begin, end;
    Instant calm;  // when the last fault had worn off
    std::function<bool(const GroupSpec* group, const GroupSpec* target)> is_on_path;
    Instant onset = {};                                   // of the harm itself, which can be later than `begin`
    std::map<const GroupSpec*, Instant> bystanders = {};  // from then on, they had trouble that did not begin the harm
    const GroupSpec* slowed = nullptr;                    // by a fault that the harm follows
  };

  MechanismWatch(const Scenario& scenario, const SystemGraph& system, const RunInfo& info);
  void follow(const Record& record);
  void follow_traffic(const Record& record) {
    constexpr Duration kLong = Duration::milliseconds(250);
    const bool has_waited = record.kind == RecordKind::delivered || record.kind == RecordKind::synced;
    if (has_waited ? record.time.nanoseconds() - record.a > kLong.nanoseconds() : record.kind == RecordKind::dropped)
      follow_delay(record);
  }
  // Whether the failure is the application's answer, and no call for the operation has failed.
  bool is_declined(const Record& failed);
  // Counts what the request has met so far. `step` is that of RunFinding::profile.
  void count_reasons(Harm harm, const Record& invoked, Instant step);
  std::vector<std::string> mechanism(const Question& question, Instant run_end) const;

 private:
  using Source = std::tuple<std::size_t, const GroupSpec*, const GroupSpec*>;  // clue, group and the peer's group
  struct Tally {
    Record sample;  // of an overload or a delay, the peak; c is the timeout of its call, or 0
    std::int64_t count = 1;
    Instant begin = sample.time, last = begin;
    bool has_several_nodes = false, has_several_peers = false, has_several_timeouts = false;

    void add(const Tally& other, const Clue& clue);
  };

  using Found = std::vector<std::pair<const Clue*, Tally>>;
  // What one operation has met, at any depth.
  struct Trail {
    std::int64_t operation = 0;
    bool has_failed_call = false;
    std::map<Source, Record> reasons;
  };

  Trail& trail_of(std::int64_t operation);
  // A step of a saga is an operation of its own. Adds the trails of those that the handler ended, if any.
  bool inherit_steps(std::int64_t operation, RecordId handler);
  void follow_wait(const Record& invoked, const Record& end);
  void follow_failed_attempt(const Record& next);
  Found main_reasons(const Question& question) const;
  void add_blocked_caller(std::vector<std::string>& clauses, const GroupSpec& overloaded, const Question& question,
                          Instant run_end) const;
  void follow_stop(Record stop);
  void follow_delay(Record record);
  void follow_call(const Record& record);
  void note(NameId event, const Record& record, Duration timeout = {});
  // The sum during the harm, unless the clue is too rare to account for it, or half as frequent at other times.
  std::optional<Tally> unusual(const Clue& clue, std::vector<Tally> steps, const Question& question,
                               Instant run_end) const;
  std::string clause(const Clue& clue, const Tally& tally, const Question& question, const GroupSpec* overloaded) const;

  const Scenario& scenario_;
  const SystemGraph& system_;
  const RunInfo& info_;
  const Duration step_;
  std::vector<Clue> clues_;
  std::vector<bool> is_reason_;      // by clue
  std::vector<Trail> trails_{4096};  // a ring by operation, so counts of reasons are lower bounds
  std::map<std::tuple<Instant, const GroupSpec*, Harm, Source>, Tally> reasons_;  // by step and client
  RecordId last_end_{};                                                           // of an operation
  FlatTable<std::size_t> positions_;                                              // in clues_, by event
  std::map<Source, std::vector<Tally>> tallies_;                                  // one for each step with such events
  std::vector<NameId> absences_;              // by node: the clue that a call to it is now, if any
  std::vector<Instant> back_at_;              // by node: its last start or resumption, which explains earlier delays
  std::map<std::int64_t, Record> saturated_;  // by link
  std::map<const GroupSpec*, Tally> first_crashes_;  // for {crashed}; `last`: when a second node crashed
};

}  // namespace orrery
