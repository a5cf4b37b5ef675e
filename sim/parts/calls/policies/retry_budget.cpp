#include "parts/calls/policies/retry_budget.h"

#include <algorithm>
#include <limits>
#include <string>

#include <fmt/format.h>

#include "base/core/check.h"
#include "parts/calls/policies/parts.h"

namespace orrery {

namespace {

constexpr std::int64_t kMilliToken = 1000;

std::string share_contradiction(const ParameterValues& share) {
  if (share.number("of") > 0 || share.integer("at_least") > 0) return {};
  return fmt::format("a budget of {} with at_least=0 allows no retries: raise one of them or remove retry",
                     share.text("of"));
}

constexpr Parameter kRetryBudgetRows[] = {
    {"retry_budget", ParameterType::form, "none", "",
     "Retry budget: limits retries across all calls to this target. When the budget is used up, a failed call is not "
     "retried. If unset, there is no budget",
     described_as("none: has no retry budget[ that would cap retries]"), &retry_budget_forms},
};

}  // namespace

const Forms retry_budget_forms{
    "retry-budget",
    "Limit on a caller's retries across all its calls to one target",
    "share of=20%",
    {
        {"limit",
         "Allow a fixed number of concurrent retries",
         {{"max", ParameterType::integer, "3", "1..1000000",
           "Maximum number of concurrent retries (Envoy: max_retries)"}}},
        {"share",
         "Limit concurrent retries to a percentage of the calls that are in flight or waiting to be sent",
         {{"of", ParameterType::percent, "20%", "",
           "Concurrent retries allowed, as a percentage of the calls in flight or waiting to be sent, rounded down "
           "(Envoy: budget_percent)"},
          {"at_least", ParameterType::integer, "3", "0..1000000",
           "Number of concurrent retries that are always allowed, however few calls are in progress (Envoy: "
           "min_retry_concurrency)"}},
         share_contradiction},
        {"tokens",
         "Retry throttling as in gRPC. The caller keeps a balance of tokens: a failure costs one, and a success earns "
         "`ratio` tokens. Retries and hedged requests are allowed only while the balance is above half its maximum",
         {{"max", ParameterType::integer, "10", "1..1000",
           "Initial and maximum number of the caller's tokens. Each failure costs one, and retries stop while half or "
           "fewer remain (gRPC: maxTokens)"},
          {"ratio", ParameterType::number, "0.1", "0.001..1000",
           "Tokens that each successful attempt adds to the retry budget; each failure costs one token (gRPC: "
           "tokenRatio)"}}},
    }};

constinit const PolicyRows retry_budget_rows = kRetryBudgetRows;

RetryBudget::RetryBudget(const FormValue& budget) {
  const ParameterValues& given = *budget.arguments;
  if (budget.name == "limit") {
    of_ = Limit{given.integer("max")};
  } else if (budget.name == "share") {
    of_ = Share{billionths(given.number("of")), given.integer("at_least")};
  } else {
    ORRERY_CHECK(budget.name == "tokens", "a retry budget of the table");
    const std::int64_t most = given.integer("max") * kMilliToken;
    // Decimals are read to the nearest double, which may lie just below the thousandth that was meant.
    const auto gain = share_of(billionths(given.number("ratio")), kMilliToken);
    of_ = Tokens{most, gain, most};
  }
}

bool RetryBudget::try_begin_retry(CallLoad load) {
  if (under_way_ >= limit(load)) return false;
  ++under_way_;
  return true;
}

void RetryBudget::on_retry_end() {
  ORRERY_CHECK(under_way_ > 0, "a retry that ends to be under way");
  --under_way_;
}

void RetryBudget::on_success() {
  if (auto* tokens = std::get_if<Tokens>(&of_)) tokens->left = std::min(tokens->most, tokens->left + tokens->gain);
}

void RetryBudget::on_failure() {
  if (auto* tokens = std::get_if<Tokens>(&of_)) tokens->left = std::max<std::int64_t>(0, tokens->left - kMilliToken);
}

std::int64_t RetryBudget::limit(CallLoad load) const {
  if (const auto* limit = std::get_if<Limit>(&of_)) return limit->most;
  if (const auto* share = std::get_if<Share>(&of_))
    return std::max(share->at_least, share_of(load.active + load.pending, share->billionths));
  const auto& tokens = std::get<Tokens>(of_);
  return tokens.left > tokens.most / 2 ? std::numeric_limits<std::int64_t>::max() : 0;
}

}  // namespace orrery
