#include "patterns/leader_election/coordination/etcd_keys.h"

#include <algorithm>
#include <iterator>

namespace orrery::etcd {

std::deque<Event>::const_iterator KeySpace::history_from(Revision revision) const {
  return std::partition_point(history_.begin(), history_.end(),
                              [&](const Event& event) { return event.current.mod_revision < revision; });
}

const KeyValue* KeySpace::find(const std::string& key) const {
  const auto found = keys_.find(key);
  return found == keys_.end() ? nullptr : &found->second;
}

// A past state is the current one with the later changes undone.
std::vector<const KeyValue*> KeySpace::range(const KeyRange& range, Revision revision) const {
  std::vector<const KeyValue*> found;
  for (auto at = keys_.lower_bound(range.key); at != keys_.end() && range.contains(at->first); ++at)
    if (revision <= 0 || at->second.mod_revision <= revision) found.push_back(&at->second);
  if (revision <= 0) return found;
  for (auto event = history_from(revision + 1); event != history_.end(); ++event) {
    const std::optional<KeyValue>& previous = event->previous;
    if (previous && previous->mod_revision <= revision && range.contains(previous->key)) found.push_back(&*previous);
  }
  std::sort(found.begin(), found.end(), [](const KeyValue* a, const KeyValue* b) { return a->key < b->key; });
  return found;
}

Error KeySpace::check_readable(Revision revision) const {
  if (revision > revision_) return Error::future_revision;
  return revision > 0 && revision < compacted_ ? Error::compacted : Error::none;
}

const KeyValue* KeySpace::first_created(const std::string& directory) const {
  const auto keys = directories_.find(directory);
  return keys == directories_.end() ? nullptr : find(keys->second.begin()->second);
}

const KeyValue* KeySpace::last_created_before(const std::string& directory, Revision revision) const {
  const auto keys = directories_.find(directory);
  if (keys == directories_.end()) return nullptr;
  const auto later = keys->second.lower_bound({revision, {}});
  return later == keys->second.begin() ? nullptr : find(std::prev(later)->second);
}

void KeySpace::put(const std::string& key, std::string value, LeaseId lease) {
  const auto [at, is_new] = keys_.try_emplace(key, KeyValue{.key = key, .create_revision = revision_ + 1});
  KeyValue& stored = at->second;
  Event& event = history_.emplace_back();
  if (is_new)
    index_directories(stored, true);
  else
    event.previous = stored;
  stored.value = std::move(value);
  stored.mod_revision = revision_ + 1;
  ++stored.version;
  stored.lease = lease;
  event.current = stored;
}

void KeySpace::erase(const std::string& key) {
  auto erased = keys_.extract(key);
  index_directories(erased.mapped(), false);
  history_.push_back({true, {.key = erased.key(), .mod_revision = revision_ + 1}, std::move(erased.mapped())});
}

void KeySpace::commit() {
  if (!history_.empty() && history_.back().current.mod_revision > revision_) ++revision_;
}

// Of the compaction revision itself, etcd 3.4 keeps the puts, but neither the deletions nor the previous values.
Error KeySpace::compact(Revision revision) {
  if (revision <= compacted_) return Error::compacted;
  if (revision > revision_) return Error::future_revision;
  compacted_ = revision;
  std::vector<Event> kept;
  for (; !history_.empty() && history_.front().current.mod_revision <= revision; history_.pop_front()) {
    Event& event = history_.front();
    if (event.current.mod_revision == revision && !event.is_delete) kept.push_back({false, std::move(event.current)});
  }
  history_.insert(history_.begin(), kept.begin(), kept.end());
  return Error::none;
}

void KeySpace::index_directories(const KeyValue& key, bool is_present) {
  for (std::size_t slash = key.key.find('/'); slash != std::string::npos; slash = key.key.find('/', slash + 1)) {
    const auto directory = directories_.try_emplace(key.key.substr(0, slash)).first;
    if (is_present)
      directory->second.emplace(key.create_revision, key.key);
    else
      directory->second.erase({key.create_revision, key.key});
    if (directory->second.empty()) directories_.erase(directory);
  }
}

}  // namespace orrery::etcd
