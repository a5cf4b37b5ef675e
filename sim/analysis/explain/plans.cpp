#include "analysis/explain/plans.h"

#include <algorithm>
#include <cmath>

#include <fmt/ranges.h>

#include "kit/captions.h"

namespace orrery::explain {

namespace {

// A plan must help at this many further seeds. A rare harm is sought at more of them.
constexpr int kSeedsNeeded = 2;
constexpr std::uint64_t kSeedsMax = 8;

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

}  // namespace

Overrides overrides_of(const Changes& changes) {
  Overrides all;
  for (const Candidate& change : changes) all = followed_by(all, change.overrides);
  return all;
}

std::string detail_of(const Changes& changes) {
  std::vector<std::string> details;
  details.reserve(changes.size());
  for (const Candidate& change : changes) details.push_back(change.detail);
  return fmt::to_string(fmt::join(details, "; "));
}

bool Plan::has_capacity() const { return std::ranges::any_of(changes, &Candidate::is_capacity); }

Plans::Plans(const std::vector<Inquiry>& inquiries, Reruns& reruns)
    : inquiries_(inquiries),
      reruns_(reruns),
      reserve_(std::min(reruns.runs_left() / 2, (kRemediesShown + 1) * (kSeedsNeeded + 1))),
      original_(effect_of({}).value_or(Effect())) {}

std::optional<Effect> Plans::effect_of(const Trial& trial) const {
  const RunResult* result = reruns_.result(trial);
  if (result == nullptr) return std::nullopt;
  Effect effect{reruns_.outcome(trial)};
  for (const Inquiry& inquiry : inquiries_)
    effect.findings.push_back({rank_of(inquiry.finding), amount_in(inquiry, result),
                               inquiry.finding.counts_requests() && !inquiry.gauge,
                               inquiry.gauge || inquiry.finding.is_minor || !cost_of(inquiry.finding)});
  for (const RunFinding& finding : result->findings)
    if (finding.kind == Harm::overdue_requests && finding.is_ongoing) effect.stuck += finding.amount;
  effect.has_growing_queue = !result->load.growing.empty();
  return effect;
}

void Plans::run(const std::vector<Changes>& wave) {
  std::vector<Trial> trials;
  trials.reserve(wave.size());
  for (const Changes& changes : wave) trials.push_back({overrides_of(changes)});
  reruns_.run(trials, reserve_);
  for (const Changes& changes : wave)
    if (const auto effect = effect_of({overrides_of(changes)}); effect && find(changes) == nullptr)
      all_.push_back({changes, *effect, decision_between(original_, *effect),
                      reruns_.result({overrides_of(changes)})->fingerprint});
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
const Plan* Plans::best_of(const std::vector<const Plan*>& plans) const {
  std::vector<Effect> effects;
  effects.reserve(plans.size());
  for (const Plan* plan : plans) effects.push_back(plan->effect);
  return plans[std::ranges::min(equally_best(original_, effects), {}, [&](std::size_t position) {
    const Plan& plan = *plans[position];
    const RunOutcome& outcome = plan.effect.outcome;
    return std::tuple(plan.has_capacity(), plan.changes.size(), outcome[Cost::failed], outcome.capacity);
  })];
}

bool Plans::has_needless_change(const Plan& plan) const {
  return std::ranges::any_of(all_, [&](const Plan& part) {
    if (helps_only_by(plan, part) && helps(part)) return true;
    const auto is_in_plan = [&](const Candidate& change) {
      return std::ranges::count(plan.changes, change.overrides, &Candidate::overrides) > 0;
    };
    return part.changes.size() < plan.changes.size() && std::ranges::all_of(part.changes, is_in_plan) && helps(part) &&
           (!is_better(decision_between(part.effect, plan.effect)) ||
            degrades_more_than_it_saves(part.effect, plan.effect) || best_of({&part, &plan}) == &part);
  });
}

std::vector<const Plan*> Plans::ranked() const {
  std::vector<const Plan*> helpful;
  for (const Plan& plan : all_)
    if (helps(plan) && plan.changes.size() <= kChangesMax && !has_needless_change(plan)) helpful.push_back(&plan);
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
  take([](const Plan& plan, const Plan& other) { return sorts_shared(plan, other) == 0; });
  take([](const Plan& plan, const Plan& other) { return sorts_shared(plan, other) < other.changes.size(); });
  std::erase_if(best, [&](const Plan* plan) { return !taken.contains(plan); });
  return best;
}

// Stale answers are a price and no objection, because a cache or a read model cannot work without them.
std::string Plans::harm_without_faults(const Overrides& overrides) {
  // A move that copies a group copies its faults too.
  const Trial healthy{without_faults(reruns_.scenario())},
      changed{followed_by(overrides, without_faults(reruns_.load({overrides}).value()))};
  reruns_.run({healthy, changed});
  const auto before = effect_of(healthy), after = effect_of(changed);
  if (!before || !after) return "no run without faults was completed";
  const double fallbacks = fallback_share(*reruns_.result(changed));
  if (fallbacks > fallback_share(*reruns_.result(healthy)) + before->outcome.level(Cost::failed) + kNoticeableShare)
    return "without any fault, " + short_figure(MetricUnit::percent, fallbacks) + " of answers were degraded";
  const Decision found = decision_between(*before, *after);
  if (!found || found->trend != Trend::worse || found->cost == Cost::degraded) return {};
  return "without any fault, " + cost_text(after->outcome, found->cost);
}

Confirmation Plans::at_further_seeds(const Plan& plan) {
  Confirmation found;
  for (std::uint64_t offset = 1; offset <= kSeedsMax && found.helped < kSeedsNeeded; ++offset) {
    const Trial unchanged{{}, offset}, changed{overrides_of(plan.changes), offset};
    // At the first seeds, the plan must do no harm even where there is none to remove.
    reruns_.run(offset <= kSeedsNeeded ? std::vector{unchanged, changed} : std::vector{unchanged});
    const auto before = effect_of(unchanged);
    bool has_harm = false;
    for (std::size_t i = 0; before && i < inquiries_.size(); ++i)
      has_harm |= share_left(plan, i) <= kReduced && before->findings[i].amount > 0;
    if (has_harm) reruns_.run({changed});
    const auto after = effect_of(changed);
    if (!after && reruns_.runs_left() == 0) return {.objection = "the search ended before it was confirmed"};
    found.seeds += has_harm ? 1 : 0;
    if (!before || !after) continue;
    const Decision there = decision_between(*before, *after);
    if (there && plan.decision && is_worse_up_to(there, plan.decision->cost))
      return {.objection = "at another seed, " + cost_text(after->outcome, there->cost)};
    found.helped += has_harm && is_better(there) ? 1 : 0;
    if (found.seeds - found.helped == kSeedsNeeded) break;
  }
  if (found.seeds > 0 && 2 * found.helped <= found.seeds)
    found.objection = fmt::format("it helped at {} of {} other seeds", found.helped, found.seeds);
  return found;
}

void Plans::confirm(const Plan& plan) {
  ORRERY_CHECK(!plan.confirmation, "a plan is confirmed once");
  Confirmation found = at_further_seeds(plan);
  if (found.objection.empty()) found.objection = harm_without_faults(overrides_of(plan.changes));
  std::ranges::find(all_, &plan, [](const Plan& one) { return &one; })->confirmation = std::move(found);
}

}  // namespace orrery::explain
