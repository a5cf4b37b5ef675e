#include "study/experiment/report/scale.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/check.h"

namespace orrery::experiment::svg {

namespace {

constexpr double kLabelGap = 10, kTickRowHeight = 20;

Tick tick_at(const Scale& scale, double value) {
  if (!scale.is_share) return {value, fmt::format("{:.10g}", value / scale.unit.divisor)};
  const int decimals = value > 0 ? std::max(0, static_cast<int>(std::ceil(-std::log10(100 * value) - 1e-9))) : 0;
  return {value, fmt::format("{:.{}f}%", 100 * value, decimals)};
}

// About `count` multiples of a round step.
std::vector<Tick> linear_ticks(const Scale& scale, int count) {
  const auto [low, high] = scale.bounds;
  const double rough = (high - low) / count;
  const double power = std::pow(10, std::floor(std::log10(rough)));
  const double share = rough / power;
  const double step = power * (share < 1.5 ? 1 : share < 3.5 ? 2 : share < 7.5 ? 5 : 10);
  const double first = std::ceil(low / step - 1e-9);
  std::vector<Tick> ticks;
  for (int i = 0; i <= 2 * count && (first + i) * step <= high + step * 1e-9; ++i)
    ticks.push_back(tick_at(scale, (first + i) * step));
  return ticks;
}

std::vector<Tick> decade_ticks(const Scale& scale, std::initializer_list<double> multiples) {
  const double low = scale.bounds.low * 0.9999, high = scale.bounds.high * 1.0001;
  std::vector<Tick> ticks;
  for (double power = std::pow(10, std::floor(std::log10(low))); std::isnormal(power) && power <= high; power *= 10)
    for (const double multiple : multiples)
      if (const double value = power * multiple; value >= low && value <= high) ticks.push_back(tick_at(scale, value));
  return ticks;
}

// From the best choice to the sparsest.
std::vector<std::vector<Tick>> tick_choices(const Scale& scale) {
  std::vector<std::vector<Tick>> choices(1);
  for (const double value : scale.preferred_ticks) choices[0].push_back(tick_at(scale, value));
  if (scale.is_logarithmic && scale.bounds.high > 8 * scale.bounds.low) {
    if (scale.bounds.high < 2000 * scale.bounds.low) choices.push_back(decade_ticks(scale, {1, 2, 5}));
    choices.push_back(decade_ticks(scale, {1}));
  } else {
    for (const int count : {5, 3, 2}) choices.push_back(linear_ticks(scale, count));
  }
  std::erase_if(choices, [](const std::vector<Tick>& ticks) { return ticks.size() < 2; });
  return choices;
}

// `room_of` gives the pixels that a label needs along the axis.
std::vector<Tick> fitting_ticks(const Scale& scale, double length, double (*room_of)(const Tick&)) {
  const Axis axis = scale.axis(0, length);
  std::vector<Tick> kept;
  for (const std::vector<Tick>& ticks : tick_choices(scale)) {
    kept.clear();
    for (const Tick& tick : ticks)
      if (kept.empty() ||
          axis.at(tick.value) - axis.at(kept.back().value) >= (room_of(tick) + room_of(kept.back())) / 2)
        kept.push_back(tick);
    if (kept.size() == ticks.size()) break;
  }
  return kept;
}

}  // namespace

std::string Scale::label(double length) const {
  std::string notes = fmt::format("{}{}", unit.symbol.starts_with('/') ? "1" : "", unit.symbol);
  if (is_logarithmic) notes += notes.empty() ? "log scale" : ", log scale";
  if (!notes.empty()) notes = " (" + notes + ")";
  return fitted(title, length - text_width(notes)) + notes;
}

std::vector<Tick> Scale::horizontal_ticks(double length) const {
  if (categories.empty())
    return fitting_ticks(*this, length, [](const Tick& tick) { return text_width(tick.text) + kLabelGap; });
  constexpr double kMinRoom = 36;
  const double room = length / static_cast<double>(categories.size());
  const double step = std::ceil(kMinRoom / room);
  std::vector<Tick> ticks;
  for (std::size_t i = 0; i < categories.size(); i += static_cast<std::size_t>(step))
    ticks.push_back({static_cast<double>(i), fitted(categories[i], room * step - 2)});
  return ticks;
}

std::vector<Tick> Scale::vertical_ticks(double length) const {
  return fitting_ticks(*this, length, [](const Tick&) { return kTickRowHeight; });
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
  ORRERY_CHECK(values.low > 0, "a logarithmic scale to have positive values");
  const double margin = std::max(1.02, std::pow(values.high / values.low, 0.03));
  return {std::move(title),
          {values.low / margin, values.high * margin},
          true,
          display_unit(unit, std::sqrt(values.low * values.high))};
}

Scale share_scale(std::string title, double low) {
  Scale scale{.title = std::move(title), .bounds = {low, 1}, .is_logarithmic = low > 0, .is_share = true};
  if (low == 0) scale.preferred_ticks = {0, 0.25, 0.5, 0.75, 1};
  return scale;
}

}  // namespace orrery::experiment::svg
