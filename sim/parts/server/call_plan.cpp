#include "parts/server/call_plan.h"

#include <algorithm>

#include "parts/kit/carried.h"
#include "parts/kit/node_kind.h"
#include "parts/kit/store_operations.h"

namespace orrery {

namespace {

steps::Handler short_form_of(const ParameterValues& values, const CallChoice::Case& chosen) {
  using Type = steps::Step::Type;
  const GroupSpec& group = spec_of(values);
  const bool is_store = values.has("data") && values.word("data") != "none";
  const std::string& calling = values.word("calling");
  const bool is_by_key = calling == "by-key";
  const auto calls = values.calls();
  // Outside a scenario, there are no links.
  const auto link_of = [&](std::size_t number) { return number < group.links.size() ? &group.links[number] : nullptr; };
  const auto leads_to_store = [&](std::size_t number) {
    return !is_store && link_of(number) != nullptr && is_data_call(*link_of(number));
  };
  const auto data_call = std::ranges::find_if(chosen.calls, leads_to_store);
  steps::Handler handler{.name = chosen.operation};
  std::int64_t count = 0;
  for (steps::Step* part : {&handler.before_commit, &handler.after_commit}) {
    part->type = is_by_key ? Type::by_key : calling == "fan-out" ? Type::parallel : Type::sequence;
    for (const std::size_t number : chosen.calls) {
      const Call& call = calls[number];
      const Link* link = link_of(number);
      steps::Step step{.type = Type::call, .call = number};
      step.publishes = step.only_writes = link != nullptr && leads_to_brokers(*link->to);
      const bool is_after = is_after_commit(call) || (step.publishes && !is_store && !is_by_key && !call.has_when);
      if (is_after != (part == &handler.after_commit)) continue;
      step.holds_data = is_by_key ? leads_to_store(number) : data_call != chosen.calls.end() && number == *data_call;
      handler.has_data_call = handler.has_data_call || step.holds_data;
      for (std::int64_t time = 0; time < call.policies.integer("times"); ++time) {
        step.number = is_by_key ? 0 : count++;
        part->steps.push_back(step);
      }
    }
  }
  // Services that share a store derive the same key for a write, whatever else they call. The store then recognises a
  // retry that arrives through another of them.
  std::vector<steps::Step>& first = handler.before_commit.steps;
  if (const auto data = std::ranges::find(first, true, &steps::Step::holds_data); data != first.end())
    std::swap(data->number, first.front().number);
  return handler;
}

}  // namespace

std::vector<steps::Handler> short_forms_of_service(const ParameterValues& values) {
  const CallChoice choice(values.calls(), values.word("calling") == "by-key" ? Routing::by_key : Routing::each_call);
  std::vector<steps::Handler> handlers;
  handlers.reserve(choice.cases().size());
  for (const CallChoice::Case& one : choice.cases()) handlers.push_back(short_form_of(values, one));
  return handlers;
}

const steps::Handler* first_writing(std::span<const steps::Handler> handlers) {
  const auto found = std::ranges::find_if(
      handlers, [](const steps::Handler& handler) { return handler.has_data_call && !is_query(handler.name); });
  return found == handlers.end() ? nullptr : &*found;
}

}  // namespace orrery
