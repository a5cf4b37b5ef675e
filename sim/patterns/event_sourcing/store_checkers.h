// What must hold of the log of an event store.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "parts/data/commit_history.h"
#include "parts/events/aggregate.h"
#include "parts/kit/checked_nodes.h"
#include "parts/kit/checker.h"
#include "patterns/event_sourcing/folded_log.h"

namespace orrery {

// Follows the log of one store.
class LogChecker : public Checker {
 public:
  explicit LogChecker(std::vector<NodeId> store) : store_(std::move(store)) {}
  bool reads_traffic() const final { return false; }
  void on_start(const RunInfo& info) override;
  void on_batch(const RecordBatch& batch) final;

 protected:
  // After the history has taken it.
  virtual void on_store(const Record& record, CommitHistory::Update update) = 0;
  const CommitHistory& history() const { return history_; }
  std::string store_name(const Record& record) const { return store_.name(record.node); }

 private:
  CheckedNodes store_;
  CommitHistory history_{CommitHistory::Index::none};
};

// The versions of each stream are 1, 2, 3 ...: none is left out, and none is given to two events.
class DenseVersions final : public LogChecker {
 public:
  using LogChecker::LogChecker;
  std::string name() const override { return "dense-versions"; }
  std::string claim() const override {
    return "The versions in an event stream are consecutive, with no gaps or duplicates";
  }
  std::string counts() const override { return "every stored event"; }

 private:
  void on_store(const Record& record, CommitHistory::Update update) override;
  std::map<std::int64_t, std::int64_t> versions_;  // by stream
};

// A store that comes back from a crash has the events that it had, and not others.
class ImmutableLog final : public LogChecker {
 public:
  using LogChecker::LogChecker;
  std::string name() const override { return "immutable-log"; }
  std::string claim() const override {
    return "The events that a store recovers after a crash are identical to those it wrote";
  }
  std::string counts() const override { return "every recovery of an event store"; }

 private:
  void on_store(const Record& record, CommitHistory::Update update) override;
};

// Folds the stream up to the version of each snapshot that is kept, with the function that its maker used.
class FaithfulSnapshots final : public LogChecker {
 public:
  using LogChecker::LogChecker;
  std::string name() const override { return "faithful-snapshots"; }
  std::string claim() const override {
    return "A snapshot equals the state obtained by replaying the stream up to the snapshot's version";
  }
  std::string counts() const override { return "every snapshot"; }

 private:
  struct Fold {
    Aggregate state;
    std::vector<std::int64_t> digests;  // after each event
  };
  void on_store(const Record& record, CommitHistory::Update update) override;
  void fold(const StoredEvent& event);
  std::map<std::int64_t, std::vector<Fold>> streams_;  // by schema, from 1
};

// No event brings an entity into a state that the rules of its kind forbid: whoever wrote it had decided on that state.
class ValidAggregates final : public LogChecker {
 public:
  using LogChecker::LogChecker;
  std::string name() const override { return "valid-aggregates"; }
  std::string claim() const override {
    return "No event breaks the business rule of the entity that it changes: an account balance never falls below 0";
  }
  std::string counts() const override { return "every stored account event"; }

 private:
  void on_store(const Record& record, CommitHistory::Update update) override;
  FoldedLog entities_;
};

}  // namespace orrery
