// The log of a store as its Records tell of it: where and when each version of an entity was written.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <vector>

#include "core/record.h"
#include "patterns/cqrs/cqrs_events.h"
#include "patterns/event_sourcing/event_domain.h"
#include "patterns/event_sourcing/event_sourcing_events.h"
#include "services/protocol/store_events.h"

namespace orrery {

class StoredLog {
 public:
  struct Change {
    std::int64_t position = 0, entity = 0;
    Instant time;
    NodeId client = kNoNode;  // whose operation it was, of a service with data
    std::int64_t operation = 0;
  };

  // An event of the store's node: of a service with data, or of an event store. True where it is a new change.
  bool follow(const Record& record) {
    if (record.name == store::kStored.id()) {
      add({record.a, record.c, record.time, record.peer, record.b});
    } else if (find_domain_event(record.name) != nullptr) {
      add({static_cast<std::int64_t>(log_.size()), record.a, record.time});
    } else {
      // What the crash took was heard by nobody.
      if (record.name == store::kRecalled.id() || record.name == event_sourcing::kLogRecovered.id())
        for (; static_cast<std::int64_t>(log_.size()) > record.a; log_.pop_back())
          of_entity_[log_.back().entity].pop_back();
      return false;
    }
    return true;
  }
  const Change& latest() const { return log_.back(); }  // where there is one
  std::int64_t version_of(std::int64_t entity) const { return static_cast<std::int64_t>(of_entity_.at(entity).size()); }
  // The first change behind a position; nullptr: there is none.
  const Change* behind(std::int64_t position) const {
    const auto next =
        std::find_if(log_.begin(), log_.end(), [&](const Change& change) { return change.position > position; });
    return next == log_.end() ? nullptr : &*next;
  }
  // By entity: its versions from 1 on.
  const std::map<std::int64_t, std::vector<Change>>& entities() const { return of_entity_; }
  // nullptr: there is no such version.
  const Change* find(std::int64_t entity, std::int64_t version) const {
    const auto changes = of_entity_.find(entity);
    if (changes == of_entity_.end() || version < 1) return nullptr;
    const auto place = static_cast<std::size_t>(version) - 1;
    return place < changes->second.size() ? &changes->second[place] : nullptr;
  }

 private:
  void add(const Change& change) {
    log_.push_back(change);
    of_entity_[change.entity].push_back(change);
  }
  std::vector<Change> log_;  // in the order of the disk
  std::map<std::int64_t, std::vector<Change>> of_entity_;
};

// Whose changes a view shows: those of the store that it follows, or of the store that relays bring to its topic.
class TopicSources {
 public:
  void follow(const Record& record) {
    if (record.name == cqrs::kRelayBegan.id()) stores_[NodeId{static_cast<std::uint32_t>(record.a)}] = record.peer;
  }
  NodeId store_behind(NodeId followed) const {
    const auto store = stores_.find(followed);
    return store == stores_.end() ? followed : store->second;
  }

 private:
  std::map<NodeId, NodeId> stores_;  // by the first node of the topic
};

}  // namespace orrery
