// Each successful call bounds the offset between the clocks of two processes, as in NTP. One offset serves all their
// calls, so the gaps and overlaps that reveal queues stay as they were.
#include <algorithm>

#include "bridges/trace_import/cleaning/calls.h"

namespace orrery::trace_import::cleaning {

namespace {

// Without a client span, a late callee may just not be awaited. It is skew if many calls are late by the same long
// time.
constexpr std::size_t kLateCallsMin = 10;
constexpr std::int64_t kLateOffsetMin = 100'000'000;

// The offsets with which the callee's span lies within the caller's.
struct OffsetRange {
  std::int64_t low = 0, high = 0;
  bool exists() const { return low <= high; }
  std::int64_t middle() const { return low + (high - low) / 2; }
};

OffsetRange offset_range(const Call& call, const Call& parent) {
  const Interval outer = call.has_caller_span ? call.at_caller : parent.at_callee;
  return {outer.start - call.at_callee.start, outer.end - call.at_callee.end};
}

// A caller that gave up did not wait for the callee, and neither does a producer.
bool is_enclosed(const Call& call, const Call& parent) {
  return call.status == Status::ok && parent.kind != PeerKind::topic && offset_range(call, parent).exists();
}

std::int64_t common_offset(const Calls& calls, const std::vector<Index>& members) {
  std::vector<std::int64_t> starts, lows, highs, middles;
  bool has_caller_spans = false;
  for (const Index i : members) {
    const Call& call = calls[i];
    const OffsetRange range = offset_range(call, calls[call.parent]);
    starts.push_back(range.low);
    if (!is_enclosed(call, calls[call.parent])) continue;
    lows.push_back(range.low);
    highs.push_back(range.high);
    middles.push_back(range.middle());
    has_caller_spans = has_caller_spans || call.has_caller_span;
  }
  if (lows.empty()) return std::max<std::int64_t>(0, value_at_percent(starts, 90));
  const std::int64_t low = value_at_percent(lows, 50), high = value_at_percent(highs, 50);
  if (low <= kClockResolution && high >= -kClockResolution) return 0;
  const OffsetRange all = {std::ranges::max(lows), std::ranges::min(highs)};
  if (!has_caller_spans && low <= 0 && (!all.exists() || lows.size() < kLateCallsMin || high > -kLateOffsetMin))
    return 0;
  return all.exists() ? all.middle() : value_at_percent(middles, 50);
}

std::int64_t own_offset(const Call& call, const Call& parent, std::int64_t common) {
  const OffsetRange range = offset_range(call, parent);
  if (!call.has_caller_span || !is_enclosed(call, parent)) return std::max(common, range.low);
  if (common >= range.low - kClockResolution && common <= range.high + kClockResolution)
    return std::clamp(common, range.low, range.high);
  // The clock drifts, or the spans do not tell the instances apart.
  return range.low <= 0 && range.high >= 0 ? 0 : range.middle();
}

// The bounds prevent an overflow when absurd offsets add up.
Interval shifted(Interval time, std::int64_t offset) {
  constexpr std::int64_t kEarliest = -100'000'000'000'000'000, kLatest = 4'200'000'000'000'000'000;
  const std::int64_t start = std::clamp(time.start + offset, kEarliest, kLatest);
  return {start, start + time.length()};
}

}  // namespace

void correct_skew(Calls& calls, Tallies& tallies) {
  Groups pairs;
  for (Index i = 0; i < calls.size(); ++i) {
    const Call& call = calls[i];
    if (call.parent == kNone || call.callee == Callee::unseen || call.left_out) continue;
    pairs.add(key_of({calls[call.parent].service, calls[call.parent].instance, call.service, call.instance}), i);
  }
  std::vector<std::int64_t> offsets(calls.size());  // first to the caller's clock, then to the root's
  for (const std::vector<Index>& members : pairs.all()) {
    const std::int64_t common = common_offset(calls, members);
    for (const Index i : members) offsets[i] = own_offset(calls[i], calls[calls[i].parent], common);
  }
  for (const Index i : top_down(calls)) {
    Call& call = calls[i];
    if (call.parent == kNone) continue;
    if (std::abs(offsets[i]) > kClockResolution) tallies.add(Mess::skewed);
    const Interval recorded = call.at_callee;
    call.at_callee = shifted(shifted(recorded, offsets[i]), offsets[call.parent]);
    call.at_caller = call.has_caller_span ? shifted(call.at_caller, offsets[call.parent]) : call.at_callee;
    offsets[i] = call.at_callee.start - recorded.start;
  }
}

}  // namespace orrery::trace_import::cleaning
