// What must hold in a run: `expect:`.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "parts/kit/metric.h"
#include "scenario/language/references.h"
#include "scenario/scenario.h"

namespace orrery {

// What expectations are held against.
struct ExpectedOf {
  const References& references;
  // The names of the system's invariants; nullptr where they are not known.
  const std::vector<std::string>* checkers = nullptr;
  // Sound ones; nullptr where they are not.
  const std::vector<Fault>* faults = nullptr;
  std::vector<std::string> variants;
  std::string variant;  // the one that is read
  Duration run_for;
  const Scenario* sound = nullptr;  // for its network and faults; nullptr if it has errors
  Duration warm_up = {};
};

// Reads those that hold for the variant at hand; of the others, only that there is such a variant: what they name may
// be missing here.
std::vector<Expectation> read_expectations(LoadContext& load, const Fields& scenario, const ExpectedOf& expected_of);

// A metric without bounds, from the measure_map() of its words. `what` names it in messages: "this placeholder".
std::optional<Expectation> read_figure(LoadContext& load, const YamlNode& item, const ExpectedOf& expected_of,
                                       std::string what);
// Reports if the map of a metric with many samples lacks `stat`, or that of a single value has it.
void check_statistic(Reporter& reporter, const YamlNode& map, const Metric& metric, bool is_in_words);
// Reports where there is no variant of this name, and returns false.
bool check_variant(LoadContext& load, const YamlNode& variant, const ExpectedOf& expected_of);
// Reports if `links` lacks the name.
void check_link(Reporter& reporter, Place place, const std::string& name, const std::vector<std::string>& links);

// A figure with the unit of a metric, such as 500ms or 99%, in its base unit.
tl::expected<double, ValueError> read_metric_bound(MetricUnit unit, std::string_view text);

}  // namespace orrery
