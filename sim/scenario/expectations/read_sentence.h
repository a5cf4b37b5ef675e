// What came of a run, in a sentence with figures: `result:`.
#pragma once

#include "parts/kit/metric.h"
#include "scenario/expectations/read_expectations.h"

namespace orrery {

// Figures are held against the variant at hand, as expectations are. Without texts where the scenario has no sentence,
// and where --set took away what the file's sentence names.
Sentence read_result(LoadContext& load, const Fields& scenario, const ExpectedOf& expected_of);

// Whether a run file gives the metric a value at every instant.
bool has_time_series(const Metric& metric);

// `show.claim`: one figure, without braces. Nothing if it is not given, or if --set took away what it names.
std::optional<Expectation> read_shown_claim(LoadContext& load, const Fields& scenario, const ExpectedOf& expected_of);

}  // namespace orrery
