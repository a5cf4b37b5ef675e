// The moves that make writes take effect once, or not at all.
#include <algorithm>

#include <fmt/format.h>

#include "base/text/quoted.h"
#include "parts/kit/store_operations.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/language/settings.h"
#include "study/moves/draft.h"

namespace orrery::moves {

namespace {

// Each instance remembers its own keys, so a repeat must return to the instance that had the first attempt.
void keep_repeats_together(Draft& draft, const GroupSpec& group) {
  for (const Link* call : calls_to(group)) {
    if (!takes_policies(*call)) continue;
    const ParameterValues& policies = call->call->policies;
    const std::string_view balance = policies.form("balance").name;
    if (policies.has("retry")) draft.set(*call, "retry.previous_hosts", "same");
    if (!call->from->kind->has_operations && balance != "own" && balance != "maglev" && balance != "ring-hash")
      draft.set(*call, "balance", "ring-hash");
  }
  draft.mention("repeats sent to the same instance");
}

std::vector<Change> idempotency_changes(const Site& site) {
  const GroupSpec& group = site.group;
  const bool has_effects = is_on(group.values, "effects");
  Draft draft(site);
  const bool has_durable_keys = is_on(group.values, "durable_idempotency");
  if (is_off(group.values, "idempotent") && !has_durable_keys && (has_effects || !group.kind->server))
    draft.set(group, "idempotent", "true");
  if (is_off(group.values, "deduplicate") && setting_has_effect(group, "deduplicate"))
    draft.set(group, "deduplicate", "true");
  if (has_effects || executes_operations(group))
    for (const Link* call : calls_towards(group)) {
      draft.set(*call, "idempotent", "true");
      draft.set(*call, "idempotent_reads", "false");
    }
  if (has_effects && !has_durable_keys && group.count() > 1) keep_repeats_together(draft, group);
  return draft.offer("idempotency keys");
}

// The operation that compensates a request to the target; empty if it needs none, or if none is known.
std::string_view inverse_of(Name operation, const GroupSpec& target) {
  constexpr std::pair<std::string_view, std::string_view> kInverses[] = {
      {"put", "delete"}, {"withdraw", "deposit"}, {"deposit", "withdraw"}, {"place", "cancel"}};
  const auto is_plain = [](const Reach& reach) {
    return reach.group->handlers.empty() || executes_operations(*reach.group);
  };
  if (!std::ranges::all_of(target.reach, is_plain)) return {};
  for (const auto& [write, inverse] : kInverses)
    if (write == operation.text() && supports(target, Name(inverse))) return inverse;
  const auto keeps_data = [](const Reach& reach) {
    return executes_operations(*reach.group) || is_broker(*reach.group->kind);
  };
  return is_on(target.values, "effects") && std::ranges::none_of(target.reach, keeps_data) ? "cancel" : "";
}

// An undo can overtake a step that timed out, or follow one that was never applied.
void remember_undo(Draft& draft, const GroupSpec& target) {
  for (const Reach& reach : target.reach)
    if (const GroupSpec& group = *reach.group;
        is_off(group.values, "remembers_undo") && (executes_operations(group) || is_on(group.values, "effects")))
      draft.set(group, "remembers_undo", "true");
}

// The steps of one handler, which are walked beside their text because an override names a step by its position there.
struct SagaWriter {
  Draft& draft;
  const GroupSpec& group;
  const steps::Handler& handler;

  void add_to_list(const steps::Step& list, const YamlNode& written, const std::string& path) const {
    const char* key = list.type == steps::Step::Type::parallel ? "parallel"
                      : list.type == steps::Step::Type::one_of ? "one_of"
                                                               : "steps";
    auto step = list.steps.begin();
    std::size_t position = 0;
    for (const YamlNode* item : items_at(written, key)) {
      ++position;
      if (!item->is_none() && step != list.steps.end())
        add_to_step(*step++, *item, fmt::format("{}.{}.{}", path, key, position));
    }
  }

  void add_to_step(const steps::Step& step, const YamlNode& written, const std::string& path) const {
    if (step.on_failure.ignores || !step.is_awaited) return;
    if (step.type != steps::Step::Type::call) return add_to_list(step, written, path);
    const GroupSpec& target = *group.links[step.call].to;
    if (step.undo.empty()) {
      const Name implied = group.kind->server ? handler.name : client_history::kPut;
      const std::string inverse(inverse_of(step.operation != Name() ? step.operation : implied, target));
      if (inverse.empty()) return;
      if (written.is_text())
        draft.set(group, path, fmt::format("{{ call: {}, undo: {} }}", target.name, inverse));
      else
        draft.set(group, path + ".undo", inverse);
    }
    remember_undo(draft, target);
  }
};

std::vector<Change> undo_changes(const Site& site) {
  const GroupSpec& group = site.group;
  if (executes_operations(group)) return {};
  Draft draft(site);
  if (is_off(group.values, "compensates")) draft.set(group, "compensates", "true");
  for (const steps::Handler& handler : group.handlers) {
    int calls = 0;  // from the first write on
    steps::for_each_call(handler, [&](const steps::Step& step, std::int64_t, bool) {
      if (!step.on_failure.ignores && step.is_awaited &&
          (calls > 0 || (!is_query(step.operation) && may_write(group.links[step.call]))))
        ++calls;
    });
    if (calls < 2) continue;
    const std::string name(handler.name.text()), path = "handles." + path_key_text(name);
    const YamlNode& written = *node_at_keys(site.root, {"system", group.name, "handles", name});
    steps::Step all = handler.before_queue;
    all.steps.insert(all.steps.end(), handler.before_commit.steps.begin(), handler.before_commit.steps.end());
    SagaWriter{draft, group, handler}.add_to_list(all, written, path);
    if (!handler.undoes_failure || !handler.undoes_refusal || !handler.undoes_timeout)
      draft.set(group, path + ".undo_on", "none");
  }
  return draft.offer("undoing the steps of a failed request");
}

}  // namespace

std::vector<Move> data_moves() {
  using enum Sign;
  return {{.id = "idempotency-keys",
           .name = "Idempotency keys",
           .purpose = "Recognise a repeat",
           .place = Move::Place::group,
           .signs = {repeated_work},
           .needs = "a store, a side effect or a consumer that does not recognise repeats",
           .drawback = "the receiver must store the keys",
           .lesson = "event-sourcing/lost-answer",
           .changes = idempotency_changes},
          {.id = "undo",
           .name = "Saga with undo",
           .purpose = "Undo half-done work",
           .place = Move::Place::group,
           .signs = {lost_writes},
           .needs = "steps under `handles` that can fail after a write that nothing undoes",
           .drawback = "others can see a step before it is undone",
           .lesson = "composed/order-saga",
           .changes = undo_changes}};
}

}  // namespace orrery::moves
