#include "patterns/event_sourcing/sagas.h"

#include <algorithm>

#include <fmt/format.h>

#include "parts/kit/node_kind.h"

namespace orrery::event_sourcing {

namespace {

// A group without `data`, such as a publisher, has no domain events. An event store has those of its writers.
bool may_produce(const GroupSpec& producer, const EventDomain& domain) {
  const auto has_domain = [&](const GroupSpec* group) {
    return group->values.has("data") && group->values.word("data") == domain.name;
  };
  if (!has_event_log(*producer.kind)) return has_domain(&producer);
  const SystemGraph::Groups writers = system_of(producer.values).linked_to(producer, LinkType::stores_in);
  return writers.empty() || std::ranges::any_of(writers, has_domain);
}

}  // namespace

std::vector<Name> saga_commands(const EventDomain& domain) {
  std::vector<Name> commands;
  for (const Reaction& reaction : domain.reactions)
    for (const Name command : {reaction.command, reaction.otherwise})
      if (command != Name() && std::ranges::count(commands, command) == 0) commands.push_back(command);
  return commands;
}

const EventDomain* saga_of(const ParameterValues& handler, const Call& call) {
  if (!operation_of(call).empty() || handler.handlers() != nullptr) return nullptr;
  const GroupSpec* target = system_of(handler).find(call.target);
  const auto is_supported = [&](Name command) { return target != nullptr && supports(*target, command); };
  for (const EventDomain& domain : event_domains())
    if (std::ranges::all_of(saga_commands(domain), is_supported)) return &domain;
  return nullptr;
}

// Several calls of one domain divide the keys, as a client's calls do.
std::vector<steps::Handler> saga_handlers(const ParameterValues& handler) {
  using steps::Step;
  std::vector<steps::Handler> handlers;
  for (const EventDomain& domain : event_domains()) {
    const auto send = [&](Name command, std::int64_t number) {
      Step step{.type = Step::Type::by_key};
      for (std::size_t call = 0; call < handler.calls().size(); ++call)
        if (saga_of(handler, handler.calls()[call]) == &domain)
          step.steps.push_back(
              {.type = Step::Type::call, .call = call, .operation = command, .number = number, .has_own_origin = true});
      return step;
    };
    for (const Reaction& reaction : domain.reactions) {
      Step step = send(reaction.command, kSagaCommand);
      if (step.steps.empty()) break;
      if (reaction.is_for_next)
        step.key = [entities = handler.integer("entities")](RandomStream&, std::int64_t key) {
          return key % entities + 1;
        };
      if (reaction.otherwise != Name() && handler.boolean("compensates"))
        step.on_refusal.steps = {send(reaction.otherwise, kSagaCompensation)};
      handlers.push_back({.name = reaction.event, .before_commit = {.steps = {std::move(step)}}});
    }
  }
  return handlers;
}

std::string saga_misfit(const ParameterValues& handler) {
  const SystemGraph::Groups producers = system_of(handler).producers_for(spec_of(handler));
  for (const Call& call : handler.calls()) {
    const EventDomain* domain = saga_of(handler, call);
    if (domain == nullptr) continue;
    if (call.policies.integer("times") != 1)
      return fmt::format("calls.{}: a saga sends each command once; remove 'times', or set 'operation'", call.target);
    const auto produces = [&](const GroupSpec* producer) { return may_produce(*producer, *domain); };
    if (!producers.empty() && std::ranges::none_of(producers, produces))
      return fmt::format(
          "calls.{} would carry only the saga commands of data: {}, but the source has no such events; set 'operation' "
          "on the call to send a command for every event",
          call.target, domain->name);
  }
  return {};
}

}  // namespace orrery::event_sourcing
