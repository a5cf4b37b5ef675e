#include "parts/kit/captions.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "base/core/check.h"
#include "base/core/statistic.h"
#include "base/core/time.h"
#include "base/text/percent.h"

namespace orrery {

namespace {

std::string bytes_text(double bytes, bool is_binary) {
  struct Unit {
    double bytes;
    const char* symbol;
  };
  constexpr Unit kUnits[] = {{1e9, "GB"}, {1e6, "MB"}, {1e3, "kB"}};
  constexpr Unit kBinaryUnits[] = {{1 << 30, "GiB"}, {1 << 20, "MiB"}, {1 << 10, "KiB"}};
  for (const Unit& unit : is_binary ? kBinaryUnits : kUnits)
    if (std::fabs(bytes) >= unit.bytes) return fmt::format("{:.2f} {}", bytes / unit.bytes, unit.symbol);
  return fmt::format("{:.0f} B", bytes);
}

}  // namespace

std::string figure_text(MetricUnit unit, std::optional<double> figure) {
  if (!figure) return "-";
  if (std::isinf(*figure)) return std::string(kNever);
  if (unit == MetricUnit::duration && *figure == 0) return "0 s";
  switch (unit) {
    case MetricUnit::count: return fmt::format("{:.0f}", *figure);
    case MetricUnit::duration: return to_text(Duration::nanoseconds(std::llround(*figure)));
    case MetricUnit::bytes:
    case MetricUnit::memory: return bytes_text(*figure, unit == MetricUnit::memory);
    case MetricUnit::percent: return rounded_percent(*figure, 2);
    case MetricUnit::ratio: return fmt::format("{:.2f}", *figure);
    case MetricUnit::rate: return fmt::format("{:.1f}/s", *figure);
  }
  check_failed("a unit of metrics", __FILE__, __LINE__);
}

Caption caption_of(const Metric& metric) {
  if (!metric.caption.text.empty()) return metric.caption;
  const bool is_count = metric.form == MetricForm::figure && metric.unit == MetricUnit::count;
  return {{}, is_count ? Aggregation::total : Aggregation::trailing, metric.caption.better};
}

std::string caption_text(const Metric& metric, std::string_view statistic, std::string_view scope, bool is_one) {
  std::string text(caption_of(metric).text);
  if (text.empty()) text = metric.name;
  std::ranges::replace(text, '_', ' ');
  if (const std::size_t plural = text.find('~'); plural != std::string::npos)
    text.replace(plural, 1, is_one ? "" : "s");
  if (text.find('[') == std::string::npos) text += "[ at ]";
  const std::size_t open = text.find('['), length = text.find(']') - open;
  text.replace(open, length + 1, scope.empty() ? "" : text.substr(open + 1, length - 1).append(scope));
  if (statistic.empty()) return text;
  // The name can come from a damaged run file.
  const auto read = read_statistic(statistic);
  if (!read || (read->kind == Statistic::Kind::percentile && statistic != "p50"))
    return fmt::format("{} {}", statistic, text);
  return fmt::format("{}{} {}", read->in_words(), read->kind == Statistic::Kind::stddev ? " of" : "", text);
}

std::string short_figure(MetricUnit unit, double value) {
  if (unit == MetricUnit::percent) {
    const double percent = 100 * value;
    const bool has_tenths = percent < 10 || (percent > 99 && percent < 100);
    return trimmed_percent(value, percent < 0.01 ? 3 : percent < 0.1 ? 2 : has_tenths ? 1 : 0);
  }
  if (unit == MetricUnit::rate && value >= 10) value = std::nearbyint(value);
  std::string text = figure_text(unit, value);
  if (unit == MetricUnit::duration && text.ends_with(" us")) text.replace(text.size() - 2, 1, "µ");
  const std::size_t point = text.find('.'), end = std::min(text.find_first_not_of("-.0123456789"), text.size());
  if (point < end) {
    const std::size_t last = text.find_last_not_of('0', end - 1), kept = last == point ? last : last + 1;
    text.erase(kept, end - kept);
  }
  if (unit == MetricUnit::count && value > 0)
    for (std::size_t at = end; at > 3; at -= 3) text.insert(at - 3, ",");
  return text;
}

}  // namespace orrery
