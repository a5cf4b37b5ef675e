// What came of a run, in a sentence with figures: `result:`.
#pragma once

#include "scenario/expectations/read_expectations.h"

namespace orrery {

// Figures are held against the variant at hand, as expectations are. Without texts where the scenario has no sentence,
// and where --set took away what the file's sentence names.
Sentence read_result(LoadContext& load, const Fields& scenario, const ExpectedOf& expected_of);

}  // namespace orrery
