#include "parts/calls/breaker/reached_rates.h"

#include <fmt/format.h>

#include "base/core/name.h"
#include "base/text/percent.h"
#include "parts/calls/call_events.h"

namespace orrery {

namespace {

constexpr double kMillionths = 1e6;

NodeId breaker_target(const Record& event) { return event.as<calls::OfBreaker>().target; }

}  // namespace

void ReachedRates::follow(const Record& event) {
  if (!calls::kBreakerReached.is(event)) return;
  // Those of an opening come one right after the other.
  if (!reached_.empty() && (reached_.back().cause != event.cause || reached_.back().node != event.node ||
                            breaker_target(reached_.back()) != breaker_target(event)))
    reached_.clear();
  reached_.push_back(event);
}

std::optional<std::string> ReachedRates::text(const Record& opening) const {
  std::string text;
  const auto window = opening.as<calls::BreakerTransition>();
  for (const Record& record : reached_) {
    const auto reached = calls::kBreakerReached.of(record);
    const bool is_its = record.cause == opening.cause && record.node == opening.node && reached.target == window.target;
    if (!is_its || window.calls == 0) continue;
    const auto share = static_cast<double>(reached.calls) / static_cast<double>(window.calls);
    text += fmt::format("{}the {} rate, {}, reached the threshold, {}", text.empty() ? "" : " and ",
                        reached.rate == calls::kSlowRate ? "slow-call" : "failure", trimmed_percent(share, 1),
                        trimmed_percent(static_cast<double>(reached.threshold_ppm) / kMillionths, 1));
  }
  if (text.empty()) return std::nullopt;
  return text;
}

}  // namespace orrery
