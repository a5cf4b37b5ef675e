// From a question, as the command line or an experiment file asks it, to an experiment whose every level is a scenario
// that can be run.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <tl/expected.hpp>

#include "study/experiment/experiment.h"
#include "study/experiment/planning/levels.h"

namespace orrery::experiment {

// A figure that was published, as a file has it.
struct PublishedText {
  std::string level, measure, statistic;  // empty: the first
  std::string is, within;
  std::string because;
  std::string place;  // "raft.yaml:12:5", for messages
};

// A condition of a target, as it is written.
struct ConditionText {
  std::string measure = {};  // "p99 latency of client"
  std::string at_least = {}, at_most = {};
  std::string place = {};       // for messages
  std::string invariants = {};  // NAME, "NAME of GROUPS" or "all", in place of a measure and its bounds
  std::string name = {};        // for the measure, after `as`
  bool is_for_successes = false;
  bool is_in_words = false;  // then `measure` can also be the name of a measure
};

struct ObjectiveText {
  std::string text;  // a measure, or a cost such as "system.web.count + 3 * system.db.count"
  bool is_maximised = false;
};

struct Question {
  std::string name;                  // of the results; empty: that of the scenario
  std::string title, story, source;  // may be empty
  std::string scenario;              // a name of the library or a file
  std::string variant;               // empty: all of them, or the scenario as it stands where something else is varied
  std::vector<std::pair<std::string, std::string>> set;  // at every level
  std::vector<Factor> vary;                              // every combination of their rows is a level
  std::vector<std::string> measures;  // "p99 latency of client as delay"; empty: the figures of the scenario's sentence
  Seeds seeds;
  std::optional<double> precision;  // as Experiment has them
  bool is_judged = true;
  std::vector<PublishedText> published;
  std::string baseline = {};  // a level; empty: the first
  std::string every = {};     // a duration: every measure is also recorded in windows of this length
  std::string file = {};      // the experiment file, for messages
  std::vector<ConditionText> target = {};
  std::string find = {};                     // as in Experiment
  std::string as = {};                       // the file that `scenario` stands for; empty: its own
  std::vector<std::string> histograms = {};  // "latency of client as delay"
  std::vector<ObjectiveText> objectives = {};
  std::optional<std::uint64_t> budget = {};
  // With objectives, the combinations that become levels. If it is empty, the plan has one valid level as an example.
  std::vector<tuning::Point> points = {};
  std::size_t searched = 0;  // as in Experiment
};

// The error is the text to show, with its final newline.
tl::expected<Experiment, std::string> plan(const Question& question);

// Question::vary, or else the scenario's variants. The error is as for plan().
tl::expected<std::vector<Factor>, std::string> varied_factors(const Question& question);

// The path of the scenario if the directory has such a file; otherwise the name unchanged.
std::string scenario_beside(const std::string& directory, const std::string& scenario);

// "LOW to HIGH" for an item "LOW..HIGH" of a factor, unless the setting takes that as one value, as an election timeout
// does. Any other item is returned unchanged. The question gives the scenario, its variant and its overrides.
std::string with_range_spelled(const Question& question, const std::string& path, std::string_view item);

// "PATH [as NAME [(UNIT)]]=VALUE,VALUE,..." as --vary takes it; a value may be several, as expand_values() has them.
// Without a scenario in the question, LOW..HIGH is one value. The error is a phrase.
tl::expected<Factor, std::string> read_factor(std::string_view text, const Question& question = {});

}  // namespace orrery::experiment
