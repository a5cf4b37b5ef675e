#include "base/core/time.h"

#include <algorithm>
#include <array>
#include <string_view>

#include <fmt/format.h>

namespace orrery {

namespace {

// A number of steps, of which `decimals` digits stand behind the point.
std::string decimal_text(std::int64_t steps, int decimals, std::string_view unit) {
  std::array<char, 32> text;
  auto begin = std::ranges::copy_backward(unit, text.end()).out;
  *--begin = ' ';
  for (std::int64_t rest = steps; rest != 0 || decimals >= 0; rest /= 10) {
    *--begin = static_cast<char>('0' + std::abs(rest % 10));
    if (--decimals == 0) *--begin = '.';
  }
  if (steps < 0) *--begin = '-';
  return {begin, text.end()};
}

}  // namespace

std::string to_text(Duration duration) {
  const int sign = duration < Duration() ? -1 : 1;
  const Duration size = duration < Duration() ? -std::max(duration, -Duration::max()) : duration;
  if (size < Duration::microseconds(1)) return fmt::format("{} ns", duration.nanoseconds());
  struct Unit {
    Duration length;
    std::string_view symbol;
  };
  constexpr Unit kUnits[] = {
      {Duration::microseconds(1), "us"}, {Duration::milliseconds(1), "ms"}, {Duration::seconds(1), "s"}};
  // The first that shows it in three digits: 999.5 of a unit would show as 1000.
  for (const Unit& unit : kUnits) {
    if (size >= unit.length * 1000) continue;
    std::int64_t steps_a_unit = 100;
    for (int decimals = 2; decimals >= 0; --decimals, steps_a_unit /= 10) {
      const Duration step = unit.length / steps_a_unit;
      if (size >= step * 1000) continue;
      const std::int64_t steps = nearest_count(size, step);
      if (steps < 1000) return decimal_text(sign * steps, decimals, unit.symbol);
    }
  }
  return decimal_text(sign * nearest_count(size, Duration::seconds(1)), 0, "s");
}

std::string to_text(Instant instant, Duration step) {
  int decimals = 0;
  std::int64_t steps_a_second = 1;
  for (; Duration::seconds(1) / steps_a_second > step; steps_a_second *= 10) ++decimals;
  const std::int64_t steps = nearest_count(instant.since_start(), step);
  return decimal_text(steps, decimals, "s");
}

}  // namespace orrery
