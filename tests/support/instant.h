// Instants in a word.
#pragma once

#include "base/core/time.h"

namespace orrery::test {

constexpr Instant at(Duration since_start) { return Instant::at(since_start); }

}  // namespace orrery::test
