#include "bridges/trace_import/model/cases.h"

#include <algorithm>

#include "bridges/trace_import/model/times.h"

namespace orrery::trace_import::model {

namespace {

void add_labels(Labels& labels, const Case& one) {
  for (const Use* use : one.uses) {
    const auto next = std::ranges::lower_bound(labels, use->label());
    if (next == labels.end() || *next != use->label()) labels.insert(next, use->label());
  }
}

}  // namespace

Labels labels_of(const Case& one) {
  Labels labels;
  add_labels(labels, one);
  return labels;
}

Labels labels_of(const Cases& cases) {
  Labels labels;
  for (const Case& one : cases) add_labels(labels, one);
  return labels;
}

std::size_t position_of(const Labels& labels, const Use& use) {
  return std::ranges::lower_bound(labels, use.label()) - labels.begin();
}

Interval extent_of(const Case& one) {
  Interval extent = one.uses.front()->time;
  for (const Use* use : one.uses) extent.end = std::max(extent.end, use->time.end);
  return extent;
}

Cases stages_of(const Case& one) {
  Cases stages;
  std::int64_t end = INT64_MIN;
  for (const Use* use : one.uses) {
    if (use->time.start >= end) stages.emplace_back();
    stages.back().uses.push_back(use);
    end = std::max(end, use->time.end);
  }
  return stages;
}

std::int64_t peak_of(const std::vector<Interval>& intervals) {
  if (intervals.size() < 2) return std::ssize(intervals);
  Times starts, ends;
  for (const Interval& interval : intervals) {
    starts.push_back(interval.start);
    ends.push_back(interval.end);
  }
  ends = sorted(std::move(ends));
  std::int64_t peak = 1, started = 0, ended = 0;
  for (const std::int64_t start : sorted(std::move(starts))) {
    while (ended < std::ssize(ends) && ends[ended] <= start) ++ended;
    peak = std::max(peak, ++started - ended);
  }
  return peak;
}

}  // namespace orrery::trace_import::model
