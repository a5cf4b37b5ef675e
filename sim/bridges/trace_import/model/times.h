// Summarises recorded times, which are in nanoseconds.
#pragma once

#include <cstdint>
#include <vector>

#include "bridges/trace_import/model/draft.h"

namespace orrery::trace_import::model {

using Times = std::vector<std::int64_t>;

Times sorted(Times times);
// Interpolates between sorted times, of which there must be at least one.
std::int64_t quantile(const Times& sorted_times, int per_mille);
// Both are 0 without times.
std::int64_t median(Times times);
double mean(const Times& times);

// To three significant digits, and within the range of a scenario's durations.
std::int64_t rounded_time(std::int64_t time);

// As few percentiles as describe the times. They are part of a latency whose median is `whole`; the smaller their part,
// the less detail they get.
DraftTime summarise(Times times, std::int64_t whole);

// The positions of the keys in ascending order of key. Equal keys keep their order.
std::vector<std::size_t> ascending_order(const std::vector<std::int64_t>& keys);

}  // namespace orrery::trace_import::model
