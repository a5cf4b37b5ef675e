#include "study/explain/plans.h"

#include <algorithm>
#include <cmath>

#include <fmt/ranges.h>

#include "parts/kit/captions.h"
#include "scenario/editing/load_level.h"

namespace orrery::explain {

namespace {

// So many runs are kept for each remedy that is shown, and for the design as it is.
constexpr std::size_t kRunsOfFamily = 8;

bool undoes(const Overrides& later, const Overrides& earlier) {
  for (const auto& [path, value] : later)
    for (const auto& [earlier_path, earlier_value] : earlier)
      if (path == earlier_path ? value != earlier_value : is_within(earlier_path, path)) return true;
  return false;
}

// Two values of a setting are one sort of change, and so is all capacity.
bool is_same_sort(const Candidate& one, const Candidate& other) {
  return one.name == other.name || one.overrides.front().first == other.overrides.front().first ||
         (one.is_capacity() && other.is_capacity());
}

// Plans that give the very same run are no alternatives.
std::size_t sorts_shared(const Plan& one, const Plan& other) {
  if (one.fingerprint == other.fingerprint) return other.changes.size();
  return static_cast<std::size_t>(std::ranges::count_if(one.changes, [&](const Candidate& change) {
    return std::ranges::any_of(other.changes, [&](const Candidate& known) { return is_same_sort(change, known); });
  }));
}

// A pattern can bring capacity with it, such as the second instance for a retry. That alone may be what helps.
bool helps_only_by(const Plan& plan, const Plan& capacity) {
  if (plan.has_capacity() || !capacity.has_capacity()) return false;
  const Overrides made = overrides_of(plan.changes);
  const auto is_made = [&](const auto& one) { return std::ranges::count(made, one) > 0; };
  return std::ranges::all_of(overrides_of(capacity.changes), is_made) &&
         !is_better(decision_between(capacity.effect, plan.effect));
}

double fallback_share(const RunResult& result) {
  double highest = 0;
  for (const RunFinding& finding : result.findings)
    if (finding.evidence == "fallback_rate") highest = std::max(highest, finding.amount);
  return highest;
}

Confirmation at_further_seeds(const Plan& plan) {
  Confirmation found;
  for (const Meeting& one : plan.meetings) {
    if (one.kind != Meeting::Kind::chance && one.kind != Meeting::Kind::scripted) continue;
    if (one.decision && is_worse_up_to(one.decision, plan.cost))
      return {.objection = fmt::format("{}, {}", one.kind == Meeting::Kind::chance ? one.text : "after the run's end",
                                       cost_text(one.after.outcome, one.decision->cost))};
    if (one.seed == plan.meetings.front().seed || !has_harm(one, plan.meetings, plan.cost)) continue;
    ++found.seeds;
    found.helped += one.left() <= kReduced ? 1 : 0;
  }
  if (found.seeds > 0 && found.helped == 0) found.objection = "it helped at no other seed or moment";
  return found;
}

// A remedy that holds comes before one that suits only this fault, unless that one removes a more severe harm.
auto grade_of(const Plan& plan) {
  const bool never_recovers = std::ranges::any_of(plan.meetings, [](const Meeting& one) {
    return !one.recovers && (one.kind == Meeting::Kind::scripted || one.kind == Meeting::Kind::longer);
  });
  return std::tuple{plan.holding() == Holding::worsens, plan.decision ? plan.decision->cost : plan.cost,
                    plan.is_fragile(), never_recovers};
}

}  // namespace

Overrides overrides_of(const Changes& changes) {
  Overrides all;
  for (const Candidate& change : changes) all = followed_by(all, change.overrides);
  return all;
}

bool is_in_conflict(const Changes& earlier, const Candidate& one) {
  const Overrides made = overrides_of(earlier);
  return undoes(one.overrides, made) || (one.move == nullptr && undoes(made, one.overrides));
}

std::string detail_of(const Changes& changes) {
  std::vector<std::string> details;
  details.reserve(changes.size());
  for (const Candidate& change : changes) details.push_back(change.detail);
  return fmt::to_string(fmt::join(details, "; "));
}

bool Plan::has_capacity() const { return std::ranges::any_of(changes, &Candidate::is_capacity); }

bool Plan::is_variant() const { return changes.size() == 1 && changes.front().source == Candidate::Source::variant; }

bool Plan::is_diagnosed() const { return changes.front().is_diagnosed; }

bool Plan::has_guess() const { return std::ranges::any_of(changes, &Candidate::is_guess); }

bool Plan::weakens_safeguard() const {
  return std::ranges::any_of(
      changes, [](const Candidate& one) { return one.weakens_safeguard && (one.is_guess || one.gives_up.empty()); });
}

Plans::Plans(const std::vector<Inquiry>& inquiries, Reruns& reruns)
    : inquiries_(inquiries),
      reruns_(reruns),
      reserve_(std::min(reruns.runs_left() / 2, (kRemediesShown + 1) * kRunsOfFamily)),
      family_(inquiries, reruns) {
  carry_out({&untreated_, 1}, reruns_);
  original_ = untreated_.result ? effect_in(untreated_.outcome, *untreated_.result)
                                : effect_in(reruns.outcome({}), *reruns.result());
  race_ = make_race();
}

// Clients that wait for responses send more requests to a system that fails faster, so counts cannot be compared.
std::optional<Race> Plans::make_race() const {
  std::vector<RunFinding> wanted;
  for (std::size_t i = 0; i < inquiries_.size(); ++i)
    if (!inquiries_[i].is_secondary && !is_by_product(i)) wanted.push_back(inquiries_[i].finding);
  const Scenario& scenario = reruns_.scenario();
  if (wanted.empty() || !std::ranges::all_of(wanted, counts_failures) || !untreated_.timing ||
      editing::loadLevelOf(scenario).follows_responses)
    return std::nullopt;
  return Race(reruns_.result()->findings, wanted, scenario.run_for, trials::end_of_patience(*untreated_.timing));
}

// The report gives the whole figures of what the user expects to help.
FailureLimit Plans::limit_for(const Changes& changes) const {
  const auto is_expected = [&](const Candidate& one) {
    return one.is_diagnosed || one.is_for_secondary || one.source == Candidate::Source::variant ||
           std::ranges::any_of(inquiries_, [&](const Inquiry& inquiry) { return one.is_blamed_by(inquiry.finding); });
  };
  if (!race_ || (changes.size() == 1 && is_expected(changes.front()))) return {};
  std::optional<double> best;
  for (const Plan& plan : all_)
    if (plan.is_confirmed() && !plan.is_fragile() && !plan.has_capacity()) {
      const double failures = plan.effect.outcome[Cost::failed] + plan.effect.outcome[Cost::declined];
      best = std::min(best.value_or(failures), failures);
    }
  return race_->limit(best);
}

double Plans::share_at(const Loss& loss) const {
  ORRERY_CHECK(race_, "a race that was lost");
  return race_->share_at(loss.stopped, loss.failures);
}

void Plans::add_lost(const Changes& changes, const Loss& loss) {
  Decision decision;
  if (share_at(loss) > 1 + kNearlyGone) decision = {Cost::failed, Trend::worse};
  if (loss.has_damage) decision = {Cost::damaged, Trend::worse};
  all_.push_back({.changes = changes, .effect = original_, .decision = decision, .fingerprint = {}, .loss = loss});
}

Effect Plans::effect_in(const RunOutcome& outcome, const RunResult& result) const {
  Effect effect = effect_of(outcome, result);
  for (const Inquiry& inquiry : inquiries_)
    effect.findings.push_back({rank_of(inquiry.finding), amount_in(inquiry, &result),
                               inquiry.finding.counts_requests() && !inquiry.gauge,
                               inquiry.gauge || inquiry.finding.is_minor || !cost_of(inquiry.finding)});
  return effect;
}

// A change that gains nothing while the user's run has load is not worth a longer load.
void Plans::run(const std::vector<Changes>& wave) {
  std::vector<Trial> batch;
  batch.reserve(wave.size());
  for (const Changes& changes : wave)
    batch.push_back({.design = overrides_of(changes), .is_prolonged = false, .limit = limit_for(changes)});
  carry_out(batch, reruns_, reserve_);
  for (std::size_t i = 0; i < wave.size(); ++i) {
    const Trial& trial = batch[i];
    if (find(wave[i]) != nullptr) continue;
    if (const Loss* loss = reruns_.loss(trial.loaded)) add_lost(wave[i], *loss);
    if (!trial.result) continue;
    const Effect effect = effect_in(trial.outcome, *trial.result);
    Plan& plan = all_.emplace_back(
        Plan{wave[i], effect, decision_between(original_, effect), trial.result->fingerprint, trial.last});
    while (plan.lead + 1 < inquiries_.size() && (share_left(plan, plan.lead) > kReduced || is_by_product(plan.lead)))
      ++plan.lead;
    plan.cost = rank_of(inquiries_[plan.lead].finding);
  }
}

const Plan* Plans::find(const Changes& changes) const {
  const auto found = std::ranges::find_if(all_, [&](const Plan& one) {
    return std::ranges::is_permutation(one.changes, changes, {}, &Candidate::overrides, &Candidate::overrides);
  });
  return found != all_.end() ? &*found : nullptr;
}

double Plans::share_left(const Plan& plan, std::size_t finding) const {
  return explain::share_left(original_, plan.effect, finding);
}

bool Plans::is_by_product(std::size_t finding) const {
  const Inquiry& inquiry = inquiries_.at(finding);
  // A queue of requests matters through those requests.
  const GroupSpec* subject = reruns_.system().find(inquiry.finding.subject);
  if (inquiry.finding.evidence == "queue_growth" && subject != nullptr && subject->kind->server && finding > 0)
    return true;
  return inquiry.follows && rank_of(inquiry.finding) > rank_of(inquiries_.at(*inquiry.follows).finding);
}

bool Plans::helps(const Plan& plan) const {
  if (!is_better(plan.decision) || plan.is_refuted()) return false;
  for (std::size_t i = 0; i < inquiries_.size(); ++i)
    if (share_left(plan, i) <= kReduced && !is_by_product(i)) return true;
  return false;
}

// At an equal outcome, a pattern comes before capacity, and fewer changes come before more.
const Plan* Plans::best_of(std::vector<const Plan*> plans) const {
  const auto grade = [](const Plan* plan) { return grade_of(*plan); };
  const auto best_grade = grade(std::ranges::min(plans, {}, grade));
  std::erase_if(plans, [&](const Plan* plan) { return grade(plan) != best_grade; });
  std::vector<Steps> steps;
  steps.reserve(plans.size());
  for (const Plan* plan : plans) {
    Steps& mean =
        steps.emplace_back(family_steps(steps_of(original_, original_, plan->effect), plan->meetings, plan->cost));
    // More machines cost money every day, and a guarantee is missed only later. So each must buy a unit of the harm.
    const bool trades = std::ranges::any_of(plan->changes, [](const Candidate& one) { return !one.gives_up.empty(); });
    if (plan->has_capacity() || trades) mean.at(static_cast<std::size_t>(plan->cost)) += 1;
  }
  return plans[std::ranges::min(equally_best(steps), {}, [&](std::size_t position) {
    const Plan& plan = *plans[position];
    const RunOutcome& outcome = plan.effect.outcome;
    return std::tuple(plan.has_capacity(), plan.changes.size(), plan.has_guess(), outcome[Cost::failed],
                      outcome.capacity);
  })];
}

bool Plans::has_needless_change(const Plan& plan) const {
  return std::ranges::any_of(all_, [&](const Plan& part) {
    if (helps_only_by(plan, part) && helps(part)) return true;
    // Among many guesses, one often suits this very fault by chance. So it must clearly beat each change with a reason.
    if (plan.has_guess() && !part.has_guess() && !part.is_fragile() && part.changes.size() <= kChangesMax &&
        helps(part) && share_left(part, 0) <= share_left(plan, 0) + kNearlyGone)
      return true;
    const auto is_in_plan = [&](const Candidate& change) {
      return std::ranges::count(plan.changes, change.overrides, &Candidate::overrides) > 0;
    };
    return part.changes.size() < plan.changes.size() && std::ranges::all_of(part.changes, is_in_plan) && helps(part) &&
           (!part.is_fragile() || plan.is_fragile()) &&
           (!is_better(decision_between(part.effect, plan.effect)) ||
            degrades_more_than_it_saves(part.effect, plan.effect) || best_of({&part, &plan}) == &part);
  });
}

std::vector<const Plan*> Plans::ranked() const {
  std::vector<const Plan*> helpful;
  for (const Plan& plan : all_)
    // A guess that does not hold has fitted this fault by chance.
    if (helps(plan) && !plan.weakens_safeguard() && !(plan.has_guess() && plan.is_fragile()) &&
        plan.changes.size() <= kChangesMax && !has_needless_change(plan))
      helpful.push_back(&plan);
  std::vector<const Plan*> in_order;
  while (!helpful.empty()) std::erase(helpful, in_order.emplace_back(best_of(helpful)));
  return in_order;
}

std::vector<const Plan*> Plans::chosen(bool only_confirmed) const {
  std::vector<const Plan*> best = ranked();
  std::erase_if(best, [&](const Plan* plan) { return only_confirmed && !plan->confirmation; });
  std::set<const Plan*> taken;
  // Takes each plan that has something over all those that are taken.
  const auto take = [&](const auto& has_something_over) {
    for (const Plan* plan : best)
      if (taken.size() < kRemediesShown &&
          std::ranges::all_of(taken, [&](const Plan* other) { return has_something_over(*plan, *other); }))
        taken.insert(plan);
  };
  for (std::size_t i = 0; i < inquiries_.size(); ++i)
    take([&](const Plan& plan, const Plan& other) {
      return !inquiries_[i].is_secondary && share_left(plan, i) <= std::min(1.0, share_left(other, i)) - (1 - kReduced);
    });
  // The user wants to know how the cure of the diagnosed mechanism compares, and the scenario's own variant.
  for (const auto is_expected : {&Plan::is_diagnosed, &Plan::is_variant})
    take([&](const Plan& plan, const Plan& other) {
      return (plan.*is_expected)() && plan.holding() != Holding::worsens && !(other.*is_expected)() &&
             plan.fingerprint != other.fingerprint;
    });
  take([](const Plan& plan, const Plan& other) { return sorts_shared(plan, other) == 0; });
  take([](const Plan& plan, const Plan& other) { return sorts_shared(plan, other) < other.changes.size(); });
  std::erase_if(best, [&](const Plan* plan) { return !taken.contains(plan); });
  return best;
}

// Stale answers are a price and no objection, because a cache or a read model cannot work without them.
std::string Plans::harm_without_faults(const Overrides& overrides) {
  // A move that copies a group copies its faults too.
  const Rerun healthy{without_faults(reruns_.scenario())},
      changed{followed_by(overrides, without_faults(reruns_.load({overrides}).value()))};
  reruns_.run({healthy, changed});
  if (reruns_.result(healthy) == nullptr || reruns_.result(changed) == nullptr)
    return "no run without faults was completed";
  const Effect before = effect_in(reruns_.outcome(healthy), *reruns_.result(healthy)),
               after = effect_in(reruns_.outcome(changed), *reruns_.result(changed));
  const double fallbacks = fallback_share(*reruns_.result(changed));
  if (fallbacks > fallback_share(*reruns_.result(healthy)) + before.outcome.level(Cost::failed) + kNoticeableShare)
    return "without any fault, " + short_figure(MetricUnit::percent, fallbacks) + " of answers were degraded";
  const Decision found = decision_between(before, after);
  if (!found || found->trend != Trend::worse || found->cost == Cost::degraded) return {};
  return "without any fault, " + cost_text(after.outcome, found->cost);
}

Plan& Plans::edit(const Plan& plan) {
  return *std::ranges::find(all_, &plan, [](const Plan& one) { return &one; });
}

void Plans::probe(const Plan& plan) {
  ORRERY_CHECK(plan.meetings.empty() && !plan.confirmation, "a plan is probed once");
  edit(plan).meetings = family_.meet_first(overrides_of(plan.changes), plan.lead);
  if (plan.meetings.empty()) edit(plan).confirmation = {.objection = "its trial was not completed"};
}

void Plans::confirm(const Plan& plan) {
  ORRERY_CHECK(!plan.confirmation, "a plan is confirmed once");
  if (plan.meetings.empty()) probe(plan);
  if (plan.confirmation) return;
  const Overrides design = overrides_of(plan.changes);
  Confirmation found{.objection = harm_without_faults(design)};
  if (found.objection.empty()) {
    family_.meet_rest(design, plan.lead, edit(plan).meetings);
    found = at_further_seeds(plan);
  }
  // A relative that was left out for lack of runs might have changed the statement.
  if (reruns_.runs_left() == 0) found = {.objection = "the search ended before it was confirmed"};
  edit(plan).confirmation = std::move(found);
}

}  // namespace orrery::explain
