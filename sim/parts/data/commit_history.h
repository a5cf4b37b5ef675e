// The writes that stores have made, and those that crashes have erased again. This is the only decoder of these
// Records:
//
//   store                  a write               further details   after a restart
//   service with data      event_stored          value_stored      events_recalled; nothing if its disk is empty
//   event store            its domain event      effect_applied    log_recovered
//   replicated or sharded  write_committed, from any number of replicas
//
// A store on one node records a write before it is durable. A replicated store's commit is never erased: if a failover
// loses it and another write gets its version, the history keeps the first.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <vector>

#include "base/core/flat_table.h"
#include "base/core/sink.h"
#include "parts/data/state_machine.h"

namespace orrery {

inline constexpr std::uint32_t kNoCommit = 0xffffffffu;  // as an index in CommitHistory::commits()
inline constexpr std::int64_t kNoPosition = -1;

struct Commit {
  enum class Form : std::uint8_t { row, event, replicated };  // the three lines of the table above

  Form form = Form::row;
  NodeId store = kNoNode;   // in a history, a replicated or sharded store is the first node of its group
  NodeId writer = kNoNode;  // of an event: who appended it
  NameId name = kNoName;    // of the Record that made it
  std::int64_t entity = 0;
  std::int64_t version = 0;
  std::int64_t position = kNoPosition;  // in the store's log, if it has a single one
  std::int64_t value = 0;               // of an event or an audited row
  Origin origin = {};
  IdempotencyKey effect = 0;  // of an event
  Instant time = {};
  RecordId made = {};
  RecordId erased = {};            // the restart or recovery that lost it; 0: none
  std::uint32_t ordinal = 0;       // among the store's commits of the entity, from 1
  std::uint32_t twin = kNoCommit;  // the next commit with this entity and version, from any store

  bool is_erased() const { return erased != RecordId{}; }
  // Requires Form::event.
  StoredEvent event() const;
};

// The write that a Record reports, for a reader that needs no history. A row has no version yet, an event has no
// position and no origin, and every replica's report counts.
std::optional<Commit> reported_write(const Record& record);
// The entity, version and value of a row, which a service with `data_audit` records after the write.
std::optional<Commit> audited_write(const Record& record);

// As reported_write(), but it gives an event later, with the Record that has its origin.
class WritesWithOrigin {
 public:
  std::optional<Commit> follow(const Record& record);

 private:
  std::optional<Commit> event_;
};

class CommitHistory {
 public:
  // What a Record has changed.
  struct Update {
    enum Kind : std::uint8_t {
      none,
      appended,    // `commit` is new
      attributed,  // the events from `commit` on have their origin and effect now
      audited,     // the row `commit` has its value now
      recovered,   // the store's log is as long as it is on disk
    };
    Kind kind = none;
    std::uint32_t commit = kNoCommit;
  };
  // A reader of event stores that never looks an entity up saves the memory and time of the index.
  enum class Index : std::uint8_t { by_entity, none };

  static std::vector<Name> write_and_recovery_events();
  static std::uint64_t key_of(NodeId store, std::int64_t entity, std::int64_t version = 0) {
    return static_cast<std::uint64_t>(Digest().add(index(store)).add(entity).add(version).value());
  }

  explicit CommitHistory(Index index = Index::by_entity) : index_(index) {}
  void on_start(std::span<const RunInfo::NodeInfo> nodes);
  // Takes any Record, in order. It reads events and restarts.
  Update follow(const Record& record);
  // Call at the end of the run: a store that has restarted without recovering anything has lost its log.
  void finish();
  // Frees the first `count` commits, and renumbers the others. It needs the index and a history of one store. Each of
  // these commits must be erased, or be durable and have its ordinal as its version.
  void forget(std::uint32_t count);
  // By entity: the latest commit that was freed. The store also has all its earlier versions.
  const std::map<std::int64_t, Commit>& forgotten() const { return forgotten_; }
  bool is_forgotten(std::int64_t entity, std::int64_t version) const;

  // In the order of their Records, the erased ones too. References are valid until the next follow().
  std::span<const Commit> commits() const { return commits_; }
  // What a store on one node holds now, oldest first.
  std::vector<Commit> log(NodeId store) const;
  std::int64_t log_length(NodeId store) const {
    return std::ssize(stores_[index(store)].log) + stores_[index(store)].forgotten;
  }
  NodeId first_of_group(NodeId node) const { return stores_[index(node)].first_of_group; }

  // The functions below need the index, and ignore erased commits.
  // nullptr if the store has no such commit.
  const Commit* find(NodeId store, std::int64_t entity, std::int64_t version) const;
  // The commit of `preferred` if it has one, otherwise the first of any store, or kNoCommit.
  std::uint32_t index_of(std::int64_t entity, std::int64_t version, NodeId preferred = kNoNode) const;
  // The highest version of the entity in the store; 0 if it has none.
  std::int64_t version_of(NodeId store, std::int64_t entity) const { return stream_of(store, entity).version; }
  // The number of commits of the entity in all stores.
  std::int64_t count(std::int64_t entity) const { return entity_of(entity).commits; }
  // Whether several stores have changed the entity, each counting its own versions.
  bool is_merged(std::int64_t entity) const { return entity_of(entity).is_merged; }

 private:
  struct Store {
    NodeId first_of_group = kNoNode;
    std::vector<std::uint32_t> log = {};
    std::size_t detailed = 0;     // the entries of `log` whose further details have been recorded
    RecordId restarted = {};      // while it has not reported what it recovered
    std::uint32_t forgotten = 0;  // the entries that preceded `log`
  };
  struct Stream {  // one entity in one store
    std::int64_t version = 0;
    std::uint32_t commits = 0;
  };
  struct Entity {
    NodeId store = kNoNode;
    std::uint32_t commits = 0;
    bool is_merged = false;
  };

  Update append(Store& store, Commit commit);
  Update attribute(Store& store, const Record& record);
  void add_to_index(Commit& commit);
  void link_twin(const Commit& commit, std::uint32_t number);
  void truncate(Store& store, std::size_t length, RecordId cause);
  Stream stream_of(NodeId store, std::int64_t entity) const;
  Entity entity_of(std::int64_t entity) const;

  Index index_;
  std::vector<Store> stores_;  // by node
  std::vector<Commit> commits_;
  std::map<std::int64_t, Commit> forgotten_;
  FlatTable<std::uint32_t> first_twins_;  // by entity and version
  FlatTable<Stream> streams_;
  FlatTable<Entity> entities_;
};

}  // namespace orrery
