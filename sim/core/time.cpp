#include "core/time.h"

#include <algorithm>

#include <fmt/format.h>

namespace orrery {

namespace {

// A number of steps, of which `decimals` digits stand behind the point.
std::string decimal_text(std::int64_t steps, int decimals) {
  std::string text = std::to_string(std::abs(steps));
  const auto fraction = static_cast<std::size_t>(decimals);
  if (text.size() <= fraction) text.insert(0, fraction + 1 - text.size(), '0');
  if (fraction > 0) text.insert(text.size() - fraction, 1, '.');
  return steps < 0 ? '-' + text : text;
}

}  // namespace

std::string to_text(Duration duration) {
  const std::string sign = duration < Duration() ? "-" : "";
  const Duration size = duration < Duration() ? -std::max(duration, -Duration::max()) : duration;
  if (size < Duration::microseconds(1)) return fmt::format("{} ns", duration.nanoseconds());
  struct Unit {
    Duration length;
    const char* symbol;
  };
  constexpr Unit kUnits[] = {
      {Duration::microseconds(1), "us"}, {Duration::milliseconds(1), "ms"}, {Duration::seconds(1), "s"}};
  // The first that shows it in three digits: 999.5 of a unit would show as 1000.
  for (const Unit& unit : kUnits) {
    std::int64_t steps_a_unit = 100;
    for (int decimals = 2; decimals >= 0; --decimals, steps_a_unit /= 10) {
      const Duration step = unit.length / steps_a_unit;
      if (size >= step * 1000) continue;
      const std::int64_t steps = nearest_count(size, step);
      if (steps < 1000) return sign + decimal_text(steps, decimals) + ' ' + unit.symbol;
    }
  }
  return fmt::format("{}{} s", sign, nearest_count(size, Duration::seconds(1)));
}

std::string to_text(Instant instant, Duration step) {
  int decimals = 0;
  std::int64_t steps_a_second = 1;
  for (; Duration::seconds(1) / steps_a_second > step; steps_a_second *= 10) ++decimals;
  const std::int64_t steps = nearest_count(instant.since_start(), step);
  return fmt::format("{} s", decimal_text(steps, decimals));
}

}  // namespace orrery
