#include "parts/calls/policies/hedge.h"

#include <fmt/format.h>

#include "parts/calls/policies/parts.h"

namespace orrery {

namespace {

constexpr Parameter kHedgeRows[] = {
    {"hedge", ParameterType::section, "none", "",
     "Hedged requests: sends a duplicate of a slow request and uses the first successful response",
     against(harms::kRequests, "none", "none: does not hedge[, so it waits for each slow call]")},
    {"hedge.delay", ParameterType::duration, "none", "1us..24h",
     "Time to wait for a response before sending a duplicate (hedged) request; required unless on_timeout is true "
     "(gRPC: hedgingDelay)"},
    {"hedge.on_timeout", ParameterType::boolean, "false", "",
     "Send a duplicate (hedged) request when an attempt times out, and keep waiting for the original (Envoy: "
     "hedge_on_per_try_timeout)"},
    {"hedge.max", ParameterType::integer, "1", "1..100",
     "Maximum number of duplicate (hedged) requests sent for one slow attempt"},
    {"hedge.extra", ParameterType::percent, "100%", "",
     "Limit on duplicate (hedged) requests, as a percentage of all attempts sent to the target so far"},
};

}  // namespace

constinit const PolicyRows hedge_rows = kHedgeRows;

std::string contradiction_of_hedge(const ParameterValues& policies) {
  if (!policies.has("hedge")) return {};
  const bool has_delay = policies.has("hedge.delay");
  if (has_delay && policies.boolean("hedge.on_timeout"))
    return "hedge.delay and hedge.on_timeout are mutually exclusive: remove one";
  if (!has_delay && !policies.boolean("hedge.on_timeout")) return "hedge requires either a delay or on_timeout: true";
  if (!has_delay && policies.has("timeout") && is_unlimited(policies.duration("timeout")))
    return "hedge.on_timeout has no effect with timeout: none; set a timeout or hedge.delay";
  if (policies.number("hedge.extra") == 0) return "hedge.extra must be above 0%: to disable hedging, remove hedge";
  const bool never_slow =
      has_delay && policies.has("timeout") && policies.duration("hedge.delay") >= policies.duration("timeout");
  if (never_slow)
    return fmt::format("hedge.delay ({}) must be below timeout ({}), or attempts time out before they are hedged",
                       policies.text("hedge.delay"), policies.text("timeout"));
  return {};
}

HedgeSettings::HedgeSettings(const ParameterValues& policies)
    : hedges_max(policies.integer("hedge.max")), extra(billionths(policies.number("hedge.extra"))) {
  if (policies.has("hedge.delay")) delay = policies.duration("hedge.delay");
}

bool HedgeAllowance::try_hedge() {
  if (hedges_ >= share_of(attempts_, extra_)) return false;
  ++hedges_;
  return true;
}

bool HedgedAttempt::try_hedge(HedgeAllowance& allowance) {
  if (hedges_left_ == 0 || !allowance.try_hedge()) return false;
  --hedges_left_;
  return true;
}

}  // namespace orrery
