#include "run/ledger/audit.h"

#include <algorithm>
#include <functional>
#include <utility>

namespace orrery::ledger {

namespace {

using Prospect = Findings::Prospect;

class Auditor final : private Audit {
 public:
  Auditor(Book& book, World& world) : book_(book), world_(world) {
    world.for_each_message([&](NodeId to, const Envelope& envelope) { inbound_[to].push_back(envelope); });
    findings_.rows.resize(book.accounts.size());
  }

  void ask_network() {
    for (const auto& [to, envelopes] : inbound_)
      for (const Envelope& envelope : envelopes)
        if (const auto* call = envelope.as<ServiceCall>()) carries(call->origin);
    wants_settled_ = book_.is_rereading();
    wants_events_ = wants_settled_ || book_.topology.has_hops() || book_.topology.has_several_effects();
    book_.entries.for_each_acquired([&](const Entry& entry) { wants_events_ = wants_events_ || entry.unsettled > 0; });
  }

  void ask(const GroupSpec& group) {
    account_ = book_.topology.index_of(group);
    const bool has_data = group.kind->store || group.kind->source || group.kind->consumer || splits_traffic(group) ||
                          book_.topology[account_].is_used_by_store;
    for (std::size_t position = 0; position < group.nodes.size(); ++position) {
      node_ = group.nodes[position];
      own_partition_ = static_cast<std::int32_t>(position / book_.topology[account_].replicas);
      // An abandoned shard that still runs serves its change feed, but not its rows.
      if (is_abandoned() && !world_.is_up(node_)) continue;
      if (!has_data && !world_.is_up(node_)) continue;
      // A removed instance never comes back, unless its group is replaced in place.
      if (group.spares > 0 && world_.is_vacant(node_)) continue;
      if (!world_.audit(node_, *this)) findings_.silent.insert(account_);
    }
    for (const Row& row : std::exchange(rows_, {}))
      if (counts(row.node, row.partition)) hold(row);
    for (const auto& [place, by_key] : std::exchange(last_offers_, {}))
      for (const auto& [key, offered] : by_key) {
        offers_.push_back(offered);
        last_events_.push_back(offered);
      }
    // Only a node that acts as a primary has an outbox.
    for (auto& [node, partition, sent] : std::exchange(sent_, {}))
      findings_.sent[{account_, partition, counts(node, partition) ? kNoNode : node}] = std::move(sent);
    for (auto& [node, operation, offer] : std::exchange(offers_, {})) {
      if (world_.is_up(node) && findings_.sent.contains({account_, offer.partition, node})) offer.deposed = node;
      if (offer.deposed == node || counts(node, offer.partition))
        findings_.operations[operation].offers.push_back(offer);
    }
    ranks_.clear();
    if (replication_of(*group.kind) != StoreRole::Replication::leaderless) return;
    for (std::size_t history = 0; history < book_.stamps.all.size(); ++history)
      if (book_.stamps.accounts[history] == account_) book_.stamps.all[history].end_audit();
  }

  // A reader that goes back, as after a crash, changes its keys again although it owes nothing.
  Findings findings() && {
    const Topology& topology = book_.topology;
    for (std::uint32_t account = 0; account < topology.size(); ++account) {
      if (topology[account].source == nullptr) continue;
      const std::vector<NodeId>& nodes = topology[account].group->nodes;
      for (const NodeId reader : std::span(nodes.data(), topology[account].is_shared ? 1 : nodes.size()))
        if (!book_.nodes[index(reader)].is_stuck) unsettle_coming_keys(account, reader);
    }
    return std::move(findings_);
  }

 private:
  struct Row {
    NodeId node;
    std::int32_t partition;
    std::uint32_t history;
    std::int64_t key;
    Lineage lineage;
    bool is_to_be_copied;  // to the other side of the facade
    Value value;
  };
  struct Marked {
    NodeId node;
    std::int32_t partition;
    Findings::Sent sent;
  };
  struct Offered {
    NodeId node;
    OperationNumber operation;
    Findings::Offer offer;
  };
  struct Rank {
    std::int64_t epoch = 0;
    std::vector<NodeId> prevailing;
  };

  std::span<const Envelope> inbound() const override {
    const auto found = inbound_.find(node_);
    return found == inbound_.end() ? std::span<const Envelope>() : found->second;
  }
  bool is_running() const override { return world_.is_up(node_); }
  bool wants_events() const override { return wants_events_; }

  void ranks(std::int32_t partition, std::int64_t epoch, bool prevails) override {
    Rank& rank = ranks_.try_emplace(resolve(partition), Rank{epoch, {}}).first->second;
    if (epoch > rank.epoch) rank = {epoch, {}};
    if (epoch == rank.epoch && prevails) rank.prevailing.push_back(node_);
  }
  void holds(std::int64_t key, Lineage lineage, Value value) override { add_row(key, lineage, false, value); }
  void shows(std::function<Value(std::int64_t)> value_of) override {
    findings_.views.emplace(account_, std::move(value_of));
  }
  void repairs(std::int64_t end, bool only_absent) override {
    findings_.repairs.push_back({account_, end, only_absent});
  }
  void holds_timestamp(std::int64_t key, std::int64_t timestamp, Value value) override {
    add_value(node_, key, {.order = timestamp, .value = value});
    if (const std::uint32_t* history = book_.stamps.find(account_, key))
      book_.stamps.all[*history].hold(timestamp, is_running() ? Holding::kept : Holding::pending);
  }
  void routes(std::function<std::size_t(std::int64_t)> server_of) override {
    routes_[account_].push_back(std::move(server_of));
  }
  void copies_from(NodeId server, std::vector<std::int64_t> positions) override {
    wants_events_ = true;
    captures_.insert(account_);
    for (const GroupSpec* store : stores_behind(*book_.topology.of(server).group))
      copied_to_[book_.topology.index_of(*Topology::store_of(*store))] = positions;
  }

  void will_copy(NodeId server, const StoredEvent& change) override {
    for (const GroupSpec* store : stores_behind(*book_.topology.of(server).group))
      if (const std::uint32_t* history =
              book_.keys.find(book_.topology.of(Topology::store_of(*store)->nodes.front()).home, change.key))
        hold({node_, own_partition_, *history, change.key, change.lineage, true, {}});
  }

  void offers(std::int32_t partition, std::int64_t position, const StoredEvent& event) override {
    if (event.key < 0) return;
    const Offered offered{
        node_, event.origin.operation, {account_, resolve(partition), position, event.key, event.effect}};
    if (position == kAfterAll) findings_.unsettled.emplace(event.key, account_);
    if (is_wanted(event)) offers_.push_back(offered);
    if (book_.topology.has_hops() &&
        (!book_.topology[account_].readers.empty() || is_broker(*book_.topology[account_].group->kind)))
      last_offers_[{node_, offered.offer.partition}].insert_or_assign(event.key, offered);
    if (const auto copied = copied_to_.find(account_); copied != copied_to_.end()) {
      const auto at = static_cast<std::size_t>(resolve(partition));
      if (at >= copied->second.size() || position >= copied->second[at]) add_row(event.key, event.lineage, true, {});
    }
  }
  void marks_sent(std::int64_t to, const std::set<std::int64_t>& further) override {
    sent_.push_back({node_, own_partition_, {to, further}});
  }
  void polls_outbox(NodeId reader) override { findings_.pollers.insert(book_.topology.reader_of(reader)); }
  void offers_to(NodeId reader, const StoredEvent& event) override { promise(reader, event, Prospect::coming); }
  void parks(NodeId reader, const StoredEvent& event) override { promise(reader, event, Prospect::parked); }
  void carries(const Origin& origin) override {
    if (book_.topology.has(origin.client) && book_.nodes[index(origin.client)].has_written)
      findings_.operations[origin.operation].is_carried = true;
  }
  void resumes(NodeId reader, std::int32_t partition, std::int64_t position, KeyShare keys) override {
    const Topology::Account& consumer = book_.topology.of(reader);
    if (consumer.source == nullptr) return;
    if (consumer.is_paired)
      partition = static_cast<std::int32_t>((index(reader) - index(consumer.group->nodes.front())) %
                                            consumer.source->to->nodes.size());
    findings_.positions[{book_.topology.reader_of(reader), partition}].push_back({position, keys});
  }
  void awaits(NodeId reader, std::int64_t position) override {
    findings_.holes.insert({book_.topology.reader_of(reader), position});
  }

  void unsettle_coming_keys(std::uint32_t account, NodeId reader) {
    const std::uint32_t source = book_.topology.index_of(*book_.topology[account].source->to);
    FlatTable<bool> is_coming;  // by operation, because each replica offers the same events
    for (const auto& [node, operation, offer] : last_events_) {
      if (offer.source != source) continue;
      const auto number = static_cast<std::uint64_t>(operation);
      if (!is_coming.contains(number))
        is_coming.set(number, findings_.prospect(book_.topology, operation, reader) == Prospect::coming);
      if (*is_coming.find(number)) findings_.unsettled.emplace(offer.key, account);
    }
  }

  std::int32_t resolve(std::int32_t partition) const { return partition == kOwnPartition ? own_partition_ : partition; }

  bool counts(NodeId node, std::int32_t partition) const {
    const auto rank = ranks_.find(partition);
    return rank == ranks_.end() || rank->second.prevailing.empty() ||
           std::ranges::count(rank->second.prevailing, node) > 0;
  }

  bool is_abandoned() const { return book_.nodes[index(book_.topology.replica_set_of(node_))].is_abandoned; }
  bool is_wanted(const StoredEvent& event) const { return wants_settled_ || book_.find(event.origin) != nullptr; }

  void promise(NodeId reader, const StoredEvent& event, Prospect prospect) {
    if (prospect == Prospect::coming && book_.topology.has_hops())
      findings_.unsettled.emplace(event.key, book_.topology.index_of(reader));
    if (!is_wanted(event)) return;
    Prospect& known = findings_.operations[event.origin.operation].by_reader[book_.topology.reader_of(reader)];
    known = std::max(known, prospect);
  }

  // A side of a facade whose store is not known may be this store.
  std::uint32_t serving_account(std::int64_t key) const {
    const Topology::Account& store = book_.topology[account_];
    const auto routes = store.facade == nullptr ? routes_.end() : routes_.find(book_.topology.index_of(*store.facade));
    std::uint32_t server = account_;
    if (routes == routes_.end()) return server;
    for (const auto& call_of : routes->second) {
      const GroupSpec* side = book_.topology[routes->first].sides[call_of(key)];
      if (side == nullptr || side == store.group) return account_;
      server = book_.topology.index_of(*side);
    }
    return server;
  }

  // A former owner keeps a copy for a while, but never serves it. A directory that has lost its map cannot tell.
  bool owns(std::int64_t key) const {
    const GroupSpec* directory = book_.topology[account_].group->linked(LinkType::uses);
    const auto routes = directory == nullptr ? routes_.end() : routes_.find(book_.topology.index_of(*directory));
    return routes == routes_.end() || book_.nodes[index(directory->nodes.front())].has_lost_disk ||
           routes->second.front()(key) == static_cast<std::size_t>(own_partition_);
  }

  void add_row(std::int64_t key, Lineage lineage, bool is_to_be_copied, Value value) {
    const std::uint32_t* history = book_.keys.find(book_.topology[account_].home, key);
    if (history == nullptr || lineage == 0 || (!is_to_be_copied && (is_abandoned() || !owns(key)))) return;
    const Row row{node_, own_partition_, *history, key, lineage, is_to_be_copied, value};
    // Whether a replica counts is known only when all have answered.
    if (book_.topology[account_].replicas == 1) return hold(row);
    rows_.push_back(row);
  }

  // What only a replica has that is down may yet be rolled back.
  void add_value(NodeId node, std::int64_t key, Findings::Held row) {
    if (!book_.topology.has_hops()) return;
    const Topology::Account& store = book_.topology[account_];
    if (store.replicas > 1 && !world_.is_up(node)) row.value.reset();
    row.replica_set = book_.topology.replica_set_of(node);
    Findings::Held* known = findings_.rows[account_].find(static_cast<std::uint64_t>(key));
    if (known == nullptr) return findings_.rows[account_].set(static_cast<std::uint64_t>(key), row);
    known->is_ambiguous |= known->replica_set != row.replica_set && store.group->linked(LinkType::uses) == nullptr;
    if (!known->is_ambiguous && std::pair(row.order, row.value) > std::pair(known->order, known->value)) *known = row;
  }

  void hold(const Row& row) {
    if (row.is_to_be_copied) {
      findings_.to_be_copied.insert(row.history);
      for (const std::uint32_t capture : captures_) findings_.unsettled.emplace(row.key, capture);
      return book_.keys.all[row.history].hold(row.lineage, Holding::pending);
    }
    add_value(row.node, row.key, {.order = depth_of(row.lineage), .lineage = row.lineage, .value = row.value});
    if (const std::uint32_t server = serving_account(row.key); server == account_)
      book_.keys.all[row.history].hold(row.lineage, world_.is_up(row.node) ? Holding::kept : Holding::pending);
    else
      findings_.unserved.emplace(row.history, Findings::Served{row.key, server});
  }

  Book& book_;
  World& world_;
  Findings findings_;
  std::map<NodeId, std::vector<Envelope>> inbound_;
  bool wants_events_ = false;
  bool wants_settled_ = false;  // some view is to read them again
  std::map<std::uint32_t, std::vector<std::function<std::size_t(std::int64_t)>>> routes_;  // by facade or directory
  std::map<std::uint32_t, std::vector<std::int64_t>> copied_to_;                           // by store and partition
  std::set<std::uint32_t> captures_;
  std::vector<Offered> last_events_;  // of each key in each partition

  // Of the group and the node that are being asked.
  std::uint32_t account_ = 0;
  NodeId node_ = kNoNode;
  std::int32_t own_partition_ = 0;
  std::map<std::int32_t, Rank> ranks_;  // by partition
  std::vector<Row> rows_;
  std::vector<Offered> offers_;
  std::map<std::pair<NodeId, std::int32_t>, std::map<std::int64_t, Offered>> last_offers_;  // by partition and key
  std::vector<Marked> sent_;
};

}  // namespace

bool Findings::is_carried(OperationNumber operation) const {
  const auto found = operations.find(operation);
  return found != operations.end() && found->second.is_carried;
}

// A reader that has reported no position may still read everything.
Prospect Findings::prospect(const Topology& topology, OperationNumber operation, NodeId reader) const {
  const auto found = operations.find(operation);
  if (found == operations.end()) return Prospect::gone;
  if (const auto own = found->second.by_reader.find(reader); own != found->second.by_reader.end()) return own->second;
  const std::uint32_t source = topology.index_of(*topology.of(reader).source->to);
  const TopicSlot slot = topology.of(reader).slot;
  Prospect prospect = Prospect::gone;
  for (const Offer& offer : found->second.offers) {
    if (offer.source != source || !slot.has(offer.partition)) continue;
    if (const auto marks = sent.find({offer.source, offer.partition, offer.deposed});
        marks != sent.end() && pollers.contains(reader)) {
      if (offer.position >= marks->second.to && !marks->second.further.contains(offer.position))
        return Prospect::coming;
      if (offer.deposed == kNoNode) prospect = Prospect::taken;
      continue;
    }
    std::optional<std::int64_t> lowest;
    if (const auto known = positions.find({reader, offer.partition / slot.count}); known != positions.end())
      for (const Position& one : known->second)
        if (one.keys.has(offer.key)) lowest = std::min(lowest.value_or(one.position), one.position);
    if (lowest.value_or(0) <= offer.position || holes.contains({reader, offer.position})) return Prospect::coming;
    if (offer.deposed == kNoNode) prospect = Prospect::passed;
  }
  return prospect;
}

Findings audit_all(Book& book, World& world) {
  if (book.slots.size() == 0 && book.keys.all.empty() && book.stamps.all.empty() && !book.topology.has_hops() &&
      !book.topology.has_several_effects())
    return {};
  Auditor auditor(book, world);
  auditor.ask_network();
  // Facades, change captures and directories come first, because they decide which rows count.
  for (const bool is_first : {true, false})
    for (std::size_t account = 0; account < book.topology.size(); ++account) {
      const GroupSpec& group = *book.topology[account].group;
      const bool is_directory = book.topology[account].is_used_by_store && !group.kind->store;
      const bool has_role = group.kind->server || group.kind->store || group.kind->source || group.kind->consumer;
      if ((has_role || is_directory || routing_of(group) == Routing::own_rule) && !is_program(*group.kind) &&
          is_first == (is_directory || routing_of(group) == Routing::own_rule))
        auditor.ask(group);
    }
  return std::move(auditor).findings();
}

void audit_leaderless(Book& book, World& world, const GroupSpec& store) { Auditor(book, world).ask(store); }

}  // namespace orrery::ledger
