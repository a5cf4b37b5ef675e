#include "run/ledger/deliveries.h"

#include <algorithm>

#include "base/core/check.h"

namespace orrery::ledger {

Obligation& Deliveries::owe(Entry& entry, NodeId reader) {
  const auto found = std::ranges::lower_bound(entry.obligations, reader, {}, &Obligation::reader);
  if (found != entry.obligations.end() && found->reader == reader) return *found;
  ++entry.unsettled;
  add_backlog(reader, 1);
  return *entry.obligations.insert(found, {.reader = reader, .is_published = false});
}

void Deliveries::add_backlog(NodeId reader, std::int64_t events) {
  world_.report_load(reader, {LoadSample::Kind::backlog, book_.nodes[index(reader)].backlog += events});
  ORRERY_CHECK(book_.nodes[index(reader)].backlog >= 0, "a reader to handle no more events than it is owed");
}

Obligation& Deliveries::owe_event(Entry& entry, NodeId reader, std::int64_t id) {
  Obligation& obligation = owe(entry, reader);
  obligation.is_published = true;
  const Event event{reader, id, false};
  if (book_.topology.of(reader).counts_duplicates || std::ranges::count(entry.events, event) > 0) return obligation;
  entry.events.push_back(event);
  if (obligation.is_settled() && obligation.handling != Handling::filtered && !completes(entry, reader, 0)) {
    obligation.handling.reset();
    ++entry.unsettled;
    add_backlog(reader, 1);
  }
  return obligation;
}

// An id of 0 adds nothing.
bool Deliveries::completes(Entry& entry, NodeId reader, std::int64_t id) const {
  if (book_.topology.of(reader).counts_duplicates) return true;
  if (const Event event{reader, id, true}; id != 0 && std::ranges::count(entry.events, event) == 0)
    entry.events.push_back(event);
  std::int64_t missing = 0;
  for (const Event& event : entry.events)
    if (event.reader == reader) missing += event.is_handled ? -1 : 1;
  return missing <= 0;
}

void Deliveries::owe_published(Entry& entry, NodeId producer, const Readers& readers, std::int64_t id) {
  for (const NodeId reader : readers) {
    Obligation& obligation = owe_event(entry, reader, id);
    if (producer != kNoNode) obligation.producer = producer;
  }
}

void Deliveries::cancel(const Entry& entry) {
  for (const Obligation& obligation : entry.obligations)
    if (!obligation.handling) add_backlog(obligation.reader, -1);
}

void Deliveries::subscribed(NodeId reader, std::int32_t partition) {
  NodeState& state = book_.nodes[index(book_.topology.reader_of(reader))];
  const bool has_lost_position = state.progress != nullptr && book_.nodes[index(reader)].crash.node != kNoNode;
  if (has_lost_position || (std::ranges::count(state.partitions, partition) > 0 && state.is_saved != false)) return;
  state.partitions.push_back(partition);
  state.subscribed = world_.now();
}

void Deliveries::subscription_saved(NodeId reader, bool is_saved) {
  std::optional<bool>& was_saved = book_.nodes[index(book_.topology.reader_of(reader))].is_saved;
  was_saved = is_saved || was_saved.value_or(false);
}

Entry* Deliveries::handled(NodeId node, const StoredEvent& event, Handling handling) {
  const Origin& origin = event.origin;
  const NodeId reader = book_.topology.reader_of(node);
  NodeState& state = book_.nodes[index(reader)];
  state.is_stuck = false;
  const Instant now = world_.now();
  if (state.progress == nullptr) state.progress = std::make_unique<Progress>();
  state.progress->add(origin.operation, now);
  Entry* entry = book_.find(origin);
  Obligation* obligation = entry == nullptr ? nullptr : &owe(*entry, reader);
  Rereading* rereading = book_.nodes[index(node)].rereading.get();
  const bool is_shown = handling == Handling::processed || handling == Handling::recognised;
  const bool is_reread =
      rereading != nullptr && is_shown && !rereading->has.contains(static_cast<std::uint64_t>(origin.operation));
  if (is_reread) rereading->has.set(static_cast<std::uint64_t>(origin.operation), true);
  // Only the last of several events settles the obligation.
  const bool is_last = entry == nullptr || gives_up(handling) || completes(*entry, reader, event_id(event));
  const bool is_settled = obligation == nullptr || obligation->is_settled();
  // The write of a reconciler or a backfill never had an entry, so the lack of one does not show a repetition.
  const bool is_repeated = handling == Handling::processed && book_.nodes[index(origin.client)].has_written &&
                           (book_.topology.of(node).counts_duplicates ? is_settled : was_processed(reader, event)) &&
                           !is_reread;
  if (is_repeated) book_.accounts[book_.topology.index_of(node)].add_duplicate(now, world_.current_event());
  if (book_.topology.has_hops()) tracer_.handled(node, event, handling, is_repeated);
  if (is_settled) {
    if (is_reread && (entry == nullptr || entry->write.is_acknowledged())) --rereading->left;
    return nullptr;
  }
  entry->moved = now;
  if (!is_last) return nullptr;
  discharge(*entry, *obligation, node, reader, handling);
  return obligation->is_settled() ? entry : nullptr;
}

bool Deliveries::was_processed(NodeId reader, const StoredEvent& event) {
  const auto what = static_cast<std::int64_t>(event.what.id());
  const PackedMap<1>::Key id{Digest().add(index(reader)).add(event_id(event)).add(event.version).add(what).value()};
  const bool is_known = processed_.find(id).has_value();
  processed_.set(id);
  return is_known;
}

void Deliveries::discharge(Entry& entry, Obligation& obligation, NodeId node, NodeId reader, Handling handling) {
  NodeState& state = book_.nodes[index(reader)];
  const Instant now = world_.now();
  if (!obligation.handling) add_backlog(reader, -1);
  obligation.handler = node;
  obligation.handling = handling;
  if (Write& first = book_.first_kept[book_.topology.index_of(node)];
      first.operation == 0 && entry.write.is_acknowledged())
    first = entry.write;
  obligation.time = now;
  Duration& longest = book_.accounts[book_.topology.index_of(node)].longest_delay;
  if (entry.write.invoked >= std::max(last_fault_, state.started))
    longest = std::max(longest, now - entry.write.invoked);
  obligation.record = world_.current_event();
  if (obligation.is_settled()) --entry.unsettled;
}

void Deliveries::rebuilds(NodeId view, bool is_done) {
  if (!is_done) return begin_rereading(view, false);
  if (Rereading* rereading = book_.nodes[index(view)].rereading.get()) rereading->is_served = true;
}

void Deliveries::begin_rereading(NodeId view, bool is_served) {
  NodeState& state = book_.nodes[index(view)];
  std::int64_t had = state.kept;
  book_.entries.for_each_acquired([&](const Entry& entry) {
    if (!entry.write.is_acknowledged()) return;
    had += std::ranges::count_if(entry.obligations,
                                 [&](const Obligation& one) { return one.is_settled() && one.handler == view; });
  });
  if (state.rereading == nullptr || state.rereading->left <= 0) state.whole_until = world_.now();
  state.rereading = std::make_unique<Rereading>(Rereading{had, is_served});
}

}  // namespace orrery::ledger
