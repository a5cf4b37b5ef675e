// The Records of the messages behind an attempt of the call log. Each function may throw SqliteError.
#pragma once

#include <optional>

#include "base/core/span.h"
#include "run/run_file/run_file.h"

namespace orrery::run_file {

// The delivery or loss of the attempt's own message; nothing if there is neither before the attempt ends. `serving` is
// the attempt's child, or nullptr.
std::optional<Event> call_of(const RunFile& file, const Span& attempt, const Span* serving);
// The delivery of the response that has ended the attempt, or else the loss of the response of `serving`.
std::optional<Event> response_of(const RunFile& file, const Span& attempt, const Span* serving);

}  // namespace orrery::run_file
