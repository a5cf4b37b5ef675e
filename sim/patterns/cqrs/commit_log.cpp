#include "patterns/cqrs/commit_log.h"

#include "patterns/event_sourcing/event_domain.h"
#include "patterns/event_sourcing/event_sourcing_events.h"
#include "services/protocol/store_events.h"

namespace orrery {

std::vector<NodeId> first_nodes_of_groups(const RunInfo& info) {
  std::vector<NodeId> first;
  first.reserve(info.nodes.size());
  for (std::uint32_t node = 0; node < info.nodes.size(); ++node)
    first.push_back(node > 0 && info.nodes[node].group == info.nodes[node - 1].group ? first.back() : NodeId{node});
  return first;
}

void CommitLog::on_start(const RunInfo& info) {
  for (const NodeId first : first_nodes_of_groups(info)) stores_.push_back({first});
}

bool CommitLog::follow(const Record& record) {
  if (record.kind != RecordKind::event && record.kind != RecordKind::restarted) return false;
  if (index(record.node) >= stores_.size()) return false;
  if (record.kind == RecordKind::event && record.name == store::kCommitted.id()) return follow_committed(record);
  Store& own = stores_[index(record.node)];
  if (stores_[index(own.first_of_group)].is_replicated) return false;
  if (record.kind == RecordKind::restarted) {
    own.has_restarted = true;
    return false;
  }
  if (record.name == store::kRecalled.id() || record.name == event_sourcing::kLogRecovered.id()) {
    truncate(own, static_cast<std::size_t>(record.a));
    return false;
  }
  const bool is_row = record.name == store::kStored.id();
  if (!is_row && find_domain_event(record.name) == nullptr) return false;
  if (own.has_restarted) truncate(own, 0);
  if (is_row)
    add({record.node, record.c, 0, record.a, record.b, record.time});
  else
    add({record.node, record.a, record.b, std::ssize(own.log), 0, record.time});
  own.log.push_back(changes_.size() - 1);
  return true;
}

bool CommitLog::follow_committed(const Record& record) {
  const NodeId group = stores_[index(record.node)].first_of_group;
  if (!stores_[index(group)].is_replicated) {
    stores_[index(group)].is_replicated = true;
    for (Store& member : stores_)
      if (member.first_of_group == group) truncate(member, 0);
  }
  if (const std::size_t known = find(record.b, record.c, group); known != kNone && changes_[known].store == group)
    return false;
  add({group, record.b, record.c, kNoPosition, record.a, record.time});
  return true;
}

void CommitLog::finish() {
  for (Store& one : stores_)
    if (one.has_restarted) truncate(one, 0);
}

// A change without a version has the next one of its entity.
void CommitLog::add(Change change) {
  const std::int64_t* earlier = counts_.find(key_of(change.store, change.entity));
  change.ordinal = earlier == nullptr ? 1 : *earlier + 1;
  counts_.set(key_of(change.store, change.entity), change.ordinal);
  if (change.version == 0) change.version = change.ordinal;

  const Entity entity = entity_of(change.entity);
  const bool is_merged = entity.changes > 0 && (entity.is_merged || entity.store != change.store);
  entities_.set(static_cast<std::uint64_t>(change.entity), {change.store, entity.changes + 1, is_merged});

  if (std::size_t last = find(change.entity, change.version); last == kNone) {
    first_.set(key_of(kNoNode, change.entity, change.version), changes_.size());
  } else {
    while (changes_[last].twin != kNone) last = changes_[last].twin;
    changes_[last].twin = changes_.size();
  }
  changes_.push_back(change);
}

void CommitLog::truncate(Store& store, std::size_t length) {
  store.has_restarted = false;
  for (; store.log.size() > length; store.log.pop_back()) {
    Change& change = changes_[store.log.back()];
    change.is_void = true;
    --*counts_.find(key_of(change.store, change.entity));
    --entities_.find(static_cast<std::uint64_t>(change.entity))->changes;
  }
}

std::size_t CommitLog::find(std::int64_t entity, std::int64_t version, NodeId store) const {
  const std::size_t* first = first_.find(key_of(kNoNode, entity, version));
  std::size_t found = kNone;
  for (std::size_t at = first == nullptr ? kNone : *first; at != kNone; at = changes_[at].twin) {
    if (changes_[at].is_void) continue;
    if (changes_[at].store == store) return at;
    if (found == kNone) found = at;
  }
  return found;
}

CommitLog::Entity CommitLog::entity_of(std::int64_t entity) const {
  const Entity* known = entities_.find(static_cast<std::uint64_t>(entity));
  return known == nullptr ? Entity() : *known;
}

}  // namespace orrery
