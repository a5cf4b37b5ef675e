#include "study/experiment/report/scale.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/check.h"
#include "study/experiment/analysis/comparison.h"
#include "view/text_metrics.h"

namespace orrery::experiment {

void Extent::add(double value) {
  if (std::isfinite(value)) low = std::min(low, value), high = std::max(high, value);
}

void Extent::add(const std::optional<Interval>& interval) {
  if (!interval) return;
  add(interval->low);
  add(interval->high);
}

Extent Extent::in_proportion(MetricUnit unit) const {
  const double middle = (low + high) / 2;
  const double half = 5 * kNegligibleShare * reference_size(middle, unit == MetricUnit::percent);
  return has_width() ? Extent{std::min(low, middle - half), std::max(high, middle + half)} : *this;
}

Extent Extent::padded(MetricUnit unit) const {
  const double from = low >= 0 && (low < 0.25 * high || !has_width()) ? 0 : low;
  const double room = high > from ? 0.06 * (high - from) : 1;
  return {from == 0 ? 0 : from - room,
          unit == MetricUnit::percent && high <= 1 ? std::min(high + room, 1.0) : high + room};
}

std::string Scale::label(double length) const {
  std::string notes = fmt::format("{}{}", unit.symbol.starts_with('/') ? "1" : "", unit.symbol);
  if (is_logarithmic) notes += notes.empty() ? "log scale" : ", log scale";
  if (!notes.empty()) notes = " (" + notes + ")";
  return picture::elided(title, length - picture::text_width(notes)) + notes;
}

std::vector<charts::Tick> Scale::ticks(const charts::Axis& axis) const {
  const auto text_of = [this](double value) {
    if (!is_share) return fmt::format("{:.10g}", value / unit.divisor);
    const int decimals = value > 0 ? std::max(0, static_cast<int>(std::ceil(-std::log10(100 * value) - 1e-9))) : 0;
    return fmt::format("{:.{}f}%", 100 * value, decimals);
  };
  if (categories.empty()) return charts::choose_ticks(axis, text_of, preferred_ticks);
  constexpr double kMinRoom = 36;
  const double room = (axis.to - axis.from) / static_cast<double>(categories.size());
  const double step = std::ceil(kMinRoom / room);
  std::vector<charts::Tick> names;
  for (std::size_t i = 0; i < categories.size(); i += static_cast<std::size_t>(step))
    names.push_back({static_cast<double>(i), picture::elided(categories[i], room * step - 2)});
  return names;
}

Scale value_scale(std::string title, MetricUnit unit, const Extent& values, const Extent& intervals) {
  ORRERY_CHECK(!values.is_empty(), "a scale to have values");
  const Extent all{std::min(values.low, intervals.low), std::max(values.high, intervals.high)};
  if (values.spans_decades(unit))
    return logarithmic_scale(std::move(title), unit,
                             {std::max(all.low, values.low / 2), std::min(all.high, values.high * 2)});
  return {std::move(title), all.padded(unit), false, display_unit(unit, all.high)};
}

Scale logarithmic_scale(std::string title, MetricUnit unit, const Extent& values) {
  // The bounds and their ratio must stay positive and finite, whatever figures are stored.
  const auto bounded = [](double value) { return std::clamp(value, 1e-150, 1e150); };
  const double low = bounded(values.low), high = bounded(values.high);
  const double margin = std::max(1.02, std::pow(high / low, 0.03));
  return {std::move(title),
          {bounded(low / margin), bounded(high * margin)},
          true,
          display_unit(unit, std::sqrt(low * high))};
}

Scale share_scale(std::string title, double low) {
  Scale scale{.title = std::move(title), .bounds = {low, 1}, .is_logarithmic = low > 0, .is_share = true};
  if (low == 0) scale.preferred_ticks = {0, 0.25, 0.5, 0.75, 1};
  return scale;
}

}  // namespace orrery::experiment
