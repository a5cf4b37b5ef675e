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
    if (kPlaced.is(record) && directories_.position(record.node)) learn_placement(map_, kPlaced.of(record));
    const auto place = record.name == kStored.id() ? shards_.position(record.node) : std::nullopt;
    if (!place) continue;
    exercise();
    const auto stored = kStored.of(record);
    const ShardMap::Entry& entry = map_.at(stored.position);
    const NodeId shard{index(record.node) - static_cast<std::uint32_t>(*place % static_cast<std::size_t>(replicas_))};
    const auto key = static_cast<std::uint64_t>(stored.key);
    const std::int64_t* written = written_.find(key);
    const std::int64_t latest = written == nullptr ? 0 : *written;
    if (entry.owner == shard) {
      written_.set(key, std::max(latest, stored.new_version));
      continue;
    }
    // A node of a replica set may come late to what its set had in the log while the key was its own.
    if (replicas_ > 1 && stored.new_version <= latest) continue;
    violate(record,
            fmt::format("{} writes version {} of key {}, but {} owns the key since epoch {}", shards_.name(record.node),
                        stored.new_version, stored.key, shards_.name(entry.owner), entry.epoch));
  }
}

void AllKeysRead::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (!clients_.position(record.node)) continue;
    if (record.kind == RecordKind::invoked && record.name == store_operations::kGetMany.id()) {
      const auto invoked = record.as<records::Invoked>();
      asked_[{record.node, invoked.operation}] = invoked.value;
    }
    if (record.kind != RecordKind::ok && record.kind != RecordKind::failed && record.kind != RecordKind::info) continue;
    const auto completed = record.as<records::Completed>();
    const auto asked = asked_.extract({record.node, completed.operation});
    if (asked.empty() || record.kind != RecordKind::ok) continue;
    exercise();
    if (completed.value != asked.mapped())
      violate(record, fmt::format("{} asked for {} keys, but the response covers {}", clients_.name(record.node),
                                  asked.mapped(), completed.value));
  }
}

void BytesReconcile::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.kind != RecordKind::event || !shards_.position(record.node)) continue;
    if (const auto out = kBatchSent.in(record)) sent_[{record.node, {out->copy, out->batch}}] = out->bytes;
    const auto received = kBatchReceived.in(record);
    if (!received) continue;
    exercise();
    const auto sent = sent_.find({received->shard, {received->copy, received->batch}});
    if (sent == sent_.end() || sent->second != received->bytes)
      violate(record,
              fmt::format("{} applies {} bytes from {}, which sent {}", shards_.name(record.node), received->bytes,
                          shards_.name(received->shard), sent == sent_.end() ? 0 : sent->second));
    if (sent != sent_.end()) sent_.erase(sent);
  }
}

void NeedlessMoves::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.kind != RecordKind::event || !directories_.position(record.node)) continue;
    if (record.name == kReshardingBegan.id()) ++change_;
    if (const auto abandoned = kShardAbandoned.in(record)) given_up_[abandoned->epoch] = ++change_;
    if (const auto move = kMoveOrdered.in(record)) ordered_[move->start].push_back({move->epoch, change_});
    learn_recovered(map_, record);
    const auto placed = kPlaced.in(record);
    if (!placed) continue;
    const bool is_first = placed->epoch == 1;
    if (!is_first) {
      exercise();
      const std::int64_t change = change_of(*placed);
      if (map_.owner(placed->start) == placed->owner)
        violate(record, fmt::format("range {}..{} migrates to {}, which already owns it", placed->start, placed->end,
                                    directories_.name(placed->owner)));
      else if (std::exchange(moved_.try_emplace(placed->start, -1).first->second, change) == change)
        violate(record, fmt::format("range {}..{} migrates a second time, although no shard was added or removed",
                                    placed->start, placed->end));
    }
    learn_placement(map_, *placed);
  }
}

// The next move of a range may be ordered before the end of this one is on the disk, and told.
std::int64_t NeedlessMoves::change_of(const RangePlacement& placed) {
  std::vector<Ordered>& orders = ordered_[placed.start];
  const auto given_up = given_up_.lower_bound(placed.epoch);
  std::int64_t change = given_up == given_up_.end() ? change_ : given_up->second;
  for (const Ordered& order : orders)
    if (order.epoch < placed.epoch) change = order.change;
  std::erase_if(orders, [&](const Ordered& order) { return order.epoch < placed.epoch; });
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
    if (const auto placed = kPlaced.in(record)) learn_placement(map_, *placed);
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
  const auto key_of = [](OperationNumber operation, NodeId client) {
    return static_cast<std::uint64_t>(operation) << 24 ^ index(client);
  };
  for (const Record& record : batch.records) {
    // A read of many keys is several calls, each with attempts of its own.
    if (record.kind == RecordKind::invoked &&
        (record.name == store_operations::kGetMany.id() || record.name == store_operations::kCount.id()))
      divided_.set(key_of(record.as<records::Invoked>().operation, record.node), true);
    if (record.kind != RecordKind::event || !callers_.position(record.node)) continue;
    // A retry further upstream begins a new call for the same operation, again with attempt 1.
    if (const auto sent = calls::kAttempted.in(record)) {
      const PackedMap<3, 2>::Key key{sent->operation, index(sent->client), index(record.node)};
      // Such calls can overlap, and each of them may be redirected.
      const auto known = latest_.find(key);
      latest_.set(key, {sent->attempt, known && known->front() == sent->attempt ? known->back() - redirects_max_ : 0});
    }
    const auto redirect = calls::kRedirected.in(record);
    if (!redirect || divided_.contains(key_of(redirect->operation, redirect->client))) continue;
    if (!shards_.position(redirect->target)) continue;  // another group has its own limit
    exercise();
    const PackedMap<3, 2>::Key key{redirect->operation, index(redirect->client), index(record.node)};
    const auto known = latest_.find(key);
    const std::int64_t redirects = known && known->front() == redirect->attempt ? known->back() + 1 : 1;
    if (redirects > redirects_max_)
      violate(record, fmt::format("attempt {} of operation {} is redirected {} times", redirect->attempt,
                                  redirect->operation, redirects));
    latest_.set(key, {redirect->attempt, redirects});
  }
}

}  // namespace orrery::sharding
