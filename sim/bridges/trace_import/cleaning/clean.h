// Turns spans into trees of calls. Every span is either a side of a call, or counted in a tally.
#pragma once

#include <string>

#include <tl/expected.hpp>

#include "import/cleaning/pseudonyms.h"
#include "import/recording.h"
#include "import/spans.h"

namespace orrery::tracing {

// The result has at least one period, and each period has a trace. If no request remains, the error says why.
// The result does not depend on the order of the spans.
tl::expected<Recording, std::string> clean(SpanSet set, cleaning::Pseudonyms& pseudonyms);

}  // namespace orrery::tracing
