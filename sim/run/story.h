// Tells a run as it happens: a sink that turns Records into sentences.
#pragma once

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/core/observed.h"
#include "base/core/sink.h"
#include "parts/calls/breaker/reached_rates.h"
#include "parts/kit/pattern_narrator.h"
#include "parts/kit/story_clock.h"
#include "parts/metrics/outages.h"
#include "parts/metrics/read_ages.h"
#include "parts/metrics/retries.h"
#include "run/background_errors.h"
#include "run/story_line.h"

namespace orrery {

// How the lines begin that tell what a user's program printed, and how it failed. They are part of the run file's
// format, whose notes have no other mark for such lines.
inline constexpr std::string_view kPrinted = "prints: ", kProgramError = "error: ";

class InstanceStory;

class Story final : public Sink {
 public:
  using Listener = LineJoiner::Listener;

  // `least` = detail: every message, timer and change of state is told too, and durations to the microsecond.
  Story(Weight least, Listener listener);
  ~Story() override;
  Story(const Story&) = delete;
  Story& operator=(const Story&) = delete;

  // From the next batch on, it skips all lines but the warnings, and the work of finding them.
  void tell_only_warnings() { only_warnings_ = true; }

  // Before the run. The listener gets each line after the earlier ones.
  void add_listener(Listener listener);

  bool wants_descriptions() const override { return least_ == Weight::detail; }
  bool wants_spans() const override { return !only_warnings_; }
  bool reads_traffic() const override { return least_ == Weight::detail; }
  void on_start(const RunInfo& info) override;
  void on_batch(const RecordBatch& batch) override;
  void on_finish(Instant end) override;

 private:
  // Of each group of the scenario: whether anyone leads, and since when no one does.
  struct Leadership {
    std::string group, first;  // its name and its first node's
    std::uint32_t size = 0;
    std::uint32_t leaders = 0;
    bool told_as_led = false;  // what the story said last
    bool ever_led = false;
    Instant lost;
  };

  // Narrates what is complete before `next`.
  void settle(const Record& next);
  void tell(const Record& record, const Description* description);
  // Passes the Record to what derives sentences from several.
  void follow(const Record& record);
  void tell_warnings(const RecordBatch& batch);
  void tell_start(const Record& record);
  // Those that belong to Records before `next`.
  void tell_prints(std::span<const Print>& prints, RecordId next);
  void tell_fault(const Record& record, const Description* whom);
  // "server-2, the leader"; "{server-2 (leader), server-3} <-> {server-1, server-4}". Empty where nobody is named.
  std::string whom_text(const Description& whom) const;
  // The same where no description says whom: all that the Record itself holds.
  std::string first_hit_text(const Record& record) const;
  // The nodes or groups of one side: "server-1", "{server-1, server-2}", "server-1 to server-5".
  std::string side_text(const Description& whom, std::string_view side) const;
  bool leads(std::string_view node) const;
  void tell_event(const Record& record);
  void tell_command(const Record& record, const Description& description);
  void tell_detail(const Record& record, const Description* description);
  void follow_leadership(const Record& record);
  void tell_leadership(Instant when);

  // Whose a sentence about a group is: its one node, or the group.
  const std::string& group_name(std::size_t group) const;
  void tell_retries(Instant now);
  void release_failures();
  void tell_outage(const Outages::Told& told);
  void tell_derived(const std::optional<PatternNarrator::Told>& told);
  // Clients that do not find what they have written themselves: the first of a group, and at the end how many there were.
  void follow_read(const Record& record);
  void tell_missed(Instant end);

  void hand_on(StoryLine line);
  void say(const Record& record, Tone tone, Weight weight, std::string text, bool is_redundant = false);
  // Whether the Record is the immediate effect of a fault with one of these verbs; of any fault, where none is given.
  bool echoes_fault(const Record& record, std::initializer_list<std::string_view> verbs = {}) const;
  // "database": whom the breaker of an event is on; nothing where it is on several groups.
  std::optional<std::string> breaker_text(const Record& record) const;
  // "165 ms": since the instant that a Record holds in `a`.
  std::string ago(const Record& record) const;
  const std::string& node_name(NodeId node) const;
  std::string_view name(NameId id) const { return info_->names->text(id); }

  Weight least_;
  Listener listener_;
  LineJoiner joiner_{listener_};
  StoryClock clock_;
  const RunInfo* info_ = nullptr;
  std::map<NameId, const RunInfo::FaultInfo*> faults_;
  std::vector<std::uint32_t> group_of_;  // by node: position in leadership_
  std::vector<Leadership> leadership_;
  std::vector<bool> leads_;  // by node
  std::vector<bool> starts_late_;  // by node
  std::vector<std::unique_ptr<PatternNarrator>> narrators_;
  std::vector<PatternNarrator*> pending_narrators_;  // those that have begun a sentence
  std::unique_ptr<InstanceStory> instances_;
  std::optional<Outages> outages_;
  BackgroundErrors failures_;
  std::vector<bool>
      is_internal_;  // by node: its operations are a consumer's or server's own calls, and not its outcomes
  ReachedRates reached_rates_;
  std::optional<Retries> retries_;
  std::optional<ReadAges> read_ages_;  // where copies are read that may be behind
  std::vector<std::int64_t> missed_;   // by group: reads that did not find what their client had written
  bool leadership_changed_ = false;
  bool only_warnings_ = false;
  Instant now_;
  RecordId reached_{};
};

}  // namespace orrery
