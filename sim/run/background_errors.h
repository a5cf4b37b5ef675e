// Tells the narration which failures come from a service's `error_rate`.
#pragma once

#include "core/sink.h"

namespace orrery {

// The Record as Outages follows it: an operation that such an error has failed is named service::kErrorAnswered.
Record with_background_error(Record record, const RunInfo& info);

}  // namespace orrery
