#include "moves/traffic.h"

#include <algorithm>
#include <map>

#include "kit/node_kind.h"
#include "kit/store_operations.h"
#include "moves/site.h"

namespace orrery::moves {

namespace {

// It visits each group once, however many paths lead to it.
class OperationFlow {
 public:
  const OperationNames& into(const GroupSpec& group) {
    const auto [known, is_new] = received_.try_emplace(group.name);
    if (is_new)
      for (const Link* call : calls_to(group)) known->second.merge(over(*call));
    return known->second;
  }

  OperationNames over(const Link& call) {
    const GroupSpec& caller = *call.from;
    if (caller.handlers.empty() && !operation_of(*call.call).empty()) return {operation_of(*call.call)};
    if (caller.kind->server) return caller.handlers.empty() ? forwarded(call) : of_steps(call);
    OperationNames names;
    for (const Name name : operations_sent(caller, *call.call)) names.insert(name.text());
    return names.empty() ? OperationNames{std::string_view()} : names;
  }

 private:
  OperationNames forwarded(const Link& call) {
    OperationNames names = into(*call.from);
    if (is_after_commit(*call.call)) std::erase_if(names, [](std::string_view name) { return is_query(Name(name)); });
    return names;
  }

  OperationNames of_steps(const Link& call) {
    OperationNames names;
    for (const std::string_view received : into(*call.from))
      for (const steps::Handler& handler : call.from->handlers)
        if (received.empty() || &handler == steps::find_handler(call.from->handlers, Name(received)))
          steps::for_each_call(handler, [&](const steps::Step& step, std::int64_t, bool) {
            if (&call.from->links[step.call] == &call)
              names.insert(step.operation == Name() ? received : step.operation.text());
          });
    return names;
  }

  std::map<std::string, OperationNames> received_;
};

}  // namespace

Links links_into(const GroupSpec& group) {
  Links links;
  for (const GroupSpec& other : system_of(group.values).groups())
    for (const Link& link : other.links)
      if (link.to == &group) links.push_back(&link);
  return links;
}

OperationNames sent_over(const Link& call) { return OperationFlow().over(call); }
OperationNames received_by(const GroupSpec& group) { return OperationFlow().into(group); }

bool uses_call(const steps::Step& step, const Link& call) {
  for (const std::vector<steps::Step>* parts :
       {&step.steps, &step.undo, &step.on_failure.steps, &step.on_refusal.steps})
    if (std::ranges::any_of(*parts, [&](const steps::Step& part) { return uses_call(part, call); })) return true;
  return step.type == steps::Step::Type::call && &call.from->links[step.call] == &call;
}

}  // namespace orrery::moves
