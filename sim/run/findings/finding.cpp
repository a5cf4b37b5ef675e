#include "run/findings/finding.h"

#include <algorithm>
#include <tuple>

namespace orrery {

const Episode* RunFinding::episode_at(Instant time, Duration grace) const {
  const auto later = std::ranges::upper_bound(episodes, time, {}, &Episode::begin);
  return later != episodes.begin() && time - (later - 1)->last <= grace ? &*(later - 1) : nullptr;
}

const Episode* RunFinding::largest_episode() const {
  if (episodes.empty()) return nullptr;
  return &*std::ranges::max_element(
      episodes, {}, [](const Episode& one) { return std::tuple(one.amount, one.longest, one.last - one.begin); });
}

bool is_notable(const RunFinding& finding) {
  return finding.kind < Harm::missed_expectation && (!finding.is_minor || finding.kind == Harm::repeated_data);
}

bool is_absorbed(const RunFinding& finding) {
  return finding.source == RunFinding::Source::survival || finding.evidence == "fallback_rate" ||
         finding.evidence == "rollbacks";
}

std::optional<Promise> broken_promise(const RunFinding& finding) {
  if (is_of_data(finding.kind)) return Promise::effect_once;
  if (is_of_leaders(finding.kind)) return Promise::one_leader;
  if (finding.kind == Harm::backlog) return Promise::finished_work;
  if (finding.kind == Harm::failed_requests && !finding.counts_requests()) return Promise::job_runs;
  if (finding.kind == Harm::violation || finding.kind >= Harm::missed_expectation) return std::nullopt;
  return Promise::answer;
}

const RunFinding* leading_finding(std::span<const RunFinding> findings) {
  static constexpr int kUntold = 5;
  // Configured errors surprise nobody, so a fault that was survived beside them is the larger news.
  const auto precedence = [](const RunFinding& one) {
    if (one.basis == RunFinding::Basis::background) return 4;
    if (is_notable(one)) return 0;
    if (one.kind == Harm::missed_expectation) return 1;
    if (is_absorbed(one)) return one.faults.empty() ? 3 : 2;
    return kUntold;
  };
  const auto first = std::ranges::min_element(findings, {}, precedence);
  return first != findings.end() && precedence(*first) < kUntold ? &*first : nullptr;
}

RunFinding whole_harm(const RunFinding& like, std::span<const RunFinding> all) {
  RunFinding whole{.kind = like.kind,
                   .source = like.source,
                   .subject = like.subject,
                   .evidence = like.evidence,
                   .role = like.role,
                   .is_minor = true};
  for (const RunFinding& one : all) {
    if (!one.is_same_harm(like)) continue;
    if (one.part == 0) return one;
    whole.amount = one.kind == Harm::backlog ? std::max(whole.amount, one.amount) : whole.amount + one.amount;
    whole.total = one.total;
    whole.is_minor &= one.is_minor;
    if (one.longest > whole.longest) std::tie(whole.longest, whole.usual) = std::pair(one.longest, one.usual);
  }
  return whole;
}

double requests_in_period(const RunFinding& like, std::span<const RunFinding> all) {
  const auto sort_of = [](const RunFinding& one) {
    return std::pair(one.is_declined, one.basis == RunFinding::Basis::background);
  };
  std::int64_t sum = 0;
  for (const RunFinding& one : all)
    if (one.is_same_harm(like) && sort_of(one) == sort_of(like))
      for (const auto& [second, count] : one.profile)
        if (like.covers(Instant::at(Duration::seconds(second)))) sum += count;
  return static_cast<double>(sum);
}

double requests_in_rerun(const RunFinding& like, std::span<const RunFinding> original,
                         std::span<const RunFinding> rerun) {
  double count = requests_in_period(like, rerun);
  for (const RunFinding& other : original) {
    if (other.part == like.part) continue;
    double remaining = 0;
    for (const RunFinding& one : rerun)
      if (one.faults == other.faults && (!one.faults.empty() || one.basis == other.basis))
        remaining += requests_in_period(like, {&one, 1});
    count -= std::min(remaining, requests_in_period(like, {&other, 1}));
  }
  return count;
}

}  // namespace orrery
