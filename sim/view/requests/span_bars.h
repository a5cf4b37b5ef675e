// The bars of the spans in a request's chart: what each says, and its colour. Each function may throw SqliteError.
#pragma once

#include <vector>

#include "base/core/critical_path.h"
#include "run/run_file/run_file.h"
#include "view/requests/chart.h"

namespace orrery::requests {

// "works, 20 ms"
Bar timed_bar(Instant from, Instant to, std::string_view text, picture::Ink ink, RecordId event);

// The whole attempt, as its caller saw it.
Bar attempt_bar(const run_file::RunFile& file, const SpanNode& attempt);
// What the span did, or waited for, while none of its children was awaited. Work can have several bars.
std::vector<Bar> stretch_bars(const run_file::RunFile& file, const PathStretch& stretch);
// The time between the span that has produced an event, or the consumer's previous try, and this processing.
Bar backlog_bar(const run_file::RunFile& file, const SpanNode& processing);
// Why a serving or a processing has failed; nothing if it has only passed on a failure.
std::optional<Bar> failure_bar(const run_file::RunFile& file, const SpanNode& span);

}  // namespace orrery::requests
