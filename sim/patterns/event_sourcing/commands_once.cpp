#include "patterns/event_sourcing/commands_once.h"

#include <algorithm>

#include <fmt/format.h>

#include "parts/calls/call_events.h"
#include "parts/events/event_sourcing_events.h"
#include "parts/kit/carried.h"
#include "parts/kit/client_records.h"
#include "parts/kit/node_kind.h"

namespace orrery {

CommandsOnce::Parties CommandsOnce::parties_of(const CheckedGroup& group) {
  const SystemGraph& system = system_of(*group.values);
  const GroupSpec* store = spec_of(*group.values).linked(LinkType::stores_in);
  if (store == nullptr) return {};
  Parties parties;
  for (const GroupSpec* handlers : system.linked_to(*store, LinkType::stores_in))
    parties.handlers.insert(parties.handlers.end(), handlers->nodes.begin(), handlers->nodes.end());
  for (const GroupSpec& origin : system.groups()) {
    const Reach* reach = find_reach(origin, *store);
    if (reach == nullptr || origin.values.calls().empty()) continue;
    // A consumer's history does not say which call an operation belongs to.
    const bool is_client = origin.kind->has_operations;
    if (!is_client && reach->requests_max == 1) continue;
    Client client{{is_client && reach->is_written_on_success}, reach->requests_max};
    if (is_client && routing_of(origin) == Routing::by_key && !has_limited_calls(origin.values)) {
      client.must_store.clear();
      for (const Link& link : origin.links)
        if (link.call != nullptr) {
          const Reach over_call = reach_over(link, *store);
          client.must_store.push_back(over_call.group != nullptr && over_call.is_written_on_success);
        }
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
  if (const auto ids = event_sourcing::kEventIdsGenerated.in(record))
    request_keys_[ids->generated_key] = ids->request_key;
  const auto acknowledged = event_sourcing::kCommandAcknowledged.in(record);
  if (!acknowledged) return;
  exercise();
  const Operation operation{acknowledged->client, acknowledged->operation};
  acknowledged_by_handlers_[acknowledged->idempotency_key] = operation;
  if (effects_.contains(acknowledged->idempotency_key)) return;
  open_writes_.erase(operation);  // reported once
  violate(record, fmt::format("{} is acknowledged but has no stored event", text(operation)));
}

void CommandsOnce::on_client(const Record& record, const Client& client) {
  const Operation operation{record.node, record.as<records::OfOperation>().operation};
  if (record.kind == RecordKind::invoked) {
    const std::int64_t key = record.as<records::Invoked>().key;
    const auto share = static_cast<std::size_t>(KeyShare::group_of(key, std::ssize(client.must_store)));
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
