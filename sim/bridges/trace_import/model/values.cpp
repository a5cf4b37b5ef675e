#include "bridges/trace_import/model/values.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"

namespace orrery::trace_import::model {

std::string number_yaml(double number) {
  int decimals = 0;
  for (double scaled = number; scaled < 100 && decimals < 12; scaled *= 10) ++decimals;
  std::string text = fmt::format("{:.{}f}", number, decimals);
  if (decimals > 0) text.erase(text.find_last_not_of('0') + 1);
  if (text.back() == '.') text.pop_back();
  return text;
}

std::string percent_yaml(double share) { return number_yaml(share < 1 ? std::min(share * 100, 99.9) : 100) + "%"; }

std::string time_yaml(const DraftTime& time) {
  if (time.points.size() < 2)
    return duration_text(Duration::nanoseconds(time.points.empty() ? 0 : time.points.front().nanoseconds));
  std::string text = "percentiles";
  for (const auto& [per_mille, nanoseconds] : time.points) {
    const std::string name = per_mille == 0 ? "min" : per_mille == 1000 ? "max" : "p" + number_yaml(per_mille / 10.0);
    text += fmt::format(" {}={}", name, duration_text(Duration::nanoseconds(nanoseconds)));
  }
  return text;
}

}  // namespace orrery::trace_import::model
