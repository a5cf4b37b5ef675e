#include "run/findings/requests.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/core/check.h"
#include "parts/metrics/open_requests.h"
#include "run/findings/thresholds.h"

namespace orrery::findings {

namespace {

// The bounds keep the multiples of a latency positive and in range.
Duration bounded(Duration latency) {
  return std::clamp(latency, Duration::nanoseconds(1), Duration::max() / (kOverdueFactor * kStallFactor));
}

// Untroubled successes are no sample of an operation that usually needs a retry, or that is set to fail every time.
void widen_sample(NameId name, ClientLog::Operation& operation, std::span<const Case> failures) {
  if (operation.pace || operation.latencies.size() >= kTailSamples) return;
  std::vector<Duration> all;
  for (const auto& [waited, outcome] : operation.unjudged)
    if (outcome == Request::Outcome::succeeded && !waited.is_early) all.push_back(waited.wait);
  if (!operation.first_success)
    for (const Case& one : failures)
      if (one.operation == name && one.evidence.clue->event == kConfiguredError) all.push_back(one.wait);
  if (all.size() >= kMedianSamples && all.size() > 2 * operation.latencies.size()) operation.latencies = std::move(all);
}

void join(Case& one, const Case& other) {
  one.first = std::min(one.first, other.first);
  one.last = std::max(one.last, other.last);
  one.count += other.count;
  one.failed += other.failed;
  one.begin = std::min(one.begin, other.begin);
  one.end = std::max(one.end, other.end);
  one.wait = std::max(one.wait, other.wait);
}

}  // namespace

Pace pace_of(std::vector<Duration> latencies) {
  ORRERY_CHECK(!latencies.empty(), "a latency to measure a pace by");
  // The first requests can still queue behind the start-up.
  if (latencies.size() >= 2 * kTailSamples)
    latencies.erase(latencies.begin(), latencies.begin() + std::ssize(latencies) / 4);
  std::ranges::sort(latencies);
  const auto percentile = [&](std::size_t percent) {
    return bounded(latencies[(latencies.size() - 1) * percent / 100]);
  };
  const Duration overdue = std::max(percentile(50) * kOverdueFactor, percentile(99) * kTailFactor);
  return {percentile(50), latencies.size() >= kTailSamples ? percentile(90) * kTailFactor : overdue, overdue};
}

void CaseList::add(const Case& added) {
  ORRERY_CHECK(added.evidence.clue != nullptr, "a harmed request to have evidence");
  ORRERY_CHECK(added.begin <= added.end, "a harm to begin before it ends");
  cases_.push_back(added);
  if (cases_.size() >= std::max(kCasesKept, 2 * merged_)) merge_neighbours();
}

void CaseList::add_or_join(const Case& added) {
  const auto is_alike = [&](const Case& one) {
    return one.evidence.trigger == added.evidence.trigger && one.evidence.clue == added.evidence.clue &&
           one.evidence.node == added.evidence.node && one.operation == added.operation && one.count < kFewCases;
  };
  const auto recent = std::span(cases_).last(std::min<std::size_t>(cases_.size(), kFewCases));
  const auto alike = added.evidence.is_rejection() ? std::ranges::find_if(recent, is_alike) : recent.end();
  if (alike != recent.end()) return join(*alike, added);
  add(added);
}

// It merges pairs, but not across the widest gaps, which may divide two incidents.
void CaseList::merge_neighbours() {
  // A case is large, so only its key is sorted.
  struct Key {
    std::tuple<std::int64_t, const Clue*, NodeId, NodeId, NameId, bool> sort;
    std::int64_t first;
    Case* one;
  };
  std::vector<Key> keys;
  keys.reserve(cases_.size());
  for (Case& one : cases_)
    keys.push_back({{one.begin.since_start() / step_, one.evidence.clue, one.evidence.node, one.evidence.peer,
                     one.operation, one.is_early},
                    one.first,
                    &one});
  std::ranges::sort(keys, [](const Key& one, const Key& other) {
    return one.sort != other.sort ? one.sort < other.sort : one.first < other.first;
  });
  const auto gap_after = [&](std::size_t i) { return keys[i + 1].first - keys[i].first; };
  std::vector<Case> merged;
  merged.reserve(cases_.size());
  for (std::size_t i = 0; i < keys.size(); ++i) {
    Case& one = merged.emplace_back(std::move(*keys[i].one));
    if (i + 2 >= keys.size() || keys[i + 2].sort != keys[i].sort || gap_after(i) > 2 * gap_after(i + 1)) continue;
    join(one, *keys[++i].one);
  }
  cases_ = std::move(merged);
  merged_ = cases_.size();
}

std::vector<Case> CaseList::in_order() const {
  std::vector<Case> sorted = cases_;
  std::ranges::sort(sorted, {}, &Case::first);
  return sorted;
}

void ClientLog::disturb() {
  if (!calm) {
    calm = ended;
    const std::vector<Case> failures = failed.in_order();
    for (auto& [name, operation] : operations) widen_sample(name, operation, failures);
  }
  for (auto& [name, operation] : operations)
    if (operation.latencies.size() >= kMedianSamples) settle(operation, {});
}

void ClientLog::end(const Request& request, const CallHistory& history) {
  const SpanNode& span = request.span;
  const Request::Outcome outcome = span.end == Span::End::ok       ? Request::Outcome::succeeded
                                   : span.end == Span::End::failed ? Request::Outcome::failed
                                                                   : Request::Outcome::open;
  Operation& operation = operations[span.name];
  const Instant time = span.ended;
  const Duration wait = time - span.began;
  const bool is_early = !operation.first_success || span.began < *operation.first_success;
  const bool has_failed = outcome == Request::Outcome::failed;
  const auto case_of = [&](const Evidence& evidence, RecordId first) {
    return Case{.first = request.number,
                .failed = has_failed ? 1 : 0,
                .begin = time,
                .end = time,
                .wait = wait,
                .operation = span.name,
                .record = first,
                .evidence = evidence,
                .is_early = is_early,
                .usual = operation.pace ? operation.pace->usual : Duration()};
  };
  if (outcome != Request::Outcome::open) ++ended;
  if (outcome == Request::Outcome::succeeded) {
    operation.first_success = operation.first_success.value_or(time);
    operation.last_success = time;
  }
  if (has_failed) failed.add(case_of(cause_of_failure(span, history), span.ended_by));
  if (request.is_degraded) degraded.add_or_join(case_of(cause_of_fallback(span, history), span.ended_by));
  if (operation.pace && wait <= operation.pace->slow) return;

  Case waited = case_of(longest_wait(span, history), span.began_by);
  if (operation.pace) return judge(waited, outcome, *operation.pace);
  operation.unjudged.emplace_back(waited, outcome);
  // A fault from the start leaves no calm period, so only the requests that it has spared show what is usual.
  if (outcome == Request::Outcome::succeeded && !is_early && !is_troubled(span) && (!calm || is_spared(span, history)))
    operation.latencies.push_back(wait - throttled_time(span, history.instances()));
  if (operation.latencies.size() == kPaceSamples || operation.unjudged.size() == kCasesKept) settle(operation, time);
}

void ClientLog::finish(Instant end) {
  for (auto& [name, operation] : operations)
    if (!operation.pace) settle(operation, end);
}

void ClientLog::settle(Operation& operation, Instant now) {
  const bool has_sample = !operation.latencies.empty();
  if (!has_sample)
    for (const auto& [waited, outcome] : operation.unjudged)
      if (outcome == Request::Outcome::succeeded) operation.latencies.push_back(waited.wait);
  if (!operation.latencies.empty()) operation.pace = pace_of(std::exchange(operation.latencies, {}));
  // If every request was at risk, the tail of their latencies is the harm itself. Only the median is usual.
  if (std::optional<Pace>& pace = operation.pace; pace && (is_impaired || (calm && !has_sample))) {
    pace->overdue = pace->usual * kOverdueFactor;
    pace->slow = std::min(pace->slow, pace->overdue);
  }
  // An operation that has never succeeded has no usual latency. Its requests hang if they wait for most of the run.
  const Duration half = now.since_start() / 2;
  for (const auto& [waited, outcome] : std::exchange(operation.unjudged, {}))
    judge(waited, outcome, operation.pace.value_or(Pace{{}, half, half}));
}

void ClientLog::judge(Case waited, Request::Outcome outcome, const Pace& pace) {
  const Instant sent_at = waited.end - waited.wait;
  waited.usual = pace.usual;
  if (waited.wait > pace.slow && outcome == Request::Outcome::succeeded) {
    waited.begin = sent_at + pace.slow;
    slow.add(waited);
  }
  if (waited.wait > pace.overdue) {
    waited.begin = sent_at + pace.overdue;
    overdue.add(waited);
  }
}

}  // namespace orrery::findings
