// etcd's multi-version key space (package mvcc): the current keys, and the changes since the last compaction.
#pragma once

#include <deque>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "parts/coordination/etcd_api.h"

namespace orrery::etcd {

class KeySpace {
 public:
  Revision revision() const { return revision_; }
  Revision compacted() const { return compacted_; }  // -1 before the first compaction
  std::size_t size() const { return keys_.size(); }
  // In the order in which they happened.
  const std::deque<Event>& history() const { return history_; }
  std::deque<Event>::const_iterator history_from(Revision revision) const;

  const KeyValue* find(const std::string& key) const;  // nullptr if it is missing
  // In key order. `revision` is 0 for the current state, including uncommitted changes, or one that can be read.
  std::vector<const KeyValue*> range(const KeyRange& range, Revision revision = 0) const;
  Error check_readable(Revision revision) const;
  // Of the keys that start with "DIRECTORY/": the oldest, and the newest of those created before a revision.
  const KeyValue* first_created(const std::string& directory) const;
  const KeyValue* last_created_before(const std::string& directory, Revision revision) const;

  // All changes up to the next commit() share one revision.
  void put(const std::string& key, std::string value, LeaseId lease);
  void erase(const std::string& key);  // that exists
  void commit();
  Error compact(Revision revision);

 private:
  void index_directories(const KeyValue& key, bool is_present);

  Revision revision_ = 1;
  Revision compacted_ = -1;
  std::map<std::string, KeyValue> keys_;
  std::deque<Event> history_;
  // Each key is listed under every prefix that ends before a slash, by create revision.
  std::map<std::string, std::set<std::pair<Revision, std::string>>> directories_;
};

}  // namespace orrery::etcd
