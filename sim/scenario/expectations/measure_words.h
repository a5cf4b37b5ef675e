// The one grammar of a measure in words, such as `p99 latency of user during 2s..10s`. Result sentences, --measure,
// expectations, targets and metric guards share it.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "scenario/document/yaml_tree.h"

namespace orrery {

// [VARIANT:] [STAT] METRIC [of SELECTOR] [during WINDOW]. Each part is a view of the text that was split.
struct MeasureWords {
  std::optional<std::string_view> variant, statistic, of, during;
  std::string_view metric;  // as written, so it may have spaces for underscores; empty if the text names none

  std::string metric_name() const;  // "success_rate" for `success rate`
  std::string window() const;       // `during` as INSTANT..INSTANT
};
// This checks nothing. The reader of the map reports what is wrong with a part.
MeasureWords split_measure(std::string_view text);

inline constexpr std::string_view kQuotientWord = " per ";
// The position of that word in "MEASURE per MEASURE", or npos. In `attempts per call`, it belongs to the metric.
std::size_t find_quotient_word(std::string_view text);

// Whether two texts differ only in the spelling of the statistic, the metric and the window.
bool is_same_measure(std::string_view a, std::string_view b);

// Where a part of a text stands in its source.
using PlaceOfPart = std::function<Place(std::string_view part)>;
// For views of node.text. The arguments must outlive the result.
PlaceOfPart places_in(const Reporter& reporter, const YamlNode& node);

// The same measure as a map with the keys of an expectation.
YamlNode measure_map(const MeasureWords& words, const PlaceOfPart& place_of);

}  // namespace orrery
