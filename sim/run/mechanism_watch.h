// Collects the clues of a run (kit/pattern.h), and words those that coincide with a harm. Each clause states only what
// a Record shows; that it bears on the harm is an inference from its time and its place in the system.
#pragma once

#include <functional>
#include <map>
#include <tuple>

#include "core/flat_table.h"
#include "core/sink.h"
#include "kit/pattern.h"
#include "kit/system_graph.h"
#include "scenario/scenario.h"

namespace orrery {

class MechanismWatch {
 public:
  struct Question {
    Harm harm;
    Instant begin, end;
    Instant calm;         // when the last fault had worn off
    std::int64_t amount;  // of harmed requests; 0 for other harms
    std::function<bool(const GroupSpec* group, const GroupSpec* target)> is_on_path;
    Instant onset = {};  // of the harm itself, which can be later than `begin`
    bool follows_fault = false;
  };

  MechanismWatch(const Scenario& scenario, const SystemGraph& system, const RunInfo& info);
  void follow(const Record& record);
  void follow_traffic(const Record& record) {
    constexpr Duration kLong = Duration::milliseconds(250);
    const bool has_waited = record.kind == RecordKind::delivered || record.kind == RecordKind::synced;
    if (has_waited ? record.time.nanoseconds() - record.a > kLong.nanoseconds() : record.kind == RecordKind::dropped)
      follow_delay(record);
  }
  std::vector<std::string> mechanism(const Question& question, Instant run_end) const;

 private:
  using Source = std::tuple<std::size_t, const GroupSpec*, const GroupSpec*>;  // clue, group and the peer's group
  struct Tally {
    Record sample;  // of an overload or a delay, the peak
    std::int64_t count = 1;
    Instant begin = sample.time;
    bool has_several_nodes = false, has_several_peers = false;

    void add(const Tally& other, const Clue& clue);
  };

  void follow_delay(Record record);
  void follow_call(Record record);
  void note(NameId event, const Record& record);
  // The sum during the harm, unless the clue is too rare to account for it, or half as frequent at other times.
  static std::optional<Tally> unusual(const Clue& clue, std::vector<Tally> steps, const Question& question,
                                      Instant run_end);
  std::string clause(const Clue& clue, const Tally& tally, const Question& question, const GroupSpec* overloaded) const;

  const SystemGraph& system_;
  const RunInfo& info_;
  const Duration step_;
  std::vector<Clue> clues_;
  FlatTable<std::size_t> positions_;              // in clues_, by event
  std::map<Source, std::vector<Tally>> tallies_;  // one for each step with such events
  std::vector<NameId> absences_;                  // by node: the clue that a call to it is now, if any
  std::vector<Instant> back_at_;              // by node: its last start or resumption, which explains earlier delays
  std::map<std::int64_t, Record> saturated_;  // by link
};

}  // namespace orrery
