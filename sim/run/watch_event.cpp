#include "run/watch_event.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include <fmt/format.h>

#include "parts/kit/story_clock.h"
#include "run/bounds.h"

namespace orrery {

EventWatch::EventWatch(NameId event, Selector of, Window window, Bounds bounds)
    : event_(event), of_(std::move(of)), window_(window), bounds_(bounds) {}

void EventWatch::on_event(const Record& record, const StateView& view) {
  if (record.name != event_ || !window_.contains(record.time)) return;
  const std::vector<NodeId> meant = view.select(of_);
  if (std::find(meant.begin(), meant.end(), record.node) == meant.end()) return;
  ++count_;
  // Without `each` the first node settles it.
  if (of_.pick != Selector::Pick::each && !nodes_.empty()) return;
  if (!nodes_.insert(record.node).second) return;
  latest_ = record.node;
  latest_time_ = record.time;
}

void EventWatch::on_interval(const StateView& view, Instant until) {
  const Instant from = std::max(std::exchange(interval_begin_, until), window_.begin);
  if (of_.pick != Selector::Pick::each || from >= std::min(until, window_.end)) return;
  if (!absent_) absent_ = view.candidates(of_);
  std::erase_if(*absent_, [&](NodeId node) { return !view.is_vacant(node) || nodes_.contains(node); });
}

Finding EventWatch::find(const RunInfo& info, Instant end) const {
  if (bounds_.any()) return find_count(info, end);
  Finding found = find_occurrence(info, end);
  found.numbers = delay_numbers(info, found.verdict);
  return found;
}

JudgedValue EventWatch::delay_numbers(const RunInfo& info, Verdict verdict) const {
  const auto delay = [&](Instant time) { return static_cast<double>((time - window_.begin).nanoseconds()); };
  JudgedValue numbers{MetricUnit::duration};
  numbers.at_most = delay(window_.end == Instant::max() ? info.end : window_.written_end());
  if (verdict != Verdict::undecided) numbers.value = verdict == Verdict::held ? delay(latest_time_) : HUGE_VAL;
  return numbers;
}

Finding EventWatch::find_occurrence(const RunInfo& info, Instant end) const {
  const bool at_each = of_.pick == Selector::Pick::each;
  const std::size_t absent = absent_ ? absent_->size() : 0;
  const std::size_t needed = at_each ? std::max<std::size_t>(1, StateView(info).candidates(of_).size() - absent) : 1;
  if (nodes_.size() >= needed)
    return {Verdict::held, fmt::format("after {}, at {}{}", kTurnClock.between(window_.begin, latest_time_),
                                       info.nodes[index(latest_)].name, at_each ? " the last" : "")};
  if (!is_covered(window_, info, end)) return {Verdict::undecided, not_covered_text(window_, info, end)};
  if (!at_each) return {Verdict::failed, "it did not happen"};
  return {Verdict::failed, fmt::format("it happened at {} of {} nodes", nodes_.size(), needed)};
}

// More can still come, so that before the window is over only what is too much already is decided.
Finding EventWatch::find_count(const RunInfo& info, Instant end) const {
  const bool is_too_often = (bounds_.at_most && count_ > *bounds_.at_most) || (bounds_.is && count_ > *bounds_.is);
  JudgedValue numbers = bound_numbers(MetricUnit::count, bounds_);
  if (!is_too_often && !is_covered(window_, info, end))
    return {Verdict::undecided, not_covered_text(window_, info, end), numbers};
  numbers.value = static_cast<double>(count_);
  return {bounds_.allow(count_) ? Verdict::held : Verdict::failed,
          fmt::format("{} time{}", count_, count_ == 1 ? "" : "s"), numbers};
}

}  // namespace orrery
