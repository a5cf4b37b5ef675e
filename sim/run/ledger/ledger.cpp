#include "run/ledger/ledger.h"

#include <algorithm>

#include "parts/data/log_capture.h"
#include "parts/kit/store_operations.h"
#include "run/ledger/audit.h"
#include "run/ledger/closing.h"

namespace orrery::ledger {

Ledger::Ledger(const SystemGraph& system, World& world)
    : world_(world), book_(system), side_effects_(system, book_, world) {
  for (const GroupSpec& group : system.groups())
    has_sagas_ = has_sagas_ || std::ranges::any_of(group.handlers, &steps::Handler::is_saga);
  world.add_sink(*this);
  world.set_witness(*this);
}

DataReport Ledger::report() {
  // A disk that the next restart will erase is as good as lost.
  for (const NodeState& node : book_.nodes) {
    if (!node.is_down || !world_.is_disk_condemned(node.crash.node)) continue;
    on_record({node.crash.time, node.crash.id, node.crash.cause, RecordKind::restarted, node.crash.node});  // no disk
  }
  book_.entries.for_each_acquired([&](const Entry& known) {
    if (!background_.is_acknowledged_above(known)) return;
    Entry& entry = *book_.find({known.client, known.write.operation});
    entry.state = Entry::State::acknowledged;
    entry.write.acknowledged = entry.write.invoked;
    count_applications(entry);
  });
  Findings findings = audit_all(book_, world_);
  half_done_.close(findings);
  background_.close(findings, world_.now());
  loops_.close(findings, world_.now());
  return close_book(book_, std::move(findings), sagas_, tracer_, *info_);
}

void Ledger::on_record(const Record& record) {
  if (record.kind == RecordKind::fault_began || record.kind == RecordKind::fault_ended)
    deliveries_.on_fault(record.time);
  if (record.kind == RecordKind::fault_began) background_.fault_began();
  if (!book_.topology.has(record.node)) return;
  switch (record.kind) {
    case RecordKind::invoked: return open(record);
    case RecordKind::ok:
    case RecordKind::failed:
    case RecordKind::info: return close(record);
    case RecordKind::event:
      if (record.name == kLogPositionGone.id())
        book_.nodes[index(book_.topology.reader_of(record.node))].is_stuck = true;
      break;
    case RecordKind::started: {
      Instant& started = book_.nodes[index(book_.topology.reader_of(record.node))].started;
      started = std::min(started, record.time);
      return;
    }
    case RecordKind::crashed:
      sagas_.crashed(book_, record);
      half_done_.crashed(record);
      background_.crashed(record);
      book_.nodes[index(record.node)].crash = record;
      book_.nodes[index(record.node)].is_down = true;
      break;
    case RecordKind::restarted:
      book_.nodes[index(record.node)].is_down = false;
      if (record.as<records::Restarted>().has_disk) break;
      book_.nodes[index(record.node)].has_lost_disk = true;
      book_.nodes[index(record.node)].disk_lost = world_.now();
      if (is_view(*book_.topology.of(record.node).group->kind)) deliveries_.begin_rereading(record.node, true);
      break;
    default: return;
  }
  book_.losses.on_record(record);
}

// A later write would hide what a leaderless store has lost in the crash, so it is audited as soon as it is complete.
void Ledger::on_restarted(NodeId node) {
  const GroupSpec& group = *book_.topology.of(node).group;
  if (replication_of(*group.kind) == StoreRole::Replication::leaderless &&
      std::ranges::none_of(group.nodes, [&](NodeId one) { return book_.nodes[index(one)].is_down; }))
    audit_leaderless(book_, world_, group);
}

// A step's retry is another operation, and its first attempt may be the one that is stored. So only a client's
// operation must be found in the store. A copy of a stored write is no new application.
void Ledger::require_write(const Origin& origin, const GroupSpec& server, Name operation) {
  Entry* entry = is_query(operation) ? nullptr : book_.find(origin);
  if (entry != nullptr && entry->applications.empty() && !is_query(entry->write.name) &&
      book_.topology.of(origin.client).group->kind->has_operations && supports(server, operation) &&
      std::ranges::count(entry->unwritten, &server) == 0)
    entry->unwritten.push_back(&server);
}

void Ledger::open(const Record& invoked) {
  if (has_sagas_) sagas_.opened(invoked.as<records::Invoked>().operation);
  half_done_.opened(invoked);
  const Topology::Account& client = book_.topology.of(invoked.node);
  if (is_query(invoked.name) && !client.has_reads_that_write) return;
  if (book_.topology.has_hops()) tracer_.began(invoked);
  if (!client.has_writes) return;
  book_.nodes[index(invoked.node)].has_written = true;
  book_.add_entry(invoked.node, write_of(invoked));
}

void Ledger::close(const Record& outcome) {
  const OperationNumber operation = outcome.as<records::Completed>().operation;
  refusals_.closed(outcome);
  if (has_sagas_) sagas_.closed(operation, outcome.kind != RecordKind::info);
  half_done_.closed(outcome);
  if (outcome.kind == RecordKind::ok && book_.topology.has_hops()) tracer_.acknowledged({outcome.node, operation});
  Entry* entry = book_.find({outcome.node, operation});
  if (entry == nullptr || entry->state == Entry::State::acknowledged) return;
  if (outcome.kind == RecordKind::ok) return acknowledge(*entry, outcome.id);
  entry->state = outcome.kind == RecordKind::failed ? Entry::State::failed : Entry::State::unknown;
  settle_if_done(*entry);
}

void Ledger::acknowledge(Entry& entry, RecordId record) {
  const bool was_open = std::exchange(entry.state, Entry::State::acknowledged) == Entry::State::open;
  entry.moved = entry.write.acknowledged = world_.now();
  entry.write.record = record;
  const Topology::Account& client = book_.topology.of(entry.client);
  const bool is_write = !is_query(entry.write.name);
  for (const GroupSpec* store : client.required)
    if (is_write && !book_.is_written(entry, *store) && std::ranges::count(entry.unwritten, store) == 0)
      entry.unwritten.push_back(store);
  const bool is_unknown = is_write && entry.applications.empty() && !client.programs.empty();
  for (const GroupSpec* program : client.programs) {
    DataAccount& account = book_.accounts[book_.topology.index_of(*program)];
    account.acknowledged += is_unknown ? 1 : 0;
    account.unknown += is_unknown ? 1 : 0;
  }
  const bool has_written =
      is_unknown || !entry.applications.empty() || !entry.obligations.empty() || !entry.unwritten.empty();
  if (has_written && was_open) ++book_.acknowledged_by_accounts;
  if (has_written || entry.has_written_in_step) {
    if (entry.cause.client == kNoNode)
      ++book_.acknowledged;
    else if (Entry* cause = book_.find(entry.cause))
      cause->has_written_in_step = true;
  }
  count_applications(entry);
  settle_if_done(entry);
}

void Ledger::step_began(const StepOperation& step) {
  if (has_sagas_) refusals_.step_began(step);
  if (has_sagas_) sagas_.step_began(step, book_.topology.of(step.caller).source != nullptr);
  if (Entry* entry = book_.find({step.caller, step.operation})) entry->cause = step.cause;
  tracer_.step_began(step);
  half_done_.step_began(step);
  loops_.step_began(step, tracer_.act(step.caller));
}

void Ledger::took_effect(NodeId node, const Origin& origin, IdempotencyKey key, std::optional<Application> place) {
  if (book_.topology.has_several_effects())
    half_done_.took_effect(origin.operation, {book_.topology.index_of(node), key, tracer_.act(node), std::move(place)});
}

// The success of a duplicate acknowledges the attempt that had the effect.
void Ledger::step_succeeded(const Origin& origin, bool is_duplicate) {
  sagas_.step_succeeded(origin.operation);
  if (is_duplicate) tracer_.acknowledged(origin);
  const std::optional<Origin> earlier = is_duplicate ? tracer_.earlier_attempt(origin) : std::nullopt;
  if (Entry* entry = earlier ? book_.find(*earlier) : nullptr;
      entry != nullptr && entry->state != Entry::State::acknowledged)
    acknowledge(*entry, world_.current_event());
}

// A message can arrive although its call has failed. The entry must then still be there, or it would seem a duplicate.
void Ledger::step_failed(const FailedStep& step) {
  tracer_.failed(step);
  if (has_sagas_) refusals_.step_failed(step);
  Entry* entry = step.is_ignored && step.origin.client != step.caller ? book_.find(step.origin) : nullptr;
  if (entry != nullptr && leads_to_brokers(*book_.topology.of(step.caller).group->links[step.call].to)) ++entry->holds;
}

void Ledger::count_applications(Entry& entry) {
  for (Application& application : entry.applications) {
    const auto is_same_store = [&](const Application& other) {
      return other.is_counted && book_.topology[other.account].home == book_.topology[application.account].home &&
             other.history == application.history;
    };
    if ((!application.place && application.timestamp == 0) || std::ranges::any_of(entry.applications, is_same_store))
      continue;
    application.is_counted = true;
    ++book_.accounts[application.account].acknowledged;
    Write write = entry.write;
    write.store = application.store;
    if (application.place)
      book_.keys.all[application.history].acknowledge(*application.place, write);
    else
      book_.stamps.all[application.history].add(application.timestamp, write, application.is_deletion,
                                                application.retries);
  }
}

// An operation with an unknown outcome stays: a store may still apply it.
void Ledger::settle_if_done(Entry& entry) {
  if (entry.state == Entry::State::open || entry.state == Entry::State::unknown || entry.holds > 0) return;
  const bool is_void = entry.state == Entry::State::failed && entry.applications.empty() &&
                       std::ranges::none_of(entry.obligations, &Obligation::is_published);
  if (entry.unsettled > 0 && !is_void) return;
  if (entry.state == Entry::State::acknowledged) {
    std::erase_if(entry.unwritten, [&](const GroupSpec* server) { return book_.is_written(entry, *server); });
    if (!entry.unwritten.empty()) return;
  } else {
    book_.count_unacknowledged(entry);
  }
  const bool is_acknowledged = entry.state == Entry::State::acknowledged;
  const DataAccount* counted = nullptr;
  for (const Obligation& obligation : entry.obligations) {
    if (!obligation.is_settled()) continue;
    const std::uint32_t number = book_.topology.index_of(obligation.reader);
    DataAccount& account = book_.accounts[number];
    book_.nodes[index(obligation.handler)].kept += is_acknowledged ? 1 : 0;
    if (obligation.handling == Handling::filtered || std::exchange(counted, &account) == &account) continue;
    ++(is_acknowledged ? account.acknowledged : account.unacknowledged);
    if (is_acknowledged && book_.first_kept[number].operation == 0) book_.first_kept[number] = entry.write;
  }
  deliveries_.cancel(entry);
  if (const auto slot = book_.slots.take(static_cast<std::uint64_t>(entry.write.operation)))
    book_.entries.release(*slot);
}

void Ledger::applied(NodeId store, const StoredEvent& event) {
  const std::uint32_t number = book_.topology.index_of(store);
  const Topology::Account& account = book_.topology[number];
  if (event.key < 0 || Topology::store_of(*account.group) != account.group) return;
  const std::uint32_t history = book_.keys.number_of(account.home, event.key);
  KeyHistory& key = book_.keys.all[history];
  const Write write{.operation = event.origin.operation, .store = book_.topology.replica_set_of(store)};
  const bool overwrites = event.what == client_history::kPut || event.what == store_operations::kDelete;
  const auto trace = [&](std::optional<KeyHistory::Place> place) {
    const std::int64_t times = tracer_.applied(store, event, history, place);
    if (!place) return;
    const Application application{number, write.store, history, event.lineage, place};
    if (has_sagas_) sagas_.applied(event, application, times, tracer_.act(store));
    if (times == 1) took_effect(store, event.origin, event.effect, application);
  };
  Entry* entry = book_.find(event.origin);
  if (account.facade != nullptr && !account.readers.empty() && book_.is_news(number, history, event) &&
      entry == nullptr)
    entry = book_.reopen(event, {number, write.store, history, event.lineage}, world_.now(), world_.current_event());
  if (entry == nullptr) {
    const auto place = key.add(event.lineage, write, false, overwrites);
    if (place && key.has_branches() &&
        book_.topology.of(event.origin.client == kNoNode ? store : event.origin.client).has_writes)
      key.keep_all();
    return trace(place);
  }
  const auto is_replay = [&](const Application& known) {
    return known.history == history && known.lineage == event.lineage;
  };
  const auto replayed = std::ranges::find_if(entry->applications, is_replay);
  const auto application = static_cast<std::int32_t>(replayed - entry->applications.begin());
  if (replayed == entry->applications.end()) {
    const auto place = key.add(event.lineage, write, true, overwrites);
    for (const Application& earlier : entry->applications)
      if (earlier.history == history && earlier.place && place && earlier.place->branch != place->branch)
        key.keep_all();
    entry->applications.push_back({number, write.store, history, event.lineage, place});
    trace(place);
  } else {
    trace(std::nullopt);
  }
  entry->moved = world_.now();
  const std::size_t position = index(store) - index(account.group->nodes.front());
  for (const NodeId reader : account.readers) {
    const Topology::Account& consumer = book_.topology.of(reader);
    const std::size_t instance = index(reader) - index(consumer.group->nodes.front());
    if (consumer.is_paired && !consumer.is_shared && instance % account.group->nodes.size() != position) continue;
    deliveries_.owe_event(*entry, reader, event_id(event)).application = application;
  }
  if (entry->state != Entry::State::acknowledged) return;
  count_applications(*entry);
  settle_if_done(*entry);
}

// Of several attempts, the latest that was confirmed counts. Behind a fallback there may be none: then the first does.
void Ledger::stamped(NodeId store, const Origin& origin, const Operation& operation, std::int64_t timestamp,
                     bool is_confirmed) {
  const std::uint32_t account = book_.topology.index_of(store);
  tracer_.stamped(store, origin, operation, is_confirmed);
  if (is_confirmed) took_effect(store, origin, operation.key);
  if (const std::uint32_t* history = book_.stamps.find(account, operation.key))
    book_.stamps.all[*history].add_retry(origin.operation, timestamp);
  Entry* entry = book_.find(origin);
  if (entry == nullptr) return;
  auto known = std::ranges::find(entry->applications, account, &Application::account);
  if (known == entry->applications.end())
    known = entry->applications.insert(
        known, {account, book_.topology.replica_set_of(store), book_.stamps.number_of(account, operation.key)});
  std::int64_t other = timestamp;
  if (known->timestamp == 0 || (is_confirmed && (!known->is_confirmed || timestamp > known->timestamp)))
    std::swap(known->timestamp, other);
  if (other != 0 && other != known->timestamp) known->retries.push_back(other);
  if (has_sagas_ && is_confirmed)
    sagas_.applied({operation.what, operation.key, 0, operation.value, origin}, {account}, 1, tracer_.act(store));
  known->is_confirmed = known->is_confirmed || is_confirmed;
  known->is_deletion = operation.what == store_operations::kDelete;
  if (entry->state != Entry::State::acknowledged) return;
  count_applications(*entry);
  settle_if_done(*entry);
}

void Ledger::called(NodeId target, const Origin& origin, IdempotencyKey key, const Operation& operation,
                    bool is_fallback) {
  const Topology::Account& account = book_.topology.of(target);
  const GroupSpec& server = *account.group;
  if (account.is_optional_store && !is_fallback) return require_write(origin, server, operation.what);
  if ((!is_fallback && !is_broker(*server.kind)) || is_query(operation.what)) return;
  if (leads_to_brokers(server)) {
    // A consumer publishes an event under the operation that caused it.
    const StoredEvent* message = operation.body.holds<StoredEvent>() ? operation.body.as<StoredEvent>() : nullptr;
    if (!is_fallback) took_effect(target, origin, message != nullptr ? message->effect : key);
    Entry* entry = book_.find(message != nullptr ? message->origin : origin);
    if (entry == nullptr) return;
    entry->write.has_fallen_back = entry->write.has_fallen_back || is_fallback;
    const Readers readers = book_.topology.readers_behind(server, operation.topic);
    for (const NodeId reader : readers) tracer_.arrived(reader, origin);
    deliveries_.owe_published(
        *entry, kNoNode, readers,
        event_id(message != nullptr ? *message : StoredEvent{.what = {}, .key = operation.key, .effect = key}));
    return;
  }
  Entry* entry = book_.find(origin);
  if (entry == nullptr) return;
  const auto miss = [&](const GroupSpec& missed) {
    entry->write.has_fallen_back = true;
    if (std::ranges::count(entry->unwritten, &missed) == 0) entry->unwritten.push_back(&missed);
  };
  if (supports(server, operation.what)) return miss(server);
  if (!stores_behind(server).empty()) return;
  for_each_request(server, operation.what, [&](const GroupSpec& store, Name sent, bool is_certain) {
    if (is_certain && !is_query(sent) && std::ranges::count(store.operations, sent) > 0) miss(store);
  });
}

// A redelivery publishes the write under another operation. A failure in the background causes no redelivery.
void Ledger::will_publish(NodeId service, const Origin& origin, std::optional<std::size_t> call) {
  const Topology::Account& account = book_.topology.of(service);
  if (!call && account.forwards.empty() && account.after_commit.empty()) return;
  if (origin.answered_to == kRedeliverable)
    if (const Flows::Position at = tracer_.find(origin); at.flow == nullptr || !at->is_in_background) return;
  Entry* entry = book_.find(origin);
  if (entry == nullptr || (!call && is_query(entry->write.name))) return;
  entry->dual_writer = service;
  for (const NodeId reader : call ? account.readers_by_call[*call] : account.forwards)
    deliveries_.owe(*entry, reader).producer = service;
}

void Ledger::published(NodeId producer, const StoredEvent& message, NodeId broker, std::string_view topic) {
  if (Entry* entry = book_.find(message.origin); entry != nullptr && message.key >= 0)
    deliveries_.owe_published(*entry, producer, book_.topology.readers_of(*book_.topology.of(broker).group, topic),
                              event_id(message));
}

// The counter of a key-value store changes together with the row that an operation creates, and stands for nothing.
void Ledger::handled(NodeId node, const StoredEvent& event, Handling handling) {
  const Origin& origin = event.origin;
  if (gives_up(handling)) sagas_.given_up(book_.topology.index_of(node), origin.operation);
  // A change capture has no source, because the audit follows its changes as rows.
  const Link* source = book_.topology.of(node).source;
  if (source == nullptr || event.key < 0 || !book_.topology.has(origin.client) ||
      !book_.topology.of(origin.client).has_writes)
    return;
  // A message can arrive although its sender got no confirmation.
  if (is_broker(*source->to->kind)) took_effect(source->to->nodes.front(), origin, event.effect);
  if (Entry* entry = deliveries_.handled(node, event, handling)) settle_if_done(*entry);
}

void Ledger::had_effect(NodeId service, const Origin& origin, IdempotencyKey key, bool is_promised_once) {
  if (has_sagas_) sagas_.had_effect(origin.operation);
  if (book_.topology.has_hops()) tracer_.arrived(service, origin);
  if (!side_effects_.add(service, origin, key, is_promised_once)) return;
  tracer_.had_effect(service, origin);
  took_effect(service, origin, key);
}

bool Ledger::is_owed(const Origin& origin) {
  const Entry* entry = book_.find(origin);
  return entry != nullptr && entry->unsettled + entry->holds > 0;
}

}  // namespace orrery::ledger
