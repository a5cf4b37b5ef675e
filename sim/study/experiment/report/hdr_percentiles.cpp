#include "study/experiment/report/hdr_percentiles.h"

#include <cmath>
#include <numeric>

#include <fmt/format.h>

namespace orrery::experiment {

namespace {

// Every five rows halve the distance to 100%.
double percentile_of_row(int row) { return 1 - std::ldexp(1 - (row % 5) / 10.0, -(row / 5)); }

}  // namespace

std::string hdr_percentiles(const Histogram& histogram, MetricUnit unit) {
  const double scale = unit == MetricUnit::duration ? 1e6 : 1;
  const double total = std::max(1.0, static_cast<double>(histogram.count()));
  std::string text = "       Value     Percentile TotalCount 1/(1-Percentile)\n\n";
  std::uint64_t seen = 0;
  double value = 0, variance = 0;
  int row = 0;
  for (const auto& [low, high, count] : histogram.buckets()) {
    seen += count;
    value = static_cast<double>(high) / scale;
    const double deviation = static_cast<double>(std::midpoint(high, low)) - histogram.mean();
    variance += deviation * deviation * static_cast<double>(count) / total;
    while (percentile_of_row(row) < std::min(1.0, static_cast<double>(seen) / total + 1e-15)) {
      const double percentile = percentile_of_row(row++);
      text += fmt::format("{:12.6f} {:.12f} {:10} {:14.2f}\n", value, percentile, seen, 1 / (1 - percentile));
      if (seen == histogram.count()) break;
    }
  }
  if (seen > 0) text += fmt::format("{:12.6f} {:.12f} {:10}\n", value, 1.0, seen);
  text += fmt::format("#[Mean    = {:12.6f}, StdDeviation   = {:12.6f}]\n", histogram.mean() / scale,
                      std::sqrt(variance) / scale);
  text += fmt::format("#[Max     = {:12.6f}, Total count    = {:12}]\n", value, seen);
  const auto powers_of_two = 1 + std::bit_width(static_cast<std::uint64_t>(histogram.maximum()) / 128);
  return text + fmt::format("#[Buckets = {:12}, {}", powers_of_two, kHdrEnding);
}

}  // namespace orrery::experiment
