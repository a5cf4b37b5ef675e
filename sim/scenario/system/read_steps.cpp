#include "scenario/system/read_steps.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "base/core/labels.h"
#include "base/core/value_text.h"
#include "parts/clients/keys.h"
#include "parts/kit/node_kind.h"
#include "parts/kit/system_graph.h"
#include "scenario/checks/check_carried.h"

namespace orrery {

namespace {

using steps::Step;

class StepsReader {
 public:
  StepsReader(LoadContext& load, const Group& group) : load_(load), group_(group) {}

  steps::Handler read_handler(const YamlEntry& entry) {
    const std::string what = fmt::format("the handler of {}", in_quotes(entry.key));
    const Fields fields(load_, entry.value, language::handler, what, entry.key_place);
    steps::Handler handler{.name = read_operation(entry.key, entry.key_place)};
    if (!fields.is_map()) return handler;
    handler.service_time = fields.value<Distribution>("service_time");
    handler.error_rate = fields.value<double>("error_rate");
    has_undo_ = has_late_call_ = false;
    handler.before_commit.steps = read_list(fields, "steps");
    if (has_undo_ && has_late_call_ && !is_without_data(*group_.kind, group_.values))
      load_.reporter.error(entry.key_place,
                           fmt::format("{} has an 'undo', but the service's own write cannot be undone if a call after "
                                       "it fails; give each call `when: before-commit`, or publish with a relay",
                                       what));
    if (calls_made(handler) > kCallsMax)
      load_.reporter.error(entry.key_place,
                           fmt::format("{} can make more than {} calls for one request", what, kCallsMax));
    if (!fields.has("undo_on")) return handler;
    load_.conditional.push_back({fields.place_of("undo_on"),
                                 has_undo_ ? "" : "'undo_on' has no effect: no step has 'undo'",
                                 {fmt::format("system.{}.handles.*.steps", group_.name)}});
    handler.undoes_refusal = handler.undoes_failure = handler.undoes_timeout = false;
    for (const auto& [word, place] : fields.words("undo_on")) {
      bool* flag = word == "refusal"   ? &handler.undoes_refusal
                   : word == "failure" ? &handler.undoes_failure
                   : word == "timeout" ? &handler.undoes_timeout
                                       : nullptr;
      if (flag != nullptr)
        *flag = true;
      else
        load_.reporter.error(place,
                             fmt::format("undo_on: expected refusal, failure or timeout, found {}", in_quotes(word)));
    }
    return handler;
  }

  bool is_used(const std::string& target) const { return used_.contains(target); }

  // A call's `times` and `operation` are only the defaults of its steps.
  void check_defaults_of(const YamlEntry& call) const {
    for (const std::string_view key : {"times", "operation"}) {
      const YamlEntry* given = call.value.find(key);
      if (given == nullptr || given->value.is_none() || !is_used(call.key)) continue;
      load_.conditional.push_back(
          {given->key_place,
           inherited_.contains({call.key, key})
               ? ""
               : fmt::format("'{}' has no effect: every step that calls '{}' sets its own", key, call.key),
           {fmt::format("system.{}.handles.*.steps", group_.name)}});
    }
  }

 private:
  static constexpr std::int64_t kTimesMax = 1000, kCallsMax = 100'000;

  static std::int64_t calls_made(const steps::Handler& handler) {
    std::int64_t total = 0;
    steps::for_each_call(handler, [&](const Step&, std::int64_t times, bool) { total += times; });
    return total;
  }

  Name read_operation(const std::string& text, Place place) {
    if (const auto name = read_label(text); !name)
      load_.reporter.error(place, fmt::format("operation: {}", name.error().text));
    return Name(kept_text(text));
  }

  std::vector<Step> read_list(const Fields& fields, std::string_view key) {
    std::vector<Step> list;
    for (const YamlNode* item : fields.items(key))
      if (!item->is_none())
        list.push_back(item->is_text() ? read_call(item->text, item->place, nullptr)
                                       : read_step(*item, key == "one_of"));
    return list;
  }

  // The call's `times` is the default of its steps. `own` has the step's keys, if it is a map.
  Step read_call(const std::string& target, Place place, const Fields* own) {
    const auto calls = group_.values.calls();
    const auto call = std::ranges::find(calls, target, &Call::target);
    Step step{.type = Step::Type::call};
    if (call == calls.end()) {
      std::vector<std::string_view> names;
      for (const Call& known : calls) names.push_back(known.target);
      load_.reporter.error(place,
                           fmt::format("{0} is not under the 'calls' of '{1}'; add {2}: {{ timeout: ... }} there",
                                       in_quotes(target), group_.name, target),
                           did_you_mean(target, names));
      return step;
    }
    used_.insert(target);
    has_late_call_ = has_late_call_ || is_after_commit(*call);
    for (const std::string_view key : {"times", "operation"})
      if (own == nullptr || !own->has(key)) inherited_.emplace(target, key);
    step.call = static_cast<std::size_t>(call - calls.begin());
    step.times_min = step.times_max = call->policies.integer("times");
    return step;
  }

  Step read_step(const YamlNode& node, bool is_alternative) {
    const Fields fields(load_, node, language::step, "this step", node.place);
    if (!fields.is_map() || fields.has_unknown_keys()) return {};
    std::vector<std::string_view> types{"call", "parallel", "steps", "one_of", "work", "error_rate"};
    if (!fields.has("call")) types.emplace_back("delay");
    if (!fields.exactly_one_of(types)) return {};
    const bool is_awaited = fields.value<bool>("wait").value_or(true);
    const bool was_in_background = std::exchange(is_in_background_, is_in_background_ || !is_awaited);
    Step step = read_action(fields);
    step.is_awaited = is_awaited;
    step.delay = fields.value<Distribution>("delay");
    if (!fields.has("call")) refuse(fields, {"operation", "key", "key_by", "value", "undo"}, "only a call has it");
    read_times(fields, step);
    step.at_once = fields.value<std::int64_t>("at_once").value_or(0);
    if (!fields.has("parallel") && !fields.has("times") && step.times_max == 1)
      refuse(fields, {"at_once"}, "it limits 'times' or 'parallel', and this step has neither");
    step.chance = fields.value<double>("chance").value_or(1);
    step.weight = fields.value<double>("weight").value_or(1);
    if (!is_alternative) refuse(fields, {"weight"}, "only a step directly within 'one_of' has it");
    step.on_failure = read_reaction(fields, "on_failure");
    step.on_refusal = read_reaction(fields, "on_refusal");
    is_in_background_ = was_in_background;
    return step;
  }

  Step read_action(const Fields& fields) {
    if (fields.has("call")) {
      const auto target = fields.value<std::string>("call");
      if (!target) return {};
      Step step = read_call(*target, fields.node("call")->place, &fields);
      read_request(fields, step);
      return step;
    }
    if (fields.has("work")) {
      refuse(fields, {"on_failure", "on_refusal"}, "work cannot fail");
      if (group_.values.has("hold_worker") && !group_.values.boolean("hold_worker") && !is_in_background_)
        refuse(fields, {"work"}, "with hold_worker: false, the worker is released after the service time");
      return {.type = Step::Type::work, .work = fields.value<Distribution>("work")};
    }
    if (fields.has("delay")) {
      refuse(fields, {"on_failure", "on_refusal"}, "a delay cannot fail");
      return {.type = Step::Type::delay};
    }
    if (fields.has("error_rate")) {
      refuse(fields, {"on_refusal"}, "an error is a failure, not a refusal");
      return {.type = Step::Type::error, .error_rate = fields.value<double>("error_rate").value_or(0)};
    }
    if (fields.has("one_of")) return read_alternatives(fields);
    if (fields.has("parallel")) return {.type = Step::Type::parallel, .steps = read_list(fields, "parallel")};
    return {.steps = read_list(fields, "steps")};
  }

  Step read_alternatives(const Fields& fields) {
    Step step{.type = Step::Type::one_of, .steps = read_list(fields, "one_of")};
    if (fields.node("one_of")->is_list() &&
        std::ranges::none_of(step.steps, [](const Step& one) { return one.weight > 0; }))
      load_.reporter.error(fields.place_of("one_of"), "one_of: expected at least one step with a weight above 0");
    return step;
  }

  void refuse(const Fields& fields, std::initializer_list<std::string_view> keys, std::string_view reason) {
    for (const std::string_view key : keys)
      if (fields.has(key)) load_.reporter.error(fields.place_of(key), fmt::format("remove '{}': {}", key, reason));
  }

  void read_request(const Fields& fields, Step& step) {
    if (const auto operation = fields.value<std::string>("operation"))
      step.operation = read_operation(*operation, fields.node("operation")->place);
    step.value = fields.value<std::int64_t>("value");
    if (!fields.has("key")) refuse(fields, {"key_by"}, "the step has no 'key'");
    if (const auto form = fields.value<FormValue>("key")) {
      if (form->name == "increasing")
        refuse(fields, {"key"}, "a step draws its key at random; use uniform with many items");
      step.key = [keys = Keys(*form, 0, 1)](RandomStream& random, std::int64_t) { return keys.next(random, 1); };
      step.key_stream = static_cast<std::int64_t>(hash64(fields.node("key")->text));
      step.is_key_by_key = fields.value<std::string>("key_by") == "key";
    }
    const YamlNode* undo = fields.node("undo");
    if (undo == nullptr) return;
    has_undo_ = true;
    if (is_in_background_)
      return refuse(fields, {"undo"}, "with wait: false, the handler cannot know whether there is anything to undo");
    if (is_compensating_) return refuse(fields, {"undo"}, "a compensation is not undone");
    if (undo->is_text())
      step.undo = {{.type = Step::Type::call,
                    .call = step.call,
                    .operation = read_operation(undo->text, undo->place),
                    .value = step.value}};
    else
      step.undo = read_compensation(fields, "undo");
  }

  std::vector<Step> read_compensation(const Fields& fields, std::string_view key) {
    const bool was_compensating = std::exchange(is_compensating_, true);
    std::vector<Step> list = read_list(fields, key);
    is_compensating_ = was_compensating;
    return list;
  }

  Step::Reaction read_reaction(const Fields& fields, std::string_view key) {
    const YamlNode* node = fields.node(key);
    if (node == nullptr || !node->is_text()) return {false, read_compensation(fields, key)};
    if (node->text != "ignore" && node->text != "continue")
      load_.reporter.error(node->place,
                           fmt::format("{}: expected ignore or a list of steps, found {}", key, in_quotes(node->text)));
    return {true, {}};
  }

  void read_times(const Fields& fields, Step& step) {
    const auto text = fields.value<std::string>("times");
    if (!text) return;
    const std::size_t dots = text->find("..");
    const auto low = read_integer(text->substr(0, dots));
    const auto high = dots == std::string::npos ? low : read_integer(text->substr(dots + 2));
    if (!low || !high || *low < 0 || *low > *high || *high > kTimesMax)
      return load_.reporter.error(
          fields.node("times")->place,
          fmt::format("times: expected a number or a range such as 1..5, from 0 to {}, found {}", kTimesMax,
                      in_quotes(*text)));
    step.times_min = *low;
    step.times_max = *high;
  }

  LoadContext& load_;
  const Group& group_;
  std::set<std::string> used_;
  std::set<std::pair<std::string, std::string_view>>
      inherited_;  // a target, and a key that some step takes from its call
  bool has_undo_ = false, has_late_call_ = false, is_compensating_ = false, is_in_background_ = false;
};

}  // namespace

void read_steps(LoadContext& load, const Fields& fields, Group& group) {
  if (!fields.has("handles")) return;
  const Place place = fields.place_of("handles");
  if (!has_steps(*group.kind))
    return load.reporter.error(place,
                               fmt::format("nodes of kind '{}' have no steps: remove 'handles'", group.kind->name),
                               group.kind->caller && limit_objection({group.name, group.kind, group.values}).empty()
                                   ? "to route by operation, give a call `carries`"
                                   : "");
  const std::size_t errors_before = load.reporter.error_count();
  StepsReader reader(load, group);
  std::vector<steps::Handler> handlers;
  for (const YamlEntry* entry : fields.entries("handles")) handlers.push_back(reader.read_handler(*entry));
  if (handlers.empty() || load.reporter.error_count() != errors_before) return;
  if (group.values.has("calling") && group.values.word("calling") != "chain")
    load.reporter.error(place,
                        "'calling' is short for steps, and cannot be combined with 'handles'; use a 'parallel' step");
  for (const Call& call : group.values.calls()) {
    if (!reader.is_used(call.target))
      load.reporter.warning(place, fmt::format("no step of '{}' calls '{}'", group.name, call.target));
    if (call.has_when && is_without_data(*group.kind, group.values))
      load.reporter.error(
          place,
          fmt::format("the steps give the order of the calls: remove 'when' from the call to '{}'", call.target));
  }
  for (const YamlEntry* call : fields.entries("calls")) reader.check_defaults_of(*call);
  group.values.set_handlers(std::make_shared<const std::vector<steps::Handler>>(std::move(handlers)));
}

}  // namespace orrery
