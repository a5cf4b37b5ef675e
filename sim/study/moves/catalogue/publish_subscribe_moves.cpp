// The moves that put a topic into a call, and that set failing messages aside.
#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "parts/data/machines.h"
#include "parts/events/failure_policy.h"
#include "parts/kit/store_operations.h"
#include "scenario/document/yaml_nodes.h"
#include "study/moves/rewiring.h"
#include "study/moves/site.h"

namespace orrery::moves {

namespace {

// One call in the work for a request.
struct CallInTurn {
  const Link* link;
  bool is_read;
  bool is_optional;  // the request succeeds even if it fails
  bool is_decisive;  // its result is the response, or decides on further steps
};

bool leaves_trace(const CallInTurn& call) {
  return !call.is_read && std::ranges::any_of(call.link->to->reach, [](const Reach& reach) {
    const ParameterValues& values = reach.group->values;
    return (executes_operations(*reach.group) && reach.writes_max > 0) || is_on(values, "effects");
  });
}

// The calls of each handler, in order.
std::vector<std::vector<CallInTurn>> calls_in_turn(const GroupSpec& service) {
  std::vector<std::vector<CallInTurn>> all;
  for (const steps::Handler& handler : service.handlers) {
    std::vector<CallInTurn>& calls = all.emplace_back();
    steps::for_each_call(handler, [&](const steps::Step& step, std::int64_t, bool) {
      calls.push_back({&service.links[step.call], is_query(step.operation == Name() ? handler.name : step.operation),
                       step.on_failure.ignores || !step.is_awaited,
                       step.holds_data || step.is_of_saga || !step.on_refusal.steps.empty() ||
                           (handler.is_saga && !step.on_failure.ignores)});
    });
  }
  if (!all.empty()) return all;
  all.emplace_back();
  for (const bool is_late : {false, true})
    for (const Link& link : service.links)
      if (link.call != nullptr && is_after_commit(*link.call) == is_late)
        all.back().push_back({&link, is_query(Name(operation_of(*link.call))), link.call->policies.has("fallback"),
                              !executes_operations(service) && &link == first_data_call(service)});
  return all;
}

// The caller can do without the answer if it ignores the failure of a side effect. It can also if the request has
// already taken effect, and no further effect depends on the call.
bool needs_answer(const Link& link) {
  const bool is_committed = executes_operations(*link.from) && is_after_commit(*link.call);
  if (executes_operations(*link.from) && !is_committed && link.from->handlers.empty()) return true;
  const auto is_required_effect = [](const CallInTurn& call) { return !call.is_optional && leaves_trace(call); };
  for (const std::vector<CallInTurn>& calls : calls_in_turn(*link.from))
    for (auto call = calls.begin(); call != calls.end(); ++call) {
      if (call->link != &link) continue;
      const bool follows_effect = is_committed || std::any_of(calls.begin(), call, is_required_effect);
      const bool guards_effect =
          !is_committed && (executes_operations(*link.from) || std::any_of(call + 1, calls.end(), is_required_effect));
      const bool can_wait =
          call->is_optional ? follows_effect || leaves_trace(*call) : follows_effect && !guards_effect;
      // A target that asks others and changes nothing exists for its answer.
      const bool only_gathers = !leaves_trace(*call) && !link.to->links.empty();
      if (call->is_decisive || only_gathers || !can_wait) return true;
    }
  return false;
}

// A subscriber must be able to repeat the caller's request from the message alone, and nobody may refuse it.
bool survives_topic(const Link& call, const OperationNames& operations) {
  const auto is_read = [](std::string_view name) { return is_query(Name(name)); };
  if (operations.empty() || std::ranges::any_of(operations, is_read)) return false;
  return std::ranges::all_of(call.to->reach, [&](const Reach& reach) {
    const GroupSpec& group = *reach.group;
    const bool is_known = operations.size() == 1 && !operations.contains("");
    if (!executes_operations(group)) return !is_broker(*group.kind) && (is_known || group.handlers.empty());
    // The event of an `add` carries the sum, and not the amount.
    return is_known && data_of(group.values) == "key-value" &&
           !(operations.contains("add") && received_by(*call.from).contains("add"));
  });
}

std::vector<Change> add_topic(const Site& site) {
  const Link& call = *site.call;
  const GroupSpec& target = *call.to;
  Rewiring edit(site.root);
  if (site.group.kind->name != "service" || routing_of(site.group) != Routing::each_call || !edit.can_redirect(call) ||
      needs_answer(call))
    return {};
  const OperationNames operations = sent_over(call);
  if (!survives_topic(call, operations)) return {};

  // Nobody waits for the subscriber, and a call that it gives up on too early is executed twice.
  const ParameterValues& before = call.call->policies;
  YamlNode onward = edit.onward({&call});
  const Duration timeout = std::max(before.duration("timeout"), Duration::seconds(5));
  put(onward, "timeout", text_node(is_unlimited(timeout) ? "none" : duration_text(timeout)));
  if (operations.size() == 1 && !operations.contains(""))
    put(onward, "operation", text_node(std::string(*operations.begin())));
  if (!before.boolean("idempotent")) put(onward, "idempotent", text_node("false"));
  // With as many workers as the target, the backlog waits in the topic.
  const std::int64_t workers =
      static_cast<std::int64_t>(target.count()) * (target.values.has("workers") ? target.values.integer("workers") : 8);
  const std::string topic = edit.add(target.name + "-topic", site.group, "{ kind: topic }");
  edit.add(
      target.name + "-consumer", target,
      fmt::format(
          "{{ kind: subscriber, subscribes_to: {}, workers: {}, retry_backoff: 100ms..2s{}, calls: {{ {}: {} }} }}",
          topic, std::min<std::int64_t>(workers, 1000), leads_to_data(target) ? ", ordering: true" : "", target.name,
          edit.only(onward)));
  YamlNode publish = value_node("{ timeout: 1s }");
  for (const std::string_view policy : {"times", "operation", "carries"})
    if (before.text(policy) != before.declared().find(policy)->default_text)
      put(publish, policy, text_node(std::string(before.text(policy))));
  // A message would otherwise wait for all other calls, and be lost if one of them fails.
  if (site.group.handlers.empty() && !is_after_commit(*call.call)) put(publish, "when", text_node("before-commit"));
  edit.replace(call, topic, value_node(edit.only(publish)));
  return {edit.change(fmt::format("a topic and a consumer {}", place_text(site)))};
}

std::vector<Change> add_dead_letters(const Site& site) {
  const GroupSpec& consumer = site.group;
  const ParameterValues& values = consumer.values;
  const bool parks = consumer.kind->name == "event-handler";
  if (!parks && consumer.kind->name != "consumer" && consumer.kind->name != "subscriber") return {};
  Rewiring edit(site.root);
  // An event store counts the attempts itself.
  const bool is_redelivered = parks && has_event_log(*event_source(values)->kind);
  if (!parks && !values.has("dead_letters_to"))
    edit.set(consumer, "dead_letters_to",
             edit.add(consumer.name + "-dead-letters", *event_source(values), "{ kind: topic }"));
  if (!is_redelivered && values.integer("max_attempts") == 0) edit.set(consumer, "max_attempts", "3");
  if (parks && FailurePolicy::of(values).has_poison() && values.word("on_poison") != "dead-letter")
    edit.set(consumer, "on_poison", "dead-letter");
  for (const std::string_view setting : {"on_failure", "restart_after"})
    if (const std::string_view usual = values.declared().find(setting)->default_text; values.text(setting) != usual)
      edit.set(consumer, setting, std::string(usual));
  const Change change =
      edit.change(fmt::format("a dead-letter queue for the messages that keep failing at {}", consumer.name));
  if (change.overrides.empty()) return {};
  return {change};
}

}  // namespace

std::vector<Move> topic_moves() {
  return {{.id = "topic",
           .name = "Topic and consumer",
           .purpose = "Do the work later",
           .signs = {Sign::failing, Sign::overloaded},
           .needs = "a service's call whose answer it does not use, such as a mail after a stored order",
           .drawback = "the work happens later, and the caller gets no result",
           .lesson = "lessons/publish-subscribe",
           .changes = add_topic},
          {.id = "dead-letters",
           .name = "Dead letters",
           .purpose = "Set bad messages aside",
           .place = Move::Place::group,
           .signs = {Sign::behind, Sign::lost_writes, Sign::repeated_work},
           .needs = "a consumer that retries forever, or discards what fails",
           .drawback = "someone must handle the messages that are set aside",
           .lesson = "publish-subscribe/poison-message",
           .changes = add_dead_letters}};
}

}  // namespace orrery::moves
