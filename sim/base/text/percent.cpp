#include "base/text/percent.h"

#include <cmath>

#include <fmt/format.h>

namespace orrery {

std::string rounded_percent(double share, int decimals) {
  constexpr double kNoise = 1e-8;  // in percent: the error that sums of fractions leave
  constexpr double kAlmostAll = 99.99;
  constexpr int kAlmostAllDecimals = 2;
  const double percent = std::fabs(100 * share);
  const auto digits = [&](double number) { return fmt::format("{:.{}f}", number, decimals); };
  const char* sign = share < 0 && percent > kNoise ? "-" : "";
  if (percent > kNoise && percent < 100 - kNoise) {
    if (percent > kAlmostAll && decimals <= kAlmostAllDecimals) return fmt::format("{}{}%", sign, kAlmostAll);
    while (digits(percent) == digits(0) || digits(percent) == digits(100)) ++decimals;
  }
  return fmt::format("{}{}%", sign, digits(percent));
}

std::string trimmed_percent(double share, int decimals) {
  std::string text = rounded_percent(share, decimals);
  if (text.find('.') == std::string::npos) return text;
  text.erase(text.find_last_not_of("0%") + 1);
  if (text.ends_with('.')) text.pop_back();
  return text + "%";
}

}  // namespace orrery
