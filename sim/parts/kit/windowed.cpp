#include "parts/kit/windowed.h"

#include "parts/kit/measure.h"

namespace orrery {

std::optional<double> Samples::statistic(std::string_view name) const { return statistic_of(summary(), name); }

Histogram Samples::with(std::span<const std::int64_t> provisional) const {
  Histogram all = summary();
  for (const std::int64_t sample : provisional) all.add(sample);
  return all;
}

void Periods::add(Instant from, Instant to) {
  since_first_begin_.add(window_.overlap(from, to));
  if (!window_.is_sliding) return;
  while (!periods_.empty() && periods_.front().second < window_.begin) periods_.pop_front();
  periods_.push_back({from, to});
}

Periods::Lengths Periods::lengths() const {
  if (window_.begin == first_begin_) return since_first_begin_;
  Lengths inside;
  for (std::size_t i = 0; i < periods_.size(); ++i) inside.add(window_.overlap(periods_[i].first, periods_[i].second));
  return inside;
}

}  // namespace orrery
