#include "parts/calls/breaker/reached_rates.h"

#include <fmt/format.h>

#include "base/core/name.h"
#include "base/text/percent.h"
#include "parts/calls/call_events.h"

namespace orrery {

namespace {

constexpr double kMillionths = 1e6;

}  // namespace

void ReachedRates::follow(const Record& event) {
  if (event.kind != RecordKind::event || event.name != calls::kBreakerReached.id()) return;
  // Those of an opening come one right after the other.
  if (!reached_.empty() && (reached_.back().cause != event.cause || reached_.back().node != event.node ||
                            reached_.back().peer != event.peer))
    reached_.clear();
  reached_.push_back(event);
}

std::optional<std::string> ReachedRates::text(const Record& opening) const {
  std::string text;
  for (const Record& reached : reached_) {
    const bool is_its = reached.cause == opening.cause && reached.node == opening.node && reached.peer == opening.peer;
    if (!is_its || opening.a == 0) continue;
    const auto share = static_cast<double>(reached.b) / static_cast<double>(opening.a);
    text += fmt::format("{}the {} rate, {}, reached the threshold, {}", text.empty() ? "" : " and ",
                        reached.a == calls::kSlowRate ? "slow-call" : "failure", trimmed_percent(share, 1),
                        trimmed_percent(static_cast<double>(reached.c) / kMillionths, 1));
  }
  if (text.empty()) return std::nullopt;
  return text;
}

}  // namespace orrery
