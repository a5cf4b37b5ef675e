// A condition in words, which is an expectation of a scenario or a target of a batch:
//
//   MEASURE <= BOUND        MEASURE at most BOUND        MEASURE between BOUND and BOUND        invariants hold
//   MEASURE >= BOUND        MEASURE at least BOUND       MEASURE >= BOUND and <= BOUND          INVARIANT holds
//   MEASURE == BOUND        MEASURE is BOUND                                                    INVARIANT is violated
//                                                                                               no damage
// A bound on a latency can end with `for successes`. An invariant can have a scope: INVARIANT of GROUP.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include <tl/expected.hpp>

#include "scenario/document/yaml_tree.h"
#include "scenario/expectations/measure_words.h"

namespace orrery {

// Each part is a view of the text that was split.
struct ConditionWords {
  std::optional<std::string_view> invariants;  // a name; "all" and kNoDamage need not be views of the text
  std::string_view measure;  // all that precedes the comparison; of an invariant, empty unless it has a scope
  std::optional<std::string_view> at_least, at_most, is;
  std::optional<std::string_view> during;   // a window that follows the bound
  std::optional<std::string_view> name;     // after `as`, before or after the bound
  std::optional<std::string_view> covered;  // after `for`: "successes"

  MeasureWords measure_words() const;
  std::string measure_text() const;  // with its window, and without its name
};

struct WordsError {
  std::string_view part;  // a view of the text, where it goes wrong
  std::string text;
  std::string note = {};
};
tl::expected<ConditionWords, WordsError> split_condition(std::string_view text);

// An expectation in words as the map that means the same. Any other node is returned unchanged. No value after an
// error, which goes to the reporter.
std::optional<YamlNode> read_expectation_map(Reporter& reporter, const YamlNode& item);
// The same for code that inspects or edits a scenario. Invalid words are returned unchanged.
YamlNode expectation_map(const YamlNode& item);
// The inverse: words if they can say all that the map says, and otherwise the map.
YamlNode expectation_in_words(const YamlNode& map);

}  // namespace orrery
