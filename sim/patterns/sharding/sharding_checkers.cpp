#include "patterns/sharding/sharding_checkers.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "parts/calls/call_events.h"
#include "parts/data/machines.h"
#include "parts/kit/client_records.h"
#include "parts/kit/linearizability.h"
#include "parts/kit/no_lost_writes.h"
#include "parts/kit/store_operations.h"
#include "parts/protocol/service_events.h"
#include "parts/raft/raft_checkers.h"
#include "parts/sharding/sharding_events.h"
#include "patterns/sharding/recovered_range.h"

namespace orrery::sharding {

namespace {

// None while a scenario is read.
std::vector<NodeId> directories_of(const CheckedGroup& group) {
  const auto named = group.ties.find("directory");
  return named == group.ties.end() ? std::vector<NodeId>() : named->second;
}

// Without a system, the reference lists all invariants.
bool may_read_many(const SystemGraph& system) {
  for (const GroupSpec& group : system.groups())
    for (const Call& call : group.values.calls())
      if (std::ranges::count(operations_sent(group, call), store_operations::kGetMany) > 0) return true;
  return system.groups().empty();
}

// Whatever keeps the data: what callers see of it.
void add_client_checkers(const CheckedGroup& group, std::vector<std::unique_ptr<Checker>>& checkers) {
  if (!group.has_plain_ways) return;
  checkers.push_back(std::make_unique<NoLostWrites>(group.origins));
  if (may_read_many(system_of(*group.values))) checkers.push_back(std::make_unique<AllKeysRead>(group.origins));
  if (data_of(*group.values) == "key-value") checkers.push_back(std::make_unique<Linearizability>(group.origins));
}

}  // namespace

// Redis Cluster promises neither that what it has acknowledged stays, nor that a write is done once.
std::vector<std::unique_ptr<Checker>> shard_checkers(const CheckedGroup& group) {
  std::vector<std::unique_ptr<Checker>> checkers;
  checkers.push_back(std::make_unique<BytesReconcile>(group.nodes));
  checkers.push_back(std::make_unique<RedirectsBounded>(group.clients, group.nodes));
  if (group.values->word("hand_over") == "redis") return checkers;
  checkers.push_back(std::make_unique<OneOwner>(group.nodes, directories_of(group)));
  checkers.push_back(std::make_unique<NoDuplicateWrites>(group.nodes));
  add_client_checkers(group, checkers);
  return checkers;
}

std::vector<std::unique_ptr<Checker>> replica_shard_checkers(const CheckedGroup& group) {
  const std::int64_t replicas = group.values->integer("replication_factor");
  std::vector<std::unique_ptr<Checker>> checkers;
  checkers.push_back(std::make_unique<BytesReconcile>(group.nodes));
  checkers.push_back(std::make_unique<RedirectsBounded>(group.clients, group.nodes));
  checkers.push_back(std::make_unique<OneOwner>(group.nodes, directories_of(group), replicas));
  add_client_checkers(group, checkers);
  for (std::size_t first = 0; first < group.nodes.size(); first += static_cast<std::size_t>(replicas)) {
    CheckedGroup set = group;
    const auto begin = group.nodes.begin() + static_cast<std::ptrdiff_t>(first);
    set.nodes.assign(begin, begin + std::min<std::ptrdiff_t>(replicas, group.nodes.end() - begin));
    set.has_plain_ways = false;  // its clients have most of their operations done by other sets
    // An operation may stand in the log twice: refused, since its range was paused or elsewhere, and then done.
    for (auto& checker : raft_checkers(set))
      if (checker->name() != "exactly-once") checkers.push_back(std::move(checker));
  }
  return checkers;
}

std::vector<std::unique_ptr<Checker>> directory_checkers(const CheckedGroup& group) {
  std::vector<std::unique_ptr<Checker>> checkers;
  // What is balanced by its size moves again where it grows.
  if (!group.values->has("range_max")) checkers.push_back(std::make_unique<NeedlessMoves>(group.nodes));
  if (group.values->has("load_max"))
    checkers.push_back(
        std::make_unique<LoadBound>(group.nodes, group.values->number("load_max"), group.values->integer("chunks")));
  return checkers;
}

void OneOwner::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.kind != RecordKind::event) continue;
    if (record.name == kRangeRecovered.id() && directories_.position(record.node)) learn_recovered(map_, record);
    if (record.name == kPlaced.id() && directories_.position(record.node))
      map_.learn({{record.a, record.b}, record.peer, kNoNode, record.c});
    const auto place = record.name == kStored.id() ? shards_.position(record.node) : std::nullopt;
    if (!place) continue;
    exercise();
    const ShardMap::Entry& entry = map_.at(record.b);
    const NodeId shard{index(record.node) - static_cast<std::uint32_t>(*place % static_cast<std::size_t>(replicas_))};
    const auto key = static_cast<std::uint64_t>(record.a);
    const std::int64_t* written = written_.find(key);
    const std::int64_t latest = written == nullptr ? 0 : *written;
    if (entry.owner == shard) {
      written_.set(key, std::max(latest, record.c));
      continue;
    }
    // A node of a replica set may come late to what its set had in the log while the key was its own.
    if (replicas_ > 1 && record.c <= latest) continue;
    violate(record, fmt::format("{} writes version {} of key {}, but {} owns the key since epoch {}",
                                shards_.name(record.node), record.c, record.a, shards_.name(entry.owner), entry.epoch));
  }
}

// A write may be done again once the node that applied it has crashed, which may have taken it back.
void NoDuplicateWrites::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (!shards_.position(record.node)) continue;
    if (record.kind == RecordKind::crashed) {
      ++crashes_[index(record.node)];
    } else if (record.kind == RecordKind::event && record.name == service::kEffectApplied.id()) {
      exercise();
      if (const auto by = done_.find({record.b}); by && by->back() == crashes_[by->front()])
        violate(record,
                fmt::format("{} applies operation {} of {}, which {} has already applied", shards_.name(record.node),
                            record.a, shards_.name(NodeId{static_cast<std::uint32_t>(record.c)}),
                            shards_.name(NodeId{static_cast<std::uint32_t>(by->front())})));
      done_.set({record.b}, {index(record.node), crashes_[index(record.node)]});
    }
  }
}

void AllKeysRead::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (!clients_.position(record.node)) continue;
    if (record.kind == RecordKind::invoked && record.name == store_operations::kGetMany.id())
      asked_[{record.node, record.a}] = record.c;
    if (record.kind != RecordKind::ok && record.kind != RecordKind::failed && record.kind != RecordKind::info) continue;
    const auto asked = asked_.extract({record.node, record.a});
    if (asked.empty() || record.kind != RecordKind::ok) continue;
    exercise();
    if (record.c != asked.mapped())
      violate(record, fmt::format("{} asked for {} keys, but the response covers {}", clients_.name(record.node),
                                  asked.mapped(), record.c));
  }
}

void BytesReconcile::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.kind != RecordKind::event || !shards_.position(record.node)) continue;
    if (record.name == kBatchSent.id()) sent_[{record.node, {record.b, record.c}}] = record.a;
    if (record.name != kBatchReceived.id()) continue;
    exercise();
    const auto sent = sent_.find({record.peer, {record.b, record.c}});
    if (sent == sent_.end() || sent->second != record.a)
      violate(record, fmt::format("{} applies {} bytes from {}, which sent {}", shards_.name(record.node), record.a,
                                  shards_.name(record.peer), sent == sent_.end() ? 0 : sent->second));
    if (sent != sent_.end()) sent_.erase(sent);
  }
}

void NeedlessMoves::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.kind != RecordKind::event || !directories_.position(record.node)) continue;
    if (record.name == kReshardingBegan.id()) ++change_;
    if (record.name == kShardAbandoned.id()) given_up_[record.c] = ++change_;
    if (record.name == kMoveOrdered.id()) ordered_[record.a].push_back({record.c, change_});
    learn_recovered(map_, record);
    if (record.name != kPlaced.id()) continue;
    const bool is_first = record.c == 1;
    if (!is_first) {
      exercise();
      const std::int64_t change = change_of(record);
      if (map_.owner(record.a) == record.peer)
        violate(record, fmt::format("range {}..{} migrates to {}, which already owns it", record.a, record.b,
                                    directories_.name(record.peer)));
      else if (std::exchange(moved_.try_emplace(record.a, -1).first->second, change) == change)
        violate(record, fmt::format("range {}..{} migrates a second time, although no shard was added or removed",
                                    record.a, record.b));
    }
    map_.learn({{record.a, record.b}, record.peer, kNoNode, record.c});
  }
}

// The next move of a range may be ordered before the end of this one is on the disk, and told.
std::int64_t NeedlessMoves::change_of(const Record& placed) {
  std::vector<Ordered>& orders = ordered_[placed.a];
  const auto given_up = given_up_.lower_bound(placed.c);
  std::int64_t change = given_up == given_up_.end() ? change_ : given_up->second;
  for (const Ordered& order : orders)
    if (order.epoch < placed.c) change = order.change;
  std::erase_if(orders, [&](const Ordered& order) { return order.epoch < placed.c; });
  return change;
}

void LoadBound::on_start(const RunInfo& info) {
  directories_.on_start(info);
  for (const RunInfo::NodeInfo& node : info.nodes) names_.push_back(node.name);
}

void LoadBound::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.kind != RecordKind::event || !directories_.position(record.node)) continue;
    learn_recovered(map_, record);
    if (record.name == kPlaced.id()) map_.learn({{record.a, record.b}, record.peer, kNoNode, record.c});
    if (record.name == kReshardingBegan.id() && !std::exchange(is_moving_, true)) judge(record);
    if (record.name != kReshardingEnded.id()) continue;
    is_moving_ = false;
    judge(record);
  }
}

void LoadBound::judge(const Record& record) {
  exercise();
  std::map<NodeId, std::int64_t> held;
  for (const ShardMap::Entry& entry : map_.entries())
    if (entry.owner != kNoNode) held[entry.owner] += entry.range.to - entry.range.from;
  const double mean = static_cast<double>(pieces_) / static_cast<double>(held.size());
  for (const auto& [shard, count] : held)
    if (static_cast<double>(count) > std::ceil(load_max_ * mean))
      violate(record, fmt::format("{} owns {} chunks; with {} shards the limit is {}",
                                  index(shard) < names_.size() ? names_[index(shard)] : directories_.name(shard), count,
                                  held.size(), std::ceil(load_max_ * mean)));
}

void RedirectsBounded::on_batch(const RecordBatch& batch) {
  const auto key_of = [](std::int64_t operation, std::int64_t client) {
    return static_cast<std::uint64_t>(operation) << 24 ^ static_cast<std::uint64_t>(client);
  };
  for (const Record& record : batch.records) {
    // A read of many keys is several calls, each with attempts of its own.
    if (record.kind == RecordKind::invoked &&
        (record.name == store_operations::kGetMany.id() || record.name == store_operations::kCount.id()))
      divided_.set(key_of(record.a, index(record.node)), true);
    if (record.kind != RecordKind::event || !callers_.position(record.node)) continue;
    const PackedMap<3, 2>::Key key{record.a, record.c, index(record.node)};
    // A retry further upstream begins a new call for the same operation, again with attempt 1.
    if (record.name == calls::kAttempted.id()) {
      // Such calls can overlap, and each of them may be redirected.
      const auto known = latest_.find(key);
      latest_.set(key, {record.b, known && known->front() == record.b ? known->back() - redirects_max_ : 0});
    }
    if (record.name != calls::kRedirected.id() || divided_.contains(key_of(record.a, record.c))) continue;
    if (!shards_.position(record.peer)) continue;  // another group has its own limit
    exercise();
    const auto known = latest_.find(key);
    const std::int64_t redirects = known && known->front() == record.b ? known->back() + 1 : 1;
    if (redirects > redirects_max_)
      violate(record, fmt::format("attempt {} of operation {} is redirected {} times", record.b, record.a, redirects));
    latest_.set(key, {record.b, redirects});
  }
}

}  // namespace orrery::sharding
