// The harms that a scenario shows or tolerates: `accept:`.
#pragma once

#include <vector>

#include "scenario/expectations/read_expectations.h"

namespace orrery {

std::vector<HarmName> read_accepted(LoadContext& load, const Fields& scenario, const ExpectedOf& expected_of);

}  // namespace orrery
