// Finds the invariants that runs can check. A kind creates its checkers from its settings, so they are discovered by
// creating them for the default settings and for each setting changed in turn.
#pragma once

#include <vector>

#include "scenario/reference/entry.h"

namespace orrery::reference {

// One entry for each distinct pair of name and claim.
std::vector<Entry> invariant_entries();

}  // namespace orrery::reference
