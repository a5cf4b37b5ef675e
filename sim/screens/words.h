// The fixed texts of controls that both front ends have outside a presenter's view. The site's build stores them in
// the page: its markup has one as @word:ID@, and its scripts find it in `gallery.words`.
#pragma once

#include <stdexcept>
#include <string_view>

namespace orrery::screens {

struct Word {
  std::string_view id, text;
};

inline constexpr Word kWords[] = {
    {"motto", "Break a distributed system, and see why it broke."},
    {"searchName", "Search the scenarios"},
    {"searchExample", "Search: kafka, why is my p99 high …"},
    {"newTip", "Build a system of your own on an empty stage"},
    {"challengesTip", "Make a system survive within a budget"},
    {"importTip", "Draft a scenario from OpenTelemetry, Jaeger or Zipkin traces"},
    {"runsTip", "List the variants and your changed runs"},
    {"acceptHint", "To tolerate this harm, put this line in the scenario:"},
    {"setAside",
     "You have changed this example, so the checks that describe only the original were taken out of its text. A "
     "comment at its end lists them."},
    {"verdictTip", "Show the run's findings and expectations"},
    {"editTip", "Add, change or remove the parts of the system, or edit its YAML"},
    {"analyseTip", "Find remedies and weak points, and try random faults and many seeds"},
    {"settingsTip", "Change the load, the seed and the scenario's settings"},
    {"faultTip", "Crash, pause, slow or isolate a node at the current time"},
    {"howToBreak", "Click a card or a line to break it"},
    {"noRequests", "No client sends a request in this run"},
    {"cannotRun", "The system cannot run yet"},
    {"loadHelp", "Multiplies the traffic of every client"},
    {"seedHelp", "The same seed always gives the same run."},
    {"saveDesignTip", "Save the design as a file to hand in"},
    {"designTextTip", "Show or hide the design as text"},
    {"startAgainTip", "Return to the first design; Undo brings yours back"},
    {"started", "Started"},
    {"notChecked", "Not checked"},
    {"edited", "Edited since this check"},
    {"beforeVersion", "Before restoring another version"},
    {"beforeBest", "Before restoring the best design"},
};

// An unknown id does not compile.
consteval std::string_view word(std::string_view id) {
  for (const Word& one : kWords)
    if (one.id == id) return one.text;
  throw std::logic_error("no such word");
}

}  // namespace orrery::screens
