// Which calls can carry a write. Reach cannot tell, because it ignores which operations the clients send.
#include <algorithm>
#include <set>

#include "kit/store_operations.h"
#include "moves/site.h"
#include "services/data/machines.h"

namespace orrery::moves {

namespace {

// Operations that calls carry. steps::kOther stands for any operation.
class RequestFlow {
 public:
  struct Request {
    const Link* call;
    Name operation;
  };

  void send(const Link& call, Name operation) {
    if (!known_.emplace(&call, operation.id()).second) return;
    requests_.push_back({&call, operation});
    handle(*call.to, operation);
  }

  void handle(const GroupSpec& group, Name operation) {
    for (const steps::Handler& handler : group.handlers) {
      if (operation != steps::kOther && &handler != steps::find_handler(group.handlers, operation)) continue;
      const Name own = operation == steps::kOther && group.kind->server ? handler.name : operation;
      steps::for_each_call(handler, [&](const steps::Step& step, std::int64_t, bool) {
        send(group.links[step.call], step.operation != Name() ? step.operation : own);
      });
    }
    if (!group.handlers.empty()) return;
    const GroupSpec* primary = group.linked(LinkType::writes_to);
    for (const Link& link : group.links) {
      if (link.call == nullptr) continue;
      const std::string_view named = operation_of(*link.call);
      const bool only_reads = primary != nullptr && link.to != primary;
      send(link, !named.empty() ? Name(named) : only_reads ? client_history::kGet : operation);
    }
  }

  const std::vector<Request>& requests() const { return requests_; }

 private:
  std::set<std::pair<const Link*, NameId>> known_;
  std::vector<Request> requests_;
};

RequestFlow request_flow_of(const SystemGraph& system) {
  RequestFlow traffic;
  for (const GroupSpec& group : system.groups()) {
    if (group.kind->has_operations && originates_requests(*group.kind)) {
      for (const Link& link : group.links)
        if (link.call != nullptr)
          for (const Name operation : operations_sent(group, *link.call)) traffic.send(link, operation);
    } else if (is_program(*group.kind) || system.linked_to(group, LinkType::calls).empty()) {
      traffic.handle(group, steps::kOther);
    }
  }
  return traffic;
}

// A service without `data` stands for a store if it gets a write that no real store gets.
bool is_unstored_write(Name operation, const RequestFlow& all) {
  const auto is_of = [&](const char* data) { return std::ranges::count(machine_operations(data), operation) > 0; };
  return std::ranges::any_of(std::array{"key-value", "accounts", "orders"}, is_of) &&
         std::ranges::none_of(all.requests(), [&](const RequestFlow::Request& request) {
           return request.operation == operation && executes_operations(*request.call->to);
         });
}

}  // namespace

bool may_write(const Link& call) {
  const RequestFlow all = request_flow_of(system_of(call.from->values));
  RequestFlow caused;
  for (const auto& [link, operation] : all.requests())
    if (link == &call) caused.send(call, operation);
  if (caused.requests().empty()) caused.send(call, steps::kOther);
  return std::ranges::any_of(caused.requests(), [&](const RequestFlow::Request& request) {
    const GroupSpec& target = *request.call->to;
    if (is_on(target.values, "effects") || is_broker(*target.kind) || is_program(*target.kind) ||
        is_after_commit(*request.call->call))
      return true;
    return !is_query(request.operation) && (executes_operations(target) || is_unstored_write(request.operation, all));
  });
}

}  // namespace orrery::moves
