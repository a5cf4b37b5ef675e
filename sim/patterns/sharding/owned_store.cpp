#include "patterns/sharding/owned_store.h"

#include "parts/kit/client_records.h"
#include "parts/kit/store_operations.h"
#include "parts/protocol/digest.h"

namespace orrery::sharding {

bool OwnedStore::is_read(Name operation) const {
  return store_->is_read(operation) || operation == store_operations::kGetMany || operation == store_operations::kCount;
}

std::optional<Result> OwnedStore::refusal(const Operation& operation) const {
  if (map_.is_empty()) return AnswerStatus::redirected;
  const ShardMap::Entry& entry = map_.at(keyspace_.position(operation.key));
  if (entry.owner != shard_) return Result{AnswerStatus::redirected, 0, 0, {entry.owner, entry.epoch}};
  if (!is_read(operation.what) && is_paused(entry)) return AnswerStatus::rejected;
  return std::nullopt;
}

Result OwnedStore::read(const Operation& operation) const {
  if (operation.what == store_operations::kCount) {
    std::int64_t records = 0;
    using Asked = std::vector<ShardMap::Range>;
    if (!operation.body.holds<Asked>() || map_.is_empty()) return AnswerStatus::conflict;
    for (const ShardMap::Range range : *operation.body.as<Asked>()) {
      for (std::int64_t at = range.from; at < range.to; at = map_.at(at).range.to)
        if (map_.owner(at) != shard_) return AnswerStatus::conflict;
      records += records_in(range);
    }
    return {AnswerStatus::ok, records};
  }
  if (const std::optional<Result> instead = refusal(operation)) return *instead;
  if (operation.what == store_operations::kGetMany) return {AnswerStatus::ok, operation.value};
  return store_->read(operation);
}

std::int64_t OwnedStore::records_in(ShardMap::Range range) const {
  std::int64_t added = 0;
  const auto is_in = keyspace_.keys_in(range);
  store_->part([&](std::int64_t key) {
    if (key > keyspace_.items && is_in(key)) ++added;
    return false;
  });
  return keyspace_.size_of(range) / std::max<Bytes>(1, keyspace_.value_size) + added;
}

bool OwnedStore::accepts_writes(const std::vector<ShardMap::Range>& ranges) const {
  if (map_.is_empty()) return false;
  for (const ShardMap::Range range : ranges)
    for (std::int64_t at = range.from; at < range.to; at = map_.at(at).range.to)
      if (map_.owner(at) != shard_ || is_paused(map_.at(at))) return false;
  return true;
}

Result OwnedStore::decide(const Operation& operation, std::vector<StoredEvent>& events) const {
  if (is_read(operation.what)) return read(operation);
  if (operation.what == kLearnRanges || operation.what == kPauseRange) {
    events.push_back({.what = operation.what, .body = operation.body});
    return {};
  }
  if (const std::optional<Result> instead = refusal(operation)) return *instead;
  return store_->decide(operation, events);
}

void OwnedStore::evolve(const StoredEvent& event) {
  if (event.what == kPauseRange) {
    paused_ = *event.body.as<ShardMap::Entry>();
  } else if (event.what == kLearnRanges) {
    const Ranges& news = *event.body.as<Ranges>();
    keyspace_ = news.keyspace;
    if (map_.is_empty() && news.map) map_ = *news.map;
    for (const ShardMap::Entry& entry : news.changes) map_.learn(entry);
    if (paused_ && map_.at(paused_->range.from) != *paused_) paused_.reset();
  } else {
    store_->evolve(event);
    recent_.push_back(event);
  }
}

std::int64_t OwnedStore::digest() const { return Digest().add(store_->running_digest()).add(map_.epoch()).value(); }

StateMachine::Part OwnedStore::part(const KeyTest& is_wanted) const {
  Part rows = store_->part(is_wanted);
  if (is_wanted) return {StoredValue::of(Snapshot{std::move(rows.state)}), rows.size};
  return {StoredValue::of(Snapshot{std::move(rows.state), keyspace_, map_, paused_}), rows.size};
}

void OwnedStore::join(const StoredValue& part) {
  const Snapshot& whole = *part.as<Snapshot>();
  store_->join(whole.rows);
  if (whole.map.is_empty()) return;
  keyspace_ = whole.keyspace;
  map_ = whole.map;
  paused_ = whole.paused;
}

void OwnedStore::drop(const KeyTest& is_gone) {
  store_->drop(is_gone);
  if (is_gone) return;
  map_ = {};
  paused_.reset();
}

}  // namespace orrery::sharding
