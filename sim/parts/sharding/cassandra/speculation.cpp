#include "parts/sharding/cassandra/speculation.h"

#include <cmath>
#include <utility>

#include "base/core/value_text.h"
#include "base/text/ascii.h"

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

void Speculation::start(Instant now, Duration read_timeout, bool is_restart) {
  period_ = read_timeout;
  updated_ = now;
  adopts_first_read_ = !is_restart;
  if (quantile_) delay_ = read_timeout / 2;
}

Duration Speculation::delay(Instant now) {
  update_if_due(now);
  return std::clamp(delay_, shortest_, longest_);
}

void Speculation::on_read(Instant now, Duration latency) {
  update_if_due(now);
  if (!quantile_) return;
  latencies_.add(latency);
  if (std::exchange(adopts_first_read_, false)) delay_ = latencies_.quantile(*quantile_).value_or(delay_);
}

// CassandraDaemon.SPECULATION_THRESHOLD_UPDATER. It needs no timer here, since it runs before each use of the samples.
void Speculation::update_if_due(Instant now) {
  if (!quantile_ || now - updated_ < period_) return;
  const Duration elapsed = period_ * ((now - updated_) / period_);
  updated_ = updated_ + elapsed;
  delay_ = latencies_.quantile(*quantile_).value_or(delay_);
  latencies_.decay(elapsed);
}

}  // namespace orrery::cassandra
