// A line of a run's narration, and the joining of lines that differ only in a number.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/core/observed.h"
#include "base/core/record.h"

namespace orrery {

struct StoryLine {
  Instant time;
  std::string who;  // a node, a group, or "fault"
  Tone tone = Tone::plain;
  Weight weight = Weight::story;
  std::string text;         // follows `who`: "crashes"
  RecordId told_at{};       // the latest Record when it was narrated, which is its subject if it has one
  bool is_warning = false;  // an admin command did not take effect when it was given: shown even without the story
  // It only repeats a neighbouring line or the scenario, as a node's start does. The log has it; the narrator skips it.
  bool is_redundant = false;
  bool is_output = false;          // of a user's program
  bool has_exact_numbers = false;  // another number would make it another kind of line
};

// Joins the lines of one node and instant that differ only in a rising number: "leads partitions 0 to 5, 7".
class LineJoiner {
 public:
  using Listener = std::function<void(const StoryLine&)>;

  // The listener must outlive this.
  explicit LineJoiner(const Listener& listener) : listener_(listener) {}

  void add(StoryLine line);
  bool has_pending() const { return pending_.has_value(); }
  // Passes the pending line, if any, to the listener.
  void flush();

 private:
  struct Numbered {
    std::string text;
    std::size_t at = 0, end = 0;     // of the number in `text`
    std::vector<std::string> items;  // the numbers of all joined lines; empty for a single line
  };

  bool try_join(const StoryLine& line);

  const Listener& listener_;
  std::optional<StoryLine> pending_;
  Numbered latest_;  // the last line that is part of `pending_`
};

}  // namespace orrery
