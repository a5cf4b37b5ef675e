// Turns spans into trees of calls. Every span is either a side of a call, or counted in a tally.
#pragma once

#include <string>

#include <tl/expected.hpp>

#include "bridges/trace_import/cleaning/pseudonyms.h"
#include "bridges/trace_import/recording.h"
#include "bridges/trace_import/spans.h"

namespace orrery::trace_import {

// The result has at least one period, and each period has a trace. If no request remains, the error says why.
// The result does not depend on the order of the spans.
tl::expected<Recording, std::string> clean(SpanSet set, cleaning::Pseudonyms& pseudonyms);

}  // namespace orrery::trace_import
