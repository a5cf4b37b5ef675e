#include "patterns/sharding/cassandra/speculation.h"

#include <cmath>

#include "core/value_text.h"
#include "text/ascii.h"

namespace orrery::cassandra {

// Cassandra 4.1.7: the classes that implement SpeculativeRetryPolicy. MIN and MAX take a percentile and a time.
std::optional<Speculation> Speculation::read(std::string_view setting) {
  const std::string text = ascii::lower(ascii::trimmed(setting));
  if ((text.starts_with("min(") || text.starts_with("max(")) && text.ends_with(')') &&
      std::ranges::count(text, ',') == 1) {
    const std::size_t comma = text.find(',');
    auto percentile = read(text.substr(4, comma - 4)), fixed = read(text.substr(comma + 1, text.size() - comma - 2));
    if (fixed && fixed->quantile_) std::swap(percentile, fixed);
    if (!percentile || !fixed || !percentile->quantile_ || fixed->delay_ == Duration::max()) return std::nullopt;
    (text.starts_with("min") ? percentile->longest_ : percentile->shortest_) = fixed->delay_;
    return percentile;
  }
  Speculation speculation;
  const std::string number = text.substr(0, text.find('p'));
  const bool is_percentile = text.substr(number.size()) == "p" || text.substr(number.size()) == "percentile";
  if (text == "all") {
    speculation.asks_all_ = true;
  } else if (text == "always") {
    speculation.delay_ = Duration();
  } else if (const auto delay = read_duration(text); delay && *delay >= Duration()) {
    speculation.delay_ = *delay;
  } else if (const double percent = read_number(number).value_or(0); is_percentile && percent >= 1 && percent < 100) {
    speculation.quantile_ = Quantile{std::llround(percent * 1000), 100'000};
  } else if (text != "never" && text != "none") {
    return std::nullopt;
  }
  return speculation;
}

void Speculation::on_read(Duration latency) {
  constexpr std::uint64_t kReadsPerUpdate = 100;
  if (!quantile_) return;
  latencies_.add(latency.nanoseconds());
  if (latencies_.count() < kReadsPerUpdate || latencies_.count() % kReadsPerUpdate == 0)
    delay_ = Duration::nanoseconds(latencies_.quantile(*quantile_));
}

}  // namespace orrery::cassandra
