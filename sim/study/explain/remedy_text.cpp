// Puts plans into words: a remedy's name, its figures and its price.
#include <algorithm>
#include <cmath>

#include <fmt/ranges.h>

#include "parts/kit/captions.h"
#include "patterns/registry.h"
#include "run/checks.h"
#include "run/findings/text.h"
#include "run/goals.h"
#include "study/explain/plans.h"
#include "study/explain/premises.h"

namespace orrery::explain {

namespace {

constexpr std::size_t kFiguresTold = 2;
constexpr double kSlower = 1.5;  // a p99 latency that grows by less can be chance

std::string name_of(const Changes& changes) {
  std::vector<std::string> names;
  for (const Candidate& change : changes)
    if (std::ranges::count(names, change.name) == 0) names.push_back(change.name);
  return fmt::to_string(fmt::join(names, " + "));
}

bool includes_unanswered(Cost cost, const RunOutcome& before, const RunOutcome& after) {
  return cost == Cost::failed && before.unanswered + after.unanswered > 0;
}

std::string cost_change_text(Cost cost, const RunOutcome& before, const RunOutcome& after) {
  return fmt::format("{} → {} {}{}", cost_figure(before, cost), cost_figure(after, cost), cost_tag(cost),
                     includes_unanswered(cost, before, after) ? " or unanswered" : "");
}

std::string longest_wait_text(const Effect& effect) {
  return short_figure(MetricUnit::duration, static_cast<double>(effect.outcome.longest_wait.nanoseconds()));
}

// That of the user's run, unless the gain shows only in a wait that outlasts that run.
double amount_before(const Plan& plan, const Plans& plans, const Inquiry& inquiry, std::size_t position) {
  const double whole = plans.original().findings[position].amount;
  return plan.effect.findings[position].amount > kReduced * inquiry.amount ? whole : inquiry.amount;
}

// The requests and the data of the whole system come first. Other harms are told as their findings measure them.
void add_figures(Remedy& remedy, const Plan& plan, const Plans& plans, const std::vector<Inquiry>& inquiries) {
  std::vector<std::string> figures;
  const auto add = [&](double left, std::string text) {
    if (figures.empty()) remedy.left = std::clamp(left, 0.0, 1.0);
    figures.push_back(std::move(text));
  };
  std::set<Cost> told;
  for (std::size_t i = 0; i < inquiries.size() && figures.size() < kFiguresTold; ++i) {
    const Inquiry& inquiry = inquiries[i];
    const Cost cost = rank_of(inquiry.finding);
    if (plans.share_left(plan, i) > kReduced ||
        (cost > Cost::job_runs && !figures.empty() && (inquiry.is_secondary || *told.begin() <= Cost::job_runs)) ||
        !told.insert(cost).second)
      continue;
    const double before = remedy.before[cost], after = remedy.after[cost], now = plan.effect.findings[i].amount;
    if (cost == Cost::late && after > kNearlyGone * before && weight_of_waits(plans.original(), plan.effect) < 1)
      add(remedy.after.longest_wait.seconds() / remedy.before.longest_wait.seconds(),
          fmt::format("longest wait {} → {}", longest_wait_text(plans.original()), longest_wait_text(plan.effect)));
    else if (after < before && (cost == Cost::damaged || counts_requests(cost)))
      add(after / before, cost_change_text(cost, remedy.before, remedy.after));
    else
      add(plans.share_left(plan, i), change_text(inquiry, amount_before(plan, plans, inquiry, i), now));
  }
  // Every other cost of the user's run follows, unless it has grown and so belongs to the price.
  for (const Cost cost : remedy.before.costs())
    if (!told.contains(cost) && cost < Cost::unavailable && remedy.after[cost] > 0 &&
        trend_of(cost, remedy.before, remedy.after) != Trend::worse)
      figures.push_back(cost_change_text(cost, remedy.before, remedy.after));
  remedy.figures = fmt::to_string(fmt::join(figures, ", "));
}

// What the change makes worse in one pair of runs. A client that is slow throughout has no late requests.
std::vector<std::string> slower_clients(const RunResult& original, const RunResult& changed, const Reruns& reruns) {
  std::vector<std::string> texts;
  for (std::size_t i = reruns.gauge_count(); i < std::min(changed.told.size(), original.told.size()); ++i) {
    const MetricFinding& told = changed.told[i];
    if (told.name == "instances") break;
    const MetricUnit unit = find_metric(told.name)->unit;
    const double now = told.figure.value_or(0), before = original.told[i].figure.value_or(0);
    const bool is_latency = unit == MetricUnit::duration;
    if (before > 0 && (is_latency ? now > kSlower * before : now < (1 - kNearlyGone) * before))
      texts.push_back(fmt::format("the {} of {} is {} instead of {}", is_latency ? "p99 latency" : "throughput",
                                  told.of, short_figure(unit, now), short_figure(unit, before)));
  }
  return texts;
}

// It is rounded to a tenth. Only the instances of autoscaled groups are measured.
double mean_instances(const GroupSpec& group, const RunResult& result) {
  for (const MetricFinding& told : result.told)
    if (told.name == "instances" && told.of == group.name) return std::round(10 * told.figure.value_or(0)) / 10;
  return static_cast<double>(group.count());
}

// `workers` were added at the start. An autoscaled group is priced by the instances that it ran instead.
void add_capacity(std::vector<std::string>& texts, const Rerun& rerun, double workers, const Reruns& reruns) {
  const RunResult& result = *reruns.result(rerun);
  for (const MetricFinding& told : result.told) {
    const GroupSpec* original = told.name == "instances" ? reruns.system().find(told.of) : nullptr;
    if (original == nullptr) continue;
    const double before = mean_instances(*original, *reruns.result()), now = mean_instances(*original, result);
    if (now > before)
      texts.push_back(fmt::format("{} has {} instances on average instead of {}", told.of, now, before));
    const Scenario changed = reruns.load(rerun).value();
    const GroupSpec& group = *system_of(changed.groups.front().values).find(told.of);
    workers -= (static_cast<double>(group.count()) - static_cast<double>(original->count())) *
               static_cast<double>(group.values.has("workers") ? group.values.integer("workers") : 1);
  }
  if (workers > 0 && !is_unlimited(static_cast<std::int64_t>(workers)))
    texts.push_back(fmt::format("{} more worker{}", workers_figure(workers), workers == 1 ? "" : "s"));
}

// The first check that only the changed run leaves undecided, if that is its verdict.
std::string new_doubt(const RunResult& original, const RunResult& changed) {
  if (verdict_of(changed) != Verdict::undecided) return {};
  const std::vector<Check> before = checks_of(original);
  for (const Check& check : checks_of(changed)) {
    const auto is_known = [&](const Check& one) { return one.name == check.name && one.verdict == check.verdict; };
    if (check.verdict != Verdict::undecided || std::ranges::any_of(before, is_known)) continue;
    return check.subject == Check::Subject::fault
               ? fmt::format("{} is no longer tested, so the run's verdict is undecided", check.name)
               : "the run's verdict is undecided";
  }
  return {};
}

// Everything that the plan's run has measured to be worse, the most severe first.
std::vector<std::string> measured_price(const Plan& plan, const Plans& plans, const Reruns& reruns) {
  const RunResult &original = *reruns.result(), &changed = *reruns.result({overrides_of(plan.changes)});
  const RunOutcome &before = plans.original().outcome, &after = plan.effect.outcome;
  std::vector<std::string> texts;
  for (const Cost cost : kCosts) {
    // A cost that is new is worth telling, however small it is.
    const std::string was = cost_figure(before, cost);
    const bool is_new = before[cost] == 0 && after[cost] > 0;
    if (!is_new && (trend_of(cost, before, after) != Trend::worse || was == cost_figure(after, cost))) continue;
    texts.push_back(cost_text(after, cost));
    if (includes_unanswered(cost, before, after)) texts.back() += " or stayed unanswered";
    if (before[cost] > 0) texts.back() += fmt::format(" instead of {}", was);
    if (cost == Cost::late && after.longest_wait > Duration())
      texts.back() += ", and took up to " + longest_wait_text(plan.effect);
  }
  add_capacity(texts, {overrides_of(plan.changes)}, after.capacity - before.capacity, reruns);
  for (const RunFinding& found : changed.findings) {
    const Expectation* missed = expectation_of(found, reruns.scenario());
    const bool is_beyond_outcome = missed != nullptr
                                       ? is_goal(*missed) && missed->variant.empty()
                                       : is_notable(found) && found.is_minor && found.evidence != "data_set_aside";
    if (is_beyond_outcome && found.part <= 1 && whole_harm(found, original.findings).amount == 0)
      texts.push_back(harm_text(whole_harm(found, changed.findings)));
  }
  if (const std::string& set_aside = plan.meetings.front().set_aside; !set_aside.empty()) texts.push_back(set_aside);
  if (after[Cost::late] <= before[Cost::late])
    if (const auto slower = slower_clients(original, changed, reruns); !slower.empty()) texts.push_back(slower.front());
  for (const std::string& caveat : changed.unmodelled)
    if (std::ranges::count(original.unmodelled, caveat) == 0) texts.push_back(caveat);
  if (std::string doubt = new_doubt(original, changed); !doubt.empty()) texts.push_back(std::move(doubt));
  return texts;
}

// What only a relative of the fault makes worse. The statement already tells of a remedy that worsens one.
std::vector<std::string> price_in_relatives(const Plan& plan, const Plans& plans) {
  const Standing standing = standing_of(plan.meetings, plan.cost);
  std::set<Cost> told, told_of_relative;
  for (const auto& [cost, trend] : compare(plans.original().outcome, plan.effect.outcome))
    if (trend == Trend::worse) told.insert(cost);
  bool is_set_aside = !plan.meetings.front().set_aside.empty();
  std::vector<std::string> texts;
  for (const Meeting& one : plan.meetings) {
    if (!one.set_aside.empty() && !std::exchange(is_set_aside, true)) texts.push_back(one.text + ", " + one.set_aside);
    const bool is_witness = standing.holding == Holding::worsens && &one == &plan.meetings[standing.witness];
    if (is_witness || one.kind == Meeting::Kind::aimed) continue;
    // A cost that replaces a more severe one is the remedy's way of working, and needs no second mention.
    const bool is_news = one.kind > Meeting::Kind::chance && !is_better(one.decision);
    for (const auto& [cost, trend] : compare(one.before.outcome, one.after.outcome))
      if (trend == Trend::worse && burden(cost, one.after.outcome) > burden(cost, one.before.outcome) &&
          (told.insert(cost).second || is_news) && told_of_relative.insert(cost).second) {
        texts.push_back(fmt::format("{}, {}", one.text, cost_text(one.after.outcome, cost)));
        if (one.before.outcome[cost] > 0) texts.back() += " instead of " + cost_figure(one.before.outcome, cost);
        break;
      }
  }
  return texts;
}

// The first goal that the run misses with and without the remedy. A goal that only the remedy misses is
// measured_price's.
std::string goal_still_missed(const RunResult& original, const RunResult& changed, const Scenario& scenario) {
  for (const RunFinding& found : changed.findings)
    if (const Expectation* missed = expectation_of(found, scenario); missed != nullptr && is_goal(*missed) &&
                                                                     missed->variant.empty() &&
                                                                     whole_harm(found, original.findings).amount != 0)
      return "even so, " + harm_text(whole_harm(found, changed.findings));
  return {};
}

// An invariant that the design promised, and that no other has replaced.
std::vector<std::string> guarantees_given_up(const RunResult& original, const RunResult& changed) {
  const auto promised_only_by = [](const RunResult& one, const RunResult& other) {
    std::vector<std::string> texts;
    for (const InvariantFinding& invariant : one.invariants) {
      const auto same = std::ranges::find(other.invariants, invariant.name, &InvariantFinding::name);
      if (invariant.unpromised.empty() && invariant.exercised > 0 &&
          (same == other.invariants.end() || !same->unpromised.empty()))
        texts.push_back(fmt::format("it gives up the guarantee {}, which is no longer checked", invariant.name));
    }
    return texts;
  };
  return promised_only_by(changed, original).empty() ? promised_only_by(original, changed) : std::vector<std::string>();
}

void add_holding(Remedy& remedy, const Plan& plan) {
  remedy.holding = plan.holding();
  remedy.holds = holding_text(plan.meetings, plan.cost);
  for (const Meeting& one : plan.meetings)
    remedy.relatives.push_back(
        {one.text, one.seed, one.untreated, one.treated, one.before.outcome, one.after.outcome, one.recovers});
}

Remedy remedy_of(const Plan& plan, const Plans& plans, const std::vector<Inquiry>& inquiries, const Reruns& reruns) {
  // A setting's name keeps its case.
  const std::string detail = detail_of(plan.changes);
  Remedy remedy{name_of(plan.changes), plan.changes.front().move != nullptr ? capitalised(detail) : detail};
  const Confirmation confirmation = plan.confirmation.value_or(Confirmation());
  remedy.seeds_helped = confirmation.helped;
  remedy.seeds = confirmation.seeds;
  remedy.overrides = overrides_of(plan.changes);
  remedy.option = option_of(remedy.overrides);
  remedy.before = plan.shown_by.overrides == remedy.overrides ? reruns.outcome({}) : plans.original().outcome;
  remedy.after = plan.effect.outcome;
  add_figures(remedy, plan, plans, inquiries);
  add_holding(remedy, plan);
  std::vector<std::string> price = measured_price(plan, plans, reruns);
  std::ranges::move(guarantees_given_up(*reruns.result(), *reruns.result({remedy.overrides})),
                    std::back_inserter(price));
  for (const Candidate& change : plan.changes) {
    remedy.moves.emplace_back(change.move != nullptr ? change.move->id : "setting");
    if (!change.gives_up.empty()) price.push_back(change.gives_up);
    if (price.empty() && !change.drawback.empty()) price.emplace_back(change.drawback);
    if (change.move == nullptr) continue;
    if (remedy.lesson.empty()) remedy.lesson = change.move->lesson;
    if (price.size() < kFiguresTold && std::ranges::count(price, change.move->drawback) == 0)
      price.emplace_back(change.move->drawback);
  }
  std::ranges::move(price_in_relatives(plan, plans), std::back_inserter(price));
  const Scenario changed = reruns.load({remedy.overrides}).value();
  for (std::string& premise : premises_of(reruns.system(), system_of(changed.groups.front().values)))
    price.push_back(std::move(premise));
  if (std::string goal = goal_still_missed(*reruns.result(), *reruns.result({remedy.overrides}), reruns.scenario());
      !goal.empty())
    price.push_back(std::move(goal));
  remedy.price = price.empty() ? "none showed in this run" : fmt::to_string(fmt::join(price, "; "));
  return remedy;
}

std::string rejection_text(const Plan& plan) {
  std::string why = "it changes little";
  if (plan.decision && !is_better(plan.decision)) why = cost_text(plan.effect.outcome, plan.decision->cost);
  if (plan.loss)
    why = fmt::format("its run was stopped at {}, when {} requests had already failed",
                      short_figure(MetricUnit::duration, static_cast<double>(plan.loss->stopped.nanoseconds())),
                      short_figure(MetricUnit::count, plan.loss->failures));
  if (plan.confirmation) why = plan.confirmation->objection;
  return fmt::format("{}: {}", detail_of(plan.changes), why);
}

// The single changes that help in the user's run but are not shown, one of each name. The user may well try what works
// best in this run, and must learn if it does not hold.
std::vector<std::string> runners_up(const Plans& plans) {
  std::set<std::string> names;
  const std::vector<const Plan*> chosen = plans.chosen(true);
  for (const Plan* plan : chosen) names.insert(name_of(plan->changes));
  const auto left_by = [&](const Plan* plan) { return std::max(0.0, plans.share_left(*plan, plan->lead)); };
  std::vector<const Plan*> others = plans.ranked();
  std::ranges::stable_sort(others, {}, left_by);
  std::vector<std::string> texts, helpful;
  for (const Plan* plan : others) {
    const std::string name = name_of(plan->changes);
    if (chosen.empty() || plan->lead != chosen.front()->lead || plan->changes.size() > 1 || !names.insert(name).second)
      continue;
    if (plan->is_fragile())
      texts.push_back(fmt::format("{}: {}", name, holding_text(plan->meetings, plan->cost)));
    else
      helpful.push_back(fmt::format("{} ({} left)", name, short_figure(MetricUnit::percent, left_by(plan))));
  }
  if (!helpful.empty()) texts.push_back(fmt::format("Also helped in this run: {}.", fmt::join(helpful, ", ")));
  return texts;
}

}  // namespace

void report_plans(const Plans& plans, const std::vector<Inquiry>& inquiries, const Reruns& reruns, Report& report) {
  report.findings.assign(inquiries.begin(), inquiries.end());
  report.remedies.clear();
  for (const Plan* plan : plans.chosen(true)) {
    const Remedy& remedy = report.remedies.emplace_back(remedy_of(*plan, plans, inquiries, reruns));
    for (std::size_t i = 0; i < inquiries.size(); ++i) {
      if (plans.share_left(*plan, i) > kReduced) continue;
      Inquiry inquiry = inquiries[i];
      inquiry.amount = amount_before(*plan, plans, inquiry, i);
      const bool is_later = inquiry.amount != inquiries[i].amount;
      Line line = rerun_line(Line::Type::helps, detail_of(plan->changes), inquiry,
                             is_later ? plan->shown_by.overrides : remedy.overrides, reruns);
      line.adds = measured_price(*plan, plans, reruns);
      report.findings[i].lines.push_back(std::move(line));
    }
  }
  report.runners_up = runners_up(plans);
  report.rejected.clear();
  for (const Plan& plan : plans.all())
    if (plan.is_refuted() || (plan.changes.size() == 1 && !plans.helps(plan)))
      report.rejected.push_back(rejection_text(plan));
}

}  // namespace orrery::explain
