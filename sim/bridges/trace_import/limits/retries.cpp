#include "bridges/trace_import/limits/retries.h"

#include <algorithm>
#include <cmath>

#include "bridges/trace_import/limits/backoff.h"
#include "bridges/trace_import/limits/statistics.h"

namespace orrery::trace_import {
namespace {

// Repetitions beyond those that the successes predict. One or two can be a coincidence.
constexpr double kExtraCallsMin = 2.5;
// The draft retries every failure, so the caller must retry most of them.
constexpr double kRetriedShareMin = 0.5;
// Some loops end early. This is a share of those with an unusual number of calls.
constexpr double kOtherLoopsMax = 0.25;
// In a limited fan-out, the next call starts within this time after a success.
constexpr double kFanOutHandover = kMillisecondInNanoseconds;
// The range of a guess at `max_attempts`, which begins at the default of most libraries.
constexpr std::size_t kGuessedAttemptsMin = 3, kGuessedAttemptsMax = 10;
// A draft that gave up this many times as often as the recording would have false errors.
constexpr double kAbandonedRatioMax = 3;
// The most that `retry.max_attempts` accepts.
constexpr std::size_t kAttemptsMax = 1000;

double count_failures(IndexedCalls calls) {
  return std::ranges::count_if(calls, [](const IndexedCall& entry) { return has_failed(*entry.call); });
}

// The calls that follow the same number of successes in their request.
struct RepeatTable {
  double successes = 0, last_successes = 0, failures = 0, last_failures = 0;
};

std::vector<RepeatTable> repeat_tables(IndexedCalls calls) {
  std::vector<RepeatTable> tables;
  for (const IndexedCalls series : split_by_parent(calls)) {
    std::size_t successes = 0;
    for (std::size_t i = 0; i < series.size(); ++i) {
      if (tables.size() <= successes) tables.emplace_back();
      RepeatTable& table = tables[successes];
      const bool is_failure = has_failed(*series[i].call);
      if (!is_failure) ++successes;
      // After a failure, the caller may have run out of attempts.
      if (i > 0 && has_failed(*series[i - 1].call)) continue;
      ++(is_failure ? table.failures : table.successes);
      if (i + 1 == series.size()) ++(is_failure ? table.last_failures : table.last_successes);
    }
  }
  return tables;
}

// The Cochran-Mantel-Haenszel test of whether a failure is less often the last call than a success.
bool failures_cause_repeats(const CallGroups& steps) {
  double expected = 0, observed = 0, difference = 0, variance = 0;
  for (const auto& [step, calls] : steps) {
    for (const RepeatTable& table : repeat_tables(calls)) {
      if (table.successes == 0 || table.failures == 0) continue;
      const double all = table.successes + table.failures, last = table.last_successes + table.last_failures;
      expected += table.failures * table.last_successes / table.successes;
      observed += table.last_failures;
      difference += table.failures * last / all - table.last_failures;
      variance += table.failures * table.successes * last * (all - last) / (all * all * (all - 1));
    }
  }
  return expected - observed >= std::max(kExtraCallsMin, kRetriedShareMin * expected) &&
         difference >= kStandardErrorsMin * std::sqrt(variance);
}

// A loop with retries ends after a fixed number of successes, and one without after a fixed number of calls. This
// decides the matter if the last call of a loop never fails.
bool has_fixed_successes(IndexedCalls calls) {
  std::vector<double> successes, totals;
  for (const IndexedCalls series : split_by_parent(calls)) {
    successes.push_back(series.size() - count_failures(series));
    totals.push_back(series.size());
  }
  const auto unusual = [](const std::vector<double>& counts) -> double {
    return counts.size() - std::ranges::count(counts, median_value(counts));
  };
  const double other_successes = unusual(successes), other_totals = unusual(totals);
  return median_value(successes) > 0 && other_successes < kOtherLoopsMax * other_totals &&
         other_totals - other_successes >= kStandardErrorsMin * std::sqrt(other_totals + other_successes);
}

// Position n of each list belongs to attempt n + 1.
struct RetryChains {
  std::vector<std::vector<double>> pauses;  // after that attempt
  std::vector<double> abandoned;            // the calls that failed there for the last time
};

using AttemptsByEnd = std::multimap<std::int64_t, std::size_t>;  // the value is the attempt's position

// True if a call starts just when a finished one has made room for it. That room is then used up.
bool takes_free_place(std::int64_t start, AttemptsByEnd& finished) {
  const auto place = finished.lower_bound(start - static_cast<std::int64_t>(kFanOutHandover));
  if (place == finished.end() || place->first > start) return false;
  finished.erase(place);
  return true;
}

// Pairs each call with the earliest failure before it that has no retry yet.
void link_series(IndexedCalls series, std::size_t attempts_max, RetryChains& chains) {
  AttemptsByEnd open, finished;
  std::size_t calls_left = series.size();
  for (const IndexedCall& entry : series) {
    RecordedCall& call = *entry.call;
    std::size_t attempt = 0;
    const bool is_new = takes_free_place(call.at_caller.start, finished) && calls_left > open.size();
    --calls_left;
    call.is_retry = !is_new && !open.empty() && open.begin()->first <= call.at_caller.start;
    call.held = call.is_retry ? call.at_caller.start - open.begin()->first : 0;
    if (call.is_retry) {
      attempt = open.begin()->second + 1;
      open.erase(open.begin());
      if (chains.pauses.size() < attempt) chains.pauses.emplace_back();
      chains.pauses[attempt - 1].push_back(call.held);
      --chains.abandoned[attempt - 1];
    }
    (has_failed(call) && attempt + 1 < attempts_max ? open : finished).emplace(call.at_caller.end, attempt);
    if (!has_failed(call)) continue;
    if (chains.abandoned.size() <= attempt) chains.abandoned.push_back(0);
    ++chains.abandoned[attempt];
  }
}

RetryChains link_retries(const CallGroups& steps, std::size_t attempts_max) {
  RetryChains chains;
  for (const auto& [step, calls] : steps)
    for (const IndexedCalls series : split_by_parent(calls)) link_series(series, attempts_max, chains);
  return chains;
}

// The calls that a simulation would give up, since its attempts fail independently.
double expected_abandoned(IndexedCalls calls, std::size_t attempts) {
  const double error_rate = count_failures(calls) / calls.size();
  double abandoned = std::ranges::count_if(calls, [](const IndexedCall& entry) { return !entry.call->is_retry; });
  for (std::size_t i = 0; i < attempts; ++i) abandoned *= error_rate;
  return abandoned;
}

// Enough attempts that a run with a hundred times as many calls would probably give none up.
std::int64_t guess_attempts(IndexedCalls calls, std::size_t seen) {
  std::size_t attempts = std::max(seen, kGuessedAttemptsMin);
  while (attempts < kGuessedAttemptsMax && expected_abandoned(calls, attempts) * 100 > 0.5) ++attempts;
  return attempts;
}

Based<std::int64_t> attempts_of(const RetryChains& chains, IndexedCalls calls) {
  // A call that ends after its first attempt had an error that is not retried.
  const auto most = std::max_element(chains.abandoned.begin() + 1, chains.abandoned.end());
  const std::int64_t attempts = most - chains.abandoned.begin() + 1, seen = std::ssize(chains.pauses) + 1;
  if (most == chains.abandoned.end() || *most <= (attempts == seen ? 0 : kExtraCallsMin))
    return {guess_attempts(calls, seen), Basis::assumed,
            "no call needed more than " + std::to_string(seen) + " attempts"};
  // In a loop, the next call can look like a further attempt.
  const double abandoned = *most + (attempts < seen ? chains.pauses[attempts - 1].size() : 0);
  if (expected_abandoned(calls, attempts) > kAbandonedRatioMax * abandoned)
    return {guess_attempts(calls, seen), Basis::assumed,
            "calls gave up after " + std::to_string(attempts) + ", but independent errors would do so too often"};
  return {attempts, Basis::inferred, "calls gave up after this many attempts"};
}

}  // namespace

std::optional<InferredRetry> infer_retry(IndexedCalls calls) {
  if (count_failures(calls) == 0) return std::nullopt;
  CallGroups steps;
  for (const IndexedCall& entry : calls)
    steps[pair_key(entry.parent->operation, entry.call->operation)].push_back(entry);
  const auto is_retrying_loop = [](const auto& step) { return has_fixed_successes(step.second); };
  if (!failures_cause_repeats(steps) && std::ranges::none_of(steps, is_retrying_loop)) return std::nullopt;
  const RetryChains chains = link_retries(steps, kAttemptsMax);
  if (chains.pauses.empty()) return std::nullopt;
  const Based<std::int64_t> attempts = attempts_of(chains, calls);
  // In a loop, the call after the last attempt is a new one.
  InferredRetry retry = fit_backoff(link_retries(steps, attempts.value).pauses);
  retry.max_attempts = attempts;
  return retry;
}

}  // namespace orrery::trace_import
