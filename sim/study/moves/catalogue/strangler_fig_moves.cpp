// The move that makes a migration begin with few users, and roll back at the first bad check.
#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "patterns/strangler_fig/route.h"
#include "study/moves/rewiring.h"
#include "study/moves/site.h"

namespace orrery::moves {

namespace {

using RolloutPlan = std::vector<strangler::Step>;

// It only adds steps before the first one that serves users, so the migration still ends where it did.
RolloutPlan with_early_steps(RolloutPlan plan, std::string_view steps) {
  const auto served = std::ranges::find_if(plan, [](const strangler::Step& step) { return step.share > 0; });
  const strangler::Share first = served != plan.end() ? served->share : 0;
  for (const strangler::Step& step : strangler::read_plan(steps).value_or(RolloutPlan()))
    if (2 * step.share < first && std::ranges::count(plan, step) == 0) plan.push_back(step);
  std::ranges::sort(plan);
  return plan;
}

void tighten_guards(Rewiring& edit, const Site& site) {
  const GroupSpec& migration = site.group;
  const ParameterValues& values = migration.values;
  const GroupSpec& legacy = *system_of(values).linked(values, "facades")->links.front().to;
  if (values.number("guards.errors") > 0.05) edit.set(migration, "guards.errors", "1%");
  if (!values.has("guards.latency")) edit.set(migration, "guards.latency", duration_text(timeout_for(site, legacy)));
  if (values.integer("guards.bad") > 1) edit.set(migration, "guards.bad", "1");
  if (values.duration("interval") > Duration::seconds(1)) edit.set(migration, "interval", "1s");
}

std::vector<Change> add_canary(const Site& site) {
  if (site.group.kind->name != "migration") return {};
  const RolloutPlan before = strangler::read_plan(site.group.values.word("plan")).value_or(RolloutPlan());
  std::vector<RolloutPlan> plans{with_early_steps(before, "5%, 25%"), with_early_steps(before, "shadow, 5%, 25%")};
  if (plans.front() == plans.back()) plans.pop_back();
  std::vector<Change> changes;
  for (const RolloutPlan& plan : plans) {
    std::string text;
    for (const strangler::Step& step : plan) text += fmt::format("{}{}", text.empty() ? "" : ", ", to_text(step));
    Rewiring edit(site.root);
    if (plan != before) edit.set(site.group, "plan", text);
    tighten_guards(edit, site);
    Change change = edit.change(fmt::format("guards on errors and latency at {}{}", site.group.name,
                                            plan != before ? fmt::format(", with the steps {}", text) : ""));
    if (!change.overrides.empty()) changes.push_back(std::move(change));
  }
  return changes;
}

}  // namespace

std::vector<Move> canary_moves() {
  return {{.id = "canary",
           .name = "Canary with a guard",
           .purpose = "Try a few users first",
           .place = Move::Place::group,
           .signs = {Sign::moving},
           .needs = "a migration with a large first step or weak guards",
           .drawback = "the migration takes longer, and stops after a rollback",
           .lesson = "lessons/strangler-fig",
           .changes = add_canary}};
}

}  // namespace orrery::moves
