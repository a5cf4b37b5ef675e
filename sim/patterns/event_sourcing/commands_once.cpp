#include "patterns/event_sourcing/commands_once.h"

#include <algorithm>

#include <fmt/format.h>

#include "kit/client_records.h"
#include "patterns/event_sourcing/event_sourcing_events.h"
#include "patterns/event_sourcing/sagas.h"
#include "services/calls/call_events.h"

namespace orrery {

namespace {

bool routes_by_key(const GroupSpec& group) {
  return group.kind->divides_keys && group.kind->divides_keys(group.values);
}

std::int64_t times_of(const Call& call) { return call.policies.has("times") ? call.policies.integer("times") : 1; }

// The request paths that end at the command handlers of one event store. Calls never form a cycle.
class CommandPaths {
 public:
  CommandPaths(const SystemGraph& system, const GroupSpec& store)
      : system_(system), handlers_(event_sourcing::writers_of(store)) {}

  const SystemGraph::Groups& handlers() const { return handlers_; }

  // An upper bound on the commands that one operation of the group, or one request to it, sends to the store.
  std::int64_t commands_max(const GroupSpec& group) {
    if (is_handler(group)) return 1;
    if (const auto known = commands_max_.find(&group); known != commands_max_.end()) return known->second;
    // A consumer starts a new operation for each call.
    const bool is_consumer = system_.source_of(group.values) != nullptr && !group.kind->serves;
    std::int64_t most = 0;
    for (const Call& call : group.values.calls()) {
      const std::int64_t commands = commands_max(*system_.find(call.target)) * (is_consumer ? 1 : times_of(call));
      most = is_consumer || routes_by_key(group) ? std::max(most, commands) : most + commands;
    }
    return commands_max_[&group] = std::min(most, kCommandsCap);
  }

  // Whether a write on this call can succeed only if the store has it.
  bool stores_writes(const Call& call) {
    return operation_of(call).empty() && !call.policies.has("fallback") && times_of(call) > 0 &&
           stores_writes(*system_.find(call.target));
  }
  bool stores_writes(const GroupSpec& group) {
    if (is_handler(group)) return true;
    if (const auto known = stores_writes_.find(&group); known != stores_writes_.end()) return known->second;
    const auto calls = group.values.calls();
    const auto stores = [&](const Call& call) { return stores_writes(call); };
    const GroupSpec* primary = system_.linked(group.values, "primary");
    bool result = false;
    if (calls.empty() || (group.kind->answers && !group.kind->answers(group.values).empty()))
      result = false;
    else if (primary != nullptr)
      result =
          std::ranges::any_of(calls, [&](const Call& call) { return call.target == primary->name && stores(call); });
    else if (group.kind->name == "service" && !routes_by_key(group))
      result = std::ranges::any_of(calls, stores);
    else
      result = std::ranges::all_of(calls, stores);
    return stores_writes_[&group] = result;
  }

 private:
  static constexpr std::int64_t kCommandsCap = 1'000'000'000;  // keeps the products from overflowing

  bool is_handler(const GroupSpec& group) const { return std::ranges::count(handlers_, &group) > 0; }

  const SystemGraph& system_;
  const SystemGraph::Groups handlers_;
  std::map<const GroupSpec*, std::int64_t> commands_max_;
  std::map<const GroupSpec*, bool> stores_writes_;
};

}  // namespace

CommandsOnce::Parties CommandsOnce::parties_of(const CheckedGroup& group) {
  const SystemGraph& system = system_of(*group.values);
  const GroupSpec* store = system.linked(*group.values, "store");
  if (store == nullptr) return {};
  CommandPaths paths(system, *store);
  Parties parties;
  for (const GroupSpec* handlers : paths.handlers())
    parties.handlers.insert(parties.handlers.end(), handlers->nodes.begin(), handlers->nodes.end());
  for (const GroupSpec& origin : system.groups()) {
    const std::int64_t commands_max = paths.commands_max(origin);
    if (commands_max == 0 || origin.values.calls().empty()) continue;
    // A consumer's history does not say which call an operation belongs to.
    const bool is_client = origin.kind->has_operations && system.source_of(origin.values) == nullptr;
    if (!is_client && commands_max == 1) continue;
    Client client{{is_client && paths.stores_writes(origin)}, commands_max};
    if (is_client && routes_by_key(origin)) {
      client.must_store.clear();
      for (const Call& call : origin.values.calls()) client.must_store.push_back(paths.stores_writes(call));
    }
    for (const NodeId node : origin.nodes) parties.clients[node] = client;
  }
  return parties;
}

void CommandsOnce::on_store(const Record& record, CommitHistory::Update update) {
  if (update.kind == CommitHistory::Update::recovered) on_recovered(record);
  if (update.kind != CommitHistory::Update::attributed) return;
  exercise();
  for (const Commit& commit : history().commits().subspan(update.commit))
    if (const StoredEvent event = commit.event(); !add(event))
      violate(record, fmt::format("{} appends `{}` to stream {} a second time",
                                  text({event.origin.client, event.origin.operation}), event.what.text(), event.key));
}

// A retry may have a new idempotency key, and a redelivered event a new operation: each of the two must be new.
bool CommandsOnce::add(const StoredEvent& event) {
  const Operation operation{event.origin.client, event.origin.operation};
  operations_.insert(operation);
  effects_.insert(event.effect);
  const auto fresh = request_keys_.find(event.effect);
  const IdempotencyKey request = fresh == request_keys_.end() ? event.effect : fresh->second;
  const bool is_new_request = by_request_.insert({request, event.what.id(), event.key}).second;
  const auto client = clients_.find(operation.first);
  const std::int64_t count = ++count_by_operation_[{operation, event.what.id(), event.key}];
  return is_new_request &&
         (operation.second == 0 || count <= (client == clients_.end() ? 1 : client->second.commands_max));
}

void CommandsOnce::on_recovered(const Record& record) {
  operations_.clear();
  effects_.clear();
  count_by_operation_.clear();
  by_request_.clear();
  for (const Commit& kept : history().log(record.node)) add(kept.event());
  std::set<Operation> lost;
  for (const Operation& operation : acknowledged_to_clients_)
    if (!operations_.contains(operation)) lost.insert(operation);
  for (const auto& [effect, operation] : acknowledged_by_handlers_)
    if (!effects_.contains(effect)) lost.insert(operation);
  for (const Operation& operation : lost)
    violate(record, fmt::format("{} has lost {}, which was acknowledged", store_name(record), text(operation)));
}

void CommandsOnce::on_other(const Record& record) {
  if (handlers_.position(record.node)) return on_handler(record);
  if (const auto client = clients_.find(record.node); client != clients_.end()) on_client(record, client->second);
}

void CommandsOnce::on_handler(const Record& record) {
  if (record.kind != RecordKind::event) return;
  if (record.name == event_sourcing::kEventIdsGenerated.id()) request_keys_[record.b] = record.c;
  if (record.name != event_sourcing::kCommandAcknowledged.id()) return;
  exercise();
  const Operation operation{NodeId{static_cast<std::uint32_t>(record.c)}, record.a};
  acknowledged_by_handlers_[record.b] = operation;
  if (effects_.contains(record.b)) return;
  open_writes_.erase(operation);  // reported once
  violate(record, fmt::format("{} is acknowledged but has no stored event", text(operation)));
}

void CommandsOnce::on_client(const Record& record, const Client& client) {
  const Operation operation{record.node, record.a};
  if (record.kind == RecordKind::invoked) {
    const auto share = static_cast<std::size_t>(KeyShare::group_of(record.b, std::ssize(client.must_store)));
    if (record.name != client_history::kGet.id() && client.must_store[share]) open_writes_.insert(operation);
    return;
  }
  const bool is_fallback = record.kind == RecordKind::event && record.name == calls::kPartAnswered.id();
  if (is_fallback || record.kind == RecordKind::failed || record.kind == RecordKind::info)
    open_writes_.erase(operation);
  if (record.kind != RecordKind::ok || open_writes_.erase(operation) == 0) return;
  acknowledged_to_clients_.insert(operation);
  if (!operations_.contains(operation))
    violate(record, fmt::format("{} is acknowledged but has no stored event", text(operation)));
}

std::string CommandsOnce::text(const Operation& operation) const {
  const std::size_t client = index(operation.first);
  if (client >= names_.size()) return fmt::format("operation {}", operation.second);
  return fmt::format("operation {} of {}", operation.second, names_[client]);
}

}  // namespace orrery
