#include "study/experiment/analysis/number_text.h"

#include <algorithm>
#include <cmath>
#include <initializer_list>

#include <fmt/format.h>

#include "run/metrics.h"

namespace orrery::experiment {

namespace {

constexpr int kMaxDecimals = 12;

// The number of decimals that shows so many significant digits. Negative for large numbers.
int decimals_for(double number, int digits) {
  return number > 0 && std::isfinite(number) ? digits - 1 - static_cast<int>(std::floor(std::log10(number) + 1e-9)) : 0;
}

std::string with_symbol(const std::string& number, std::string_view symbol) {
  const bool is_attached = symbol.empty() || symbol == "%" || symbol == "/s";
  return fmt::format("{}{}{}", number, is_attached ? "" : " ", symbol);
}

}  // namespace

DisplayUnit display_unit(MetricUnit unit, double magnitude) {
  const auto pick = [&](std::initializer_list<DisplayUnit> units) {
    for (const DisplayUnit& candidate : units)
      if (magnitude >= candidate.divisor) return candidate;
    return *std::prev(units.end());
  };
  switch (unit) {
    case MetricUnit::duration:
      return magnitude == 0 ? DisplayUnit{1e9, "s"} : pick({{1e9, "s"}, {1e6, "ms"}, {1e3, "us"}, {1, "ns"}});
    case MetricUnit::memory: return pick({{1 << 30, "GiB"}, {1 << 20, "MiB"}, {1 << 10, "KiB"}, {1, "B"}});
    case MetricUnit::bytes: return pick({{1e9, "GB"}, {1e6, "MB"}, {1e3, "kB"}, {1, "B"}});
    case MetricUnit::percent: return {0.01, "%"};
    case MetricUnit::rate: return {1, "/s"};
    case MetricUnit::count:
    case MetricUnit::ratio: break;
  }
  return {};
}

NumberFormat::NumberFormat(MetricUnit unit, const Estimate& estimate) : unit_(unit) {
  const double size = std::isfinite(estimate.value) ? std::fabs(estimate.value) : 0;
  double margin = 0;
  if (estimate.interval)
    margin = std::max(estimate.interval->high - estimate.value, estimate.value - estimate.interval->low);
  has_interval_ = std::isfinite(margin) && margin > 0;
  is_exact_ = estimate.interval && margin == 0;
  display_ = display_unit(unit, has_interval_ ? std::max(size, margin) : size);
  decimals_ = decimals_for(size / display_.divisor, 3);
  if (has_interval_) {
    constexpr int kMaxDigits = 7;
    decimals_ = decimals_for(margin / display_.divisor, 2);
    if (size > 0) decimals_ = std::min(decimals_, decimals_for(size / display_.divisor, kMaxDigits));
  }
  decimals_ = std::clamp(decimals_, 0, kMaxDecimals);
}

std::string NumberFormat::number(double value, int decimals) const {
  if (value == 0) return "0";
  const double shown = value / display_.divisor;
  const auto keep_apart_from = [&](double limit) {
    const double gap = std::fabs(std::fabs(shown) - limit);
    if (gap > 1e-11 && gap < 0.51 * std::pow(10, -decimals)) decimals = std::min(decimals_for(gap, 1), kMaxDecimals);
  };
  keep_apart_from(0);
  if (unit_ == MetricUnit::percent) keep_apart_from(100);
  return fmt::format("{:.{}f}", shown, decimals);
}

std::string NumberFormat::value(double value) const {
  if (!std::isfinite(value)) return std::string(kNever);
  int decimals = decimals_;
  if (is_exact_) {
    decimals = std::clamp(decimals_for(std::fabs(value) / display_.divisor, 5), decimals_, kMaxDecimals);
    while (decimals > decimals_ && number(value, decimals).ends_with('0')) --decimals;
  }
  return with_symbol(number(value, decimals), display_.symbol);
}

std::string NumberFormat::difference(double value) const {
  return (value > 0 ? "+" : "") +
         with_symbol(number(value, decimals_), unit_ == MetricUnit::percent ? "points" : display_.symbol);
}

std::string NumberFormat::distance(double value) const {
  return with_symbol(number(std::fabs(value), decimals_),
                     unit_ == MetricUnit::percent ? "percentage points" : display_.symbol);
}

std::string estimate_text(MetricUnit unit, const Estimate& estimate) {
  return NumberFormat(unit, estimate).value(estimate.value);
}

std::string interval_text(MetricUnit unit, const Estimate& estimate, bool is_difference) {
  if (!estimate.interval) return "-";
  const NumberFormat format(unit, estimate);
  const auto text = [&](double end) { return is_difference ? format.difference(end) : format.value(end); };
  return fmt::format("{} to {}", text(estimate.interval->low), text(estimate.interval->high));
}

std::string mean_text(MetricUnit unit, double mean, bool is_signed) {
  const NumberFormat format(unit, {mean, std::nullopt});
  return is_signed && std::isfinite(mean) ? format.difference(mean) : format.value(mean);
}

}  // namespace orrery::experiment
