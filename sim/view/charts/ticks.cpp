#include "view/charts/ticks.h"

#include <algorithm>
#include <cmath>

#include "base/core/check.h"
#include "view/text_metrics.h"

namespace orrery::charts {

namespace {

// At most `count` steps.
std::vector<double> linear_values(const Axis& axis, double count) {
  const double step = round_step((axis.high - axis.low) / count), first = std::ceil(axis.low / step - 1e-9);
  std::vector<double> values;
  for (int i = 0; i <= count && (first + i) * step <= axis.high + step * 1e-9; ++i)
    values.push_back((first + i) * step);
  return values;
}

std::vector<double> decade_values(const Axis& axis, std::initializer_list<double> multiples) {
  const double low = axis.low * 0.9999, high = axis.high * 1.0001;
  std::vector<double> values;
  for (double power = std::pow(10, std::floor(std::log10(low))); std::isnormal(power) && power <= high; power *= 10)
    for (const double multiple : multiples)
      if (const double value = power * multiple; value >= low && value <= high) values.push_back(value);
  return values;
}

// From the best choice to the sparsest.
std::vector<std::vector<double>> tick_choices(const Axis& axis, std::span<const double> preferred) {
  std::vector<std::vector<double>> choices{{preferred.begin(), preferred.end()}};
  if (axis.is_logarithmic && axis.high > 8 * axis.low) {
    if (axis.high < 2000 * axis.low) choices.push_back(decade_values(axis, {1, 2, 5}));
    choices.push_back(decade_values(axis, {1}));
  } else {
    for (const double count : {9, 5, 3}) choices.push_back(linear_values(axis, count));
  }
  std::erase_if(choices, [](const std::vector<double>& values) { return values.size() < 2; });
  return choices;
}

}  // namespace

double Axis::at(double value) const {
  ORRERY_CHECK(low <= high, "an axis to ascend");
  ORRERY_CHECK(!is_logarithmic || low > 0, "a logarithmic axis to have positive values");
  const double clamped = std::clamp(value, low, high);
  const double share = is_logarithmic ? std::log(clamped / low) / std::log(high / low) : (clamped - low) / (high - low);
  return from + share * (to - from);
}

double round_step(double least) {
  const double power = std::pow(10, std::floor(std::log10(least)));
  for (const double digit : {1, 2, 5})
    if (digit * power >= least * (1 - 1e-9)) return digit * power;
  return 10 * power;
}

std::vector<Tick> choose_ticks(const Axis& axis, const std::function<std::string(double)>& text_of,
                               std::span<const double> preferred) {
  constexpr double kLabelGap = 10, kRowHeight = 20;
  const auto are_apart = [&](const Tick& one, const Tick& next) {
    const double room = axis.to < axis.from ? kRowHeight : picture::text_width(one.text + next.text) / 2 + kLabelGap;
    return std::fabs(axis.at(next.value) - axis.at(one.value)) >= room;
  };
  std::vector<Tick> kept;
  for (const std::vector<double>& values : tick_choices(axis, preferred)) {
    kept.clear();
    for (const double value : values)
      if (Tick tick{value, text_of(value)}; kept.empty() || are_apart(kept.back(), tick))
        kept.push_back(std::move(tick));
    if (kept.size() == values.size()) break;
  }
  return kept;
}

}  // namespace orrery::charts
