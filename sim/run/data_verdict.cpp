#include "run/data_verdict.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "parts/kit/no_lost_writes.h"
#include "patterns/risks.h"
#include "run/harm_acceptance.h"
#include "run/invariants.h"
#include "run/ledger/topology.h"
#include "scenario/checks/group_checks.h"

namespace orrery {

bool expects_invariant(const Scenario& scenario, std::string_view invariant, bool is_violated) {
  return std::ranges::any_of(scenario.expectations, [&](const Expectation& expected) {
    return expected.kind == ExpectationKind::invariants && expected.subject == invariant &&
           (!is_violated || expected.is == kViolated) &&
           (expected.variant.empty() || expected.variant == scenario.variant);
  });
}

namespace {

class DataJudge {
 public:
  DataJudge(const Scenario& scenario, std::span<const MetricQuery* const> allowed, RunResult& result)
      : scenario_(scenario), system_(system_of(scenario.groups.front().values)), allowed_(allowed), result_(result) {}

  // A group's invariant can be violated by a loss at the stores behind it, or at those that feed it.
  void mark_expected_losses(const Invariants& invariants) {
    for (const std::string_view name : loss_invariants()) {
      if (!expects_invariant(scenario_, name, true)) continue;
      for (const GroupSpec* group : invariants.groups_violating(name)) {
        for (const Reach& reach : group->reach) lossy_.insert(reach.group->name);
        if (group->kind->consumer)
          for (const GroupSpec* producer : system_.producers_for(*group)) lossy_.insert(producer->name);
      }
    }
    const bool allows_any = expects_invariant(scenario_, NoLostWrites({}).name(), true);
    for (DataAccount& account : result_.data.accounts)
      for (DataIncident& loss : account.losses)
        loss.is_expected = allows_any || allows_loss(loss.place) || allows_loss(account.loser(loss));
  }

  void judge_losses(const DataAccount& account) {
    const NoLostWrites checker({});
    // A group without writes must not make `invariants: all` undecided.
    const bool is_owed_writes =
        (account.role == "store" || account.role == "consumer") &&
        (account.acknowledged + account.lost_unacknowledged > 0 || expects_invariant(scenario_, checker.name(), false));
    InvariantFinding* finding = is_owed_writes ? finding_of(checker.name(), checker.claim()) : nullptr;
    if (finding == nullptr) return;
    for (const DataIncident& loss : account.losses)
      if (!loss.is_chosen && (finding->breach_is_expected || !loss.is_expected))
        violate(*finding, loss,
                fmt::format("{} lost {} write{}. The first: {}", account.loser(loss), loss.count,
                            loss.count == 1 ? "" : "s", loss.text));
    finding->exercised +=
        static_cast<std::uint64_t>(account.acknowledged + account.lost_unacknowledged - account.unknown);
    if (account.unknown == 0) return;
    ++finding->doubt_count;
    finding->doubts.push_back({Instant::start(), {}, account.unknown_because});
  }

  void judge_effects(DataAccount& account) {
    InvariantFinding* finding = account.effects_once > 0 ? finding_of(kEffectsOnce, kEffectsOnceClaim) : nullptr;
    if (finding != nullptr) finding->exercised += static_cast<std::uint64_t>(account.effects_once);
    if (!account.repeated) return;
    DataIncident& repeated = *account.repeated;
    const bool is_to_be_violated = expects_invariant(scenario_, kEffectsOnce, true);
    repeated.is_expected =
        is_to_be_violated || allows("double_effects", account.group) || allows("data_duplicated", account.group);
    if (finding != nullptr && (is_to_be_violated || !repeated.is_expected))
      violate(*finding, repeated,
              fmt::format("{} has repeated {} effect{}, the first: {}", account.group, repeated.count,
                          repeated.count == 1 ? "" : "s", repeated.text));
  }

  void mark_expected_damage(DataAccount& account) const {
    for (DataAnomaly& one : account.anomalies)
      if (const Damage* damage = find_damage(one.anomaly))
        one.is_expected = allows(damage->metric, one.place) || allows(damage->metric, one.involves);
  }

  void judge_sagas(const DataAccount& account) {
    InvariantFinding* finding = account.sagas() > 0 ? finding_of(kAllOrUndone, kAllOrUndoneClaim) : nullptr;
    if (finding == nullptr) return;
    finding->exercised += static_cast<std::uint64_t>(account.sagas() - account.sagas_pending);
    if (!account.broken_saga || (!finding->breach_is_expected && allows("sagas_broken", account.group))) return;
    DataIncident first = *account.broken_saga;
    first.count = account.sagas_broken;
    violate(*finding, first,
            fmt::format("{} saga{} of {} ended neither done nor undone, the first: {}", first.count,
                        first.count == 1 ? "" : "s", account.group, first.text));
  }

  void judge_copies(DataAccount& account, const Invariants& invariants) {
    InvariantFinding* finding = account.compared > 0 || expects_invariant(scenario_, kCopiesAgree, false)
                                    ? finding_of(kCopiesAgree, kCopiesAgreeClaim)
                                    : nullptr;
    if (finding != nullptr) finding->exercised += static_cast<std::uint64_t>(account.compared);
    for (DataAnomaly& difference : account.differences) {
      difference.is_expected = expects_invariant(scenario_, kCopiesAgree, true) || allows(difference, invariants);
      if (finding == nullptr) continue;
      const std::string text = fmt::format("{} key{} of {} differ{} from {}, the first: {}", difference.count,
                                           difference.count == 1 ? "" : "s", account.group,
                                           difference.count == 1 ? "s" : "", difference.source, difference.text);
      // A scenario that names the invariant means it, whatever its settings accept.
      if (finding->breach_is_expected ||
          (!difference.is_expected && (!difference.is_chosen || expects_invariant(scenario_, kCopiesAgree, false))))
        violate(*finding, difference, text);
      else
        finding->unpromised = text;
    }
  }

  void judge_damage() {
    if (!expects_invariant(scenario_, kNoDamage, false)) return;
    InvariantFinding& finding = *finding_of(kNoDamage, kNoDamageClaim);
    finding.exercised = 1;
    for (const RunHarm& harm : result_.harms)
      if (is_damage(harm.name.harm))
        violate(finding,
                {.place = harm.name.subject,
                 .count = static_cast<std::int64_t>(harm.amount),
                 .time = harm.example.empty() ? result_.end : harm.time,
                 .record = harm.record},
                harm.text + (harm.example.empty() ? "" : ". The first: " + harm.example));
    for (const InvariantFinding& other : result_.invariants)
      if (&other != &finding && !other.breaches.empty() && !other.restates_harm)
        violate(finding,
                {.place = {},
                 .count = static_cast<std::int64_t>(other.breach_count),
                 .time = other.breaches.front().time,
                 .record = other.breaches.front().record},
                fmt::format("{} was violated: {}", other.name, breach_sentence(other.breaches.front())));
    for (const DataAccount& account : result_.data.accounts)
      if (account.unknown > 0) {
        ++finding.doubt_count;
        finding.doubts.push_back({Instant::start(), {}, account.unknown_because});
      }
  }

  // Checkers tell writes apart by idempotency key, which a retry can change, and see a loss only if it is read.
  void reconcile(const DataAccount& account, const Invariants& invariants) {
    const GroupSpec* group = system_.find(account.group);
    const auto harmful = std::ranges::find(account.anomalies, Anomaly::repeated, &DataAnomaly::anomaly);
    const DataIncident harmless{.place = account.group,
                                .count = account.duplicated,
                                .time = account.duplicates_begin,
                                .record = account.first_duplicate,
                                .text = "a write was applied again, and left the same value"};
    const DataIncident* repeated = harmful != account.anomalies.end()                  ? &*harmful
                                   : account.role == "store" && account.duplicated > 0 ? &harmless
                                                                                       : nullptr;
    for (InvariantFinding& finding : result_.invariants) {
      if (finding.state() != InvariantFinding::State::held) continue;
      if (finding.name == NoLostWrites({}).name() && !account.losses.empty())
        finding.unpromised = fmt::format("the scenario accepts a loss for {}: {}",
                                         account.loser(account.losses.front()), account.losses.front().text);
      if (repeated == nullptr || std::ranges::count(once_invariants(), finding.name) == 0) continue;
      for (const GroupSpec* checked : invariants.groups_checking(finding.name))
        if (checked == group || checked->linked(LinkType::stores_in) == group)
          finding.unpromised = fmt::format("{} does not recognise every retry: {}", account.group, repeated->text);
      if (!finding.unpromised.empty() &&
          (expects_invariant(scenario_, finding.name, false) || expects_invariant(scenario_, finding.name, true)))
        violate(finding, *repeated, std::exchange(finding.unpromised, {}));
    }
  }

 private:
  InvariantFinding* finding_of(std::string_view name, std::string_view claim) {
    auto finding = std::ranges::find(result_.invariants, name, &InvariantFinding::name);
    if (finding == result_.invariants.end())
      finding = result_.invariants.insert(finding, {std::string(name), std::string(claim), 0, {}, 0});
    finding->breach_is_expected = expects_invariant(scenario_, name, true);
    return &*finding;
  }

  static void violate(InvariantFinding& finding, const DataIncident& incident, std::string text) {
    const auto later =
        std::ranges::find_if(finding.breaches, [&](const auto& one) { return one.time > incident.time; });
    finding.breaches.insert(later, {incident.time, {}, std::move(text), incident.record});
    finding.is_of_ledger = true;
    finding.breach_count += static_cast<std::uint64_t>(incident.count);
  }

  bool allows(std::string_view metric, const std::string& group) const {
    return std::ranges::any_of(allowed_, [&](const MetricQuery* bound) {
      return bound->metric->name == metric &&
             std::ranges::any_of(bound->nodes, [&](NodeId node) { return system_.group_of(node)->name == group; });
    });
  }
  // An expectation on the copy, or on a group that calls it, allows the difference. So does one that allows its cause.
  bool allows(const DataAnomaly& difference, const Invariants& invariants) const {
    for (const GroupSpec& group : system_.groups()) {
      if (find_reach(group, *system_.find(difference.place)) == nullptr) continue;
      for (const std::string_view metric : difference_metrics())
        if (allows(metric, group.name)) return true;
      for (const std::string_view name : difference_invariants())
        if (expects_invariant(scenario_, name, true) &&
            std::ranges::count(invariants.groups_violating(name), &group) > 0)
          return true;
    }
    if (difference.anomaly == Anomaly::repeated)
      return allows("data_duplicated", difference.place) || allows("data_duplicated", difference.source);
    const ledger::Topology topology(system_);
    const auto account_of = [&](const std::string& group) { return topology.index_of(*system_.find(group)); };
    const auto is_on_path = [&](const std::string& group) {
      return topology.feeds(account_of(group), account_of(difference.place)) ||
             topology.feeds(account_of(group), account_of(difference.source));
    };
    bool has_loss = false;
    for (const DataAccount& account : result_.data.accounts)
      for (const DataIncident& loss : account.losses) {
        if (!is_on_path(account.group) && !is_on_path(loss.place)) continue;
        if (!loss.is_chosen && !loss.is_expected) return false;
        has_loss = true;
      }
    return (difference.anomaly == Anomaly::lost && has_loss) ||
           ((difference.anomaly == Anomaly::lost || difference.anomaly == Anomaly::half_written) &&
            (allows_loss(difference.place) || allows_loss(difference.source)));
  }
  bool allows_loss(const std::string& group) const {
    // A source may count what its consumers miss.
    const GroupSpec* source = system_.find(group)->linked(LinkType::reads);
    return lossy_.contains(group) || std::ranges::any_of(loss_metrics(), [&](std::string_view metric) {
             return allows(metric, group) ||
                    (source != nullptr && metric == "events_missed" && allows(metric, source->name));
           });
  }

  const Scenario& scenario_;
  const SystemGraph& system_;
  const std::span<const MetricQuery* const> allowed_;
  RunResult& result_;
  std::set<std::string> lossy_;  // groups
};

}  // namespace

void add_findings(const Scenario& scenario, const Invariants& invariants, std::span<const MetricQuery* const> allowing,
                  RunResult& result) {
  if (scenario.groups.empty()) return;
  std::vector<DataChecker*> checkers;
  for (const auto& checker : invariants.checkers())
    if (auto* reader = dynamic_cast<DataChecker*>(checker.get())) checkers.push_back(reader);
  // The violations that the scenario expects come first, because they allow losses.
  const auto others = std::ranges::stable_partition(
      checkers, [&](const DataChecker* checker) { return expects_invariant(scenario, checker->name(), true); });
  for (DataChecker* checker : std::span(checkers.begin(), others.begin())) checker->read(result.data);
  DataJudge judge(scenario, allowing, result);
  judge.mark_expected_losses(invariants);
  for (DataChecker* checker : others) checker->read(result.data);
  std::ranges::copy(invariants.findings(), std::back_inserter(result.invariants));
  for (DataAccount& account : result.data.accounts) {
    judge.judge_losses(account);
    judge.judge_effects(account);
    judge.judge_sagas(account);
    judge.mark_expected_damage(account);
    judge.judge_copies(account, invariants);
  }
  for (const DataAccount& account : result.data.accounts) judge.reconcile(account, invariants);
  judge_harms(scenario, invariants, allowing, result);
  judge.judge_damage();
}

}  // namespace orrery
