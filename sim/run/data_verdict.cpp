#include "run/data_verdict.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "patterns/risks.h"
#include "run/data_allowances.h"
#include "run/findings/incident.h"
#include "run/findings/text.h"
#include "run/harm_acceptance.h"

namespace orrery {

namespace {

void violate(InvariantFinding& finding, const DataIncident& incident, std::string text) {
  const auto later = std::ranges::find_if(finding.breaches, [&](const auto& one) { return one.time > incident.time; });
  finding.breaches.insert(later, {incident.time, {}, std::move(text), incident.record});
  finding.is_of_ledger = true;
  finding.breach_count += static_cast<std::uint64_t>(incident.count);
}

void doubt_unknown_writes(InvariantFinding& finding, const DataAccount& account) {
  if (account.unknown == 0) return;
  ++finding.doubt_count;
  finding.doubts.push_back({Instant::start(), {}, account.unknown_because});
}

// The first repetition at a group, even if it is harmless there.
DataIncident first_duplicate(const DataAccount& account) {
  const auto harmful = std::ranges::find(account.anomalies, Anomaly::repeated, &DataAnomaly::anomaly);
  if (harmful != account.anomalies.end()) return static_cast<const DataIncident&>(*harmful);
  return {.place = account.group,
          .count = account.duplicated,
          .time = account.duplicates_begin,
          .record = account.first_duplicate,
          .text = account.role == "store" ? "a write was applied again, and left the same value"
                                          : "a message was processed again"};
}

// Adds the ledger's accounts to the findings of the checkers, for the groups of one scope.
class DataJudge {
 public:
  // `is_strict`: the scenario has named the groups, so it means the invariant there, whatever else it allows.
  DataJudge(const Scenario& scenario, const Invariants& invariants, const DataReport& data, InvariantScope scope = {},
            bool is_strict = false)
      : scenario_(scenario),
        system_(system_of(scenario.groups.front().values)),
        invariants_(invariants),
        data_(data),
        scope_(std::move(scope)),
        is_strict_(is_strict),
        findings_(invariants.findings(scope_)) {}

  std::vector<InvariantFinding> findings() && {
    const std::vector<findings::Incident> incidents = findings::data_incidents(data_, system_);
    for (const DataAccount& account : data_.accounts) {
      if (scope_ && !scope_(group_of(account))) continue;
      judge_losses(account);
      judge_duplicates(account, incidents);
      judge_sagas(account);
      judge_copies(account);
      reconcile(account);
    }
    return std::move(findings_);
  }

 private:
  void judge_losses(const DataAccount& account) {
    const std::int64_t writes = account.acknowledged + account.lost_unacknowledged;
    // A group without writes must not make `invariants: all` undecided.
    if ((account.role != "store" && account.role != "consumer") || (writes == 0 && !is_named(kNoLostWrites))) return;
    InvariantFinding& finding = finding_of(kNoLostWrites, kNoLostWritesClaim);
    for (const DataIncident& loss : account.losses)
      if (is_meant(kNoLostWrites, account) || (!loss.is_chosen && !loss.is_expected))
        violate(finding, loss,
                fmt::format("{} lost {} write{}. The first: {}", account.loser(loss), loss.count,
                            loss.count == 1 ? "" : "s", loss.text));
      else if (finding.unpromised.empty())
        finding.unpromised = fmt::format("the scenario accepts a loss for {}: {}", account.loser(loss), loss.text);
    finding.exercised += static_cast<std::uint64_t>(writes - account.unknown);
    doubt_unknown_writes(finding, account);
  }

  // A repetition that does no harm at its group counts only if the scenario asks about that group.
  void judge_duplicates(const DataAccount& account, const std::vector<findings::Incident>& incidents) {
    const std::int64_t work =
        std::max(account.acknowledged - account.unknown, account.effects_once) + account.duplicated;
    const auto is_harm = [&](const findings::Incident& one) {
      return one.finding.kind == Harm::repeated_data && one.finding.subject == account.group && !one.is_by_product;
    };
    const bool has_harm = std::ranges::any_of(incidents, is_harm);
    if (work == 0 && !has_harm) return;
    InvariantFinding& finding = finding_of(kNoDuplicateWrites, kNoDuplicateWritesClaim);
    finding.exercised += static_cast<std::uint64_t>(std::max<std::int64_t>(work, 1));
    for (const findings::Incident& incident : incidents) {
      if (!is_harm(incident)) continue;
      const RunFinding& harm = incident.finding;
      violate(finding,
              {.place = account.group,
               .count = static_cast<std::int64_t>(harm.amount),
               .time = harm.episodes.empty() ? Instant::start() : harm.episodes.front().begin,
               .record = harm.record},
              harm_text(harm) + (harm.example.empty() ? "" : ". The first: " + harm.example));
    }
    if (has_harm || account.duplicated == 0) return;
    const bool is_store = account.role == "store";
    const DataIncident first = first_duplicate(account);
    const std::string text = fmt::format("at {}, {}", account.group, first.text);
    if (is_strict_ || (is_store && (is_meant(kNoDuplicateWrites, account) || is_named(kNoDuplicateWrites))))
      violate(finding, first, text);
    else if (is_store)
      finding.unpromised = text;
  }

  void judge_sagas(const DataAccount& account) {
    if (account.sagas() == 0) return;
    InvariantFinding& finding = finding_of(kAllOrUndone, kAllOrUndoneClaim);
    finding.exercised += static_cast<std::uint64_t>(account.sagas() - account.sagas_pending);
    if (!account.broken_saga || (account.broken_saga->is_expected && !is_meant(kAllOrUndone, account))) return;
    DataIncident first = *account.broken_saga;
    first.count = account.sagas_broken;
    violate(finding, first,
            fmt::format("{} saga{} of {} ended neither done nor undone, the first: {}", first.count,
                        first.count == 1 ? "" : "s", account.group, first.text));
  }

  void judge_copies(const DataAccount& account) {
    if (account.compared == 0 && !is_named(kCopiesAgree)) return;
    InvariantFinding& finding = finding_of(kCopiesAgree, kCopiesAgreeClaim);
    finding.exercised += static_cast<std::uint64_t>(account.compared);
    for (const DataAnomaly& difference : account.differences) {
      const std::string text = fmt::format("{} key{} of {} differ{} from {}, the first: {}", difference.count,
                                           difference.count == 1 ? "" : "s", account.group,
                                           difference.count == 1 ? "s" : "", difference.source, difference.text);
      // A scenario that names the invariant means it, whatever its settings accept.
      if (is_meant(kCopiesAgree, account) ||
          (!difference.is_expected && (!difference.is_chosen || is_named(kCopiesAgree))))
        violate(finding, difference, text);
      else
        finding.unpromised = text;
    }
  }

  // A protocol tells requests apart by their idempotency key, which a retry can change.
  void reconcile(const DataAccount& account) {
    const auto finding = std::ranges::find(findings_, once_invariant(), &InvariantFinding::name);
    if (account.duplicated == 0 || finding == findings_.end() || finding->state() != InvariantFinding::State::held ||
        std::ranges::count(invariants_.groups_checking(finding->name), &group_of(account)) == 0)
      return;
    const DataIncident first = first_duplicate(account);
    std::string text = fmt::format("{} does not recognise every retry: {}", account.group, first.text);
    if (is_meant(finding->name, account) || is_named(finding->name))
      violate(*finding, first, std::move(text));
    else
      finding->unpromised = std::move(text);
  }

  const GroupSpec& group_of(const DataAccount& account) const { return *system_.find(account.group); }
  bool is_named(std::string_view invariant) const { return expects_invariant(scenario_, invariant, false); }
  bool is_meant(std::string_view invariant, const DataAccount& account) const {
    return is_strict_ || expects_violation_at(scenario_, invariant, group_of(account));
  }

  InvariantFinding& finding_of(std::string_view name, std::string_view claim) {
    auto finding = std::ranges::find(findings_, name, &InvariantFinding::name);
    if (finding == findings_.end())
      finding = findings_.insert(finding, {std::string(name), std::string(claim), 0, {}, 0});
    finding->breach_is_expected = expects_invariant(scenario_, name, true);
    return *finding;
  }

  const Scenario& scenario_;
  const SystemGraph& system_;
  const Invariants& invariants_;
  const DataReport& data_;
  const InvariantScope scope_;
  const bool is_strict_;
  std::vector<InvariantFinding> findings_;
};

InvariantFinding judge_damage(const Scenario& scenario, const RunResult& result) {
  InvariantFinding finding{std::string(kNoDamage), std::string(kNoDamageClaim), 1, {}, 0};
  finding.breach_is_expected = expects_invariant(scenario, kNoDamage, true);
  for (const RunHarm& harm : result.harms)
    if (is_damage(harm.name.harm))
      violate(finding,
              {.place = harm.name.subject,
               .count = static_cast<std::int64_t>(harm.amount),
               .time = harm.example.empty() ? result.end : harm.time,
               .record = harm.record},
              harm.text + (harm.example.empty() ? "" : ". The first: " + harm.example));
  for (const InvariantFinding& other : result.invariants)
    if (!other.breaches.empty() && !other.restates_harm)
      violate(finding,
              {.place = {},
               .count = static_cast<std::int64_t>(other.breach_count),
               .time = other.breaches.front().time,
               .record = other.breaches.front().record},
              fmt::format("{} was violated: {}", other.name, breach_sentence(other.breaches.front())));
  for (const DataAccount& account : result.data.accounts) doubt_unknown_writes(finding, account);
  return finding;
}

// The finding of an expectation with a scope. If that expects a violation, and the invariant holds outside the scopes
// of all such expectations, the violation of the whole run's invariant is expected too.
InvariantFinding judge_scope(const Expectation& expectation, const Scenario& scenario, const Invariants& invariants,
                             RunResult& result) {
  const auto judge = [&](const InvariantScope& scope, bool is_strict) {
    const auto all = DataJudge(scenario, invariants, result.data, scope, is_strict).findings();
    const auto found = std::ranges::find(all, expectation.subject, &InvariantFinding::name);
    return found != all.end() ? *found : InvariantFinding();
  };
  const auto is_unexpected = [&](const GroupSpec& group) {
    return !expects_violation_at(scenario, expectation.subject, group);
  };
  const auto whole = std::ranges::find(result.invariants, expectation.subject, &InvariantFinding::name);
  if (expectation.is && whole != result.invariants.end() && judge(is_unexpected, false).breach_count == 0)
    whole->breach_is_expected = true;
  InvariantFinding finding = judge([&](const GroupSpec& group) { return is_in_scope(expectation, group); }, true);
  finding.name = scoped_name(expectation);
  return finding;
}

}  // namespace

std::vector<InvariantFinding> add_findings(const Scenario& scenario, const Invariants& invariants,
                                           std::span<const MetricQuery* const> allowing, RunResult& result) {
  if (scenario.groups.empty()) return result.invariants;
  for (const auto& checker : invariants.checkers())
    if (auto* reader = dynamic_cast<DataChecker*>(checker.get())) reader->read(result.data);
  mark_allowed_damage(scenario, invariants, allowing, result.data);
  for (InvariantFinding& finding : DataJudge(scenario, invariants, result.data).findings())
    result.invariants.push_back(std::move(finding));
  std::vector<InvariantFinding> all;
  for (const Expectation& one : scenario.expectations)
    if (is_on_invariants(one, scenario) && one.of &&
        std::ranges::count(all, scoped_name(one), &InvariantFinding::name) == 0)
      all.push_back(judge_scope(one, scenario, invariants, result));
  judge_harms(scenario, invariants, allowing, result);
  if (expects_invariant(scenario, kNoDamage, false)) result.invariants.push_back(judge_damage(scenario, result));
  all.insert(all.begin(), result.invariants.begin(), result.invariants.end());
  return all;
}

}  // namespace orrery
