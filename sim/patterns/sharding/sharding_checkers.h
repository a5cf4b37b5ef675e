// What must hold while data moves: one owner for each key, nothing acknowledged is lost or done twice, what left has
// arrived, and nothing moves without need.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/core/flat_table.h"
#include "base/core/packed_rows.h"
#include "parts/data/shard_map.h"
#include "parts/kit/checked_nodes.h"
#include "parts/kit/checker.h"
#include "parts/kit/node_kind.h"

namespace orrery::sharding {

std::vector<std::unique_ptr<Checker>> shard_checkers(const CheckedGroup& group);
std::vector<std::unique_ptr<Checker>> replica_shard_checkers(const CheckedGroup& group);
std::vector<std::unique_ptr<Checker>> directory_checkers(const CheckedGroup& group);

// Reads `range_placed` and `stored`: whoever writes a key has it from the directory.
class OneOwner final : public Checker {
 public:
  // `replicas` nodes make up a shard.
  OneOwner(std::vector<NodeId> shards, std::vector<NodeId> directories, std::int64_t replicas = 1)
      : shards_(std::move(shards)), directories_(std::move(directories)), replicas_(replicas) {}
  std::string name() const override { return "one-owner"; }
  std::string claim() const override {
    return "A key is written only by the shard that the shard directory currently lists as its owner";
  }
  std::string counts() const override { return "writes applied by shards"; }
  void on_start(const RunInfo& info) override {
    shards_.on_start(info);
    directories_.on_start(info);
  }
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override;

 private:
  CheckedNodes shards_, directories_;
  const std::int64_t replicas_;
  ShardMap map_{ShardMap::kEnd};
  FlatTable<std::int64_t> written_;  // by key: the latest version that was written by its owner
};

// Reads the clients' `get-many` operations. The response says how many keys the shards have read.
class AllKeysRead final : public Checker {
 public:
  explicit AllKeysRead(std::vector<NodeId> clients) : clients_(std::move(clients)) {}
  std::string name() const override { return "all-keys-read"; }
  std::string claim() const override {
    return "A successful read of several keys (get-many) covers as many keys as the client asked for, however many "
           "shards hold them";
  }
  std::string counts() const override { return "successful get-many operations"; }
  void on_start(const RunInfo& info) override { clients_.on_start(info); }
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override;

 private:
  CheckedNodes clients_;
  std::map<std::pair<NodeId, std::int64_t>, std::int64_t> asked_;  // by client and operation: the number of keys
};

// Reads `batch_sent` and `batch_received`: what arrives was sent, in full.
class BytesReconcile final : public Checker {
 public:
  explicit BytesReconcile(std::vector<NodeId> shards) : shards_(std::move(shards)) {}
  std::string name() const override { return "bytes-reconcile"; }
  std::string claim() const override {
    return "When data moves between shards, each batch arrives with the size that was sent, and is stored no more "
           "often than it was sent";
  }
  std::string counts() const override { return "migration batches applied"; }
  void on_start(const RunInfo& info) override { shards_.on_start(info); }
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override;

 private:
  using Batch = std::pair<NodeId, std::pair<std::int64_t, std::int64_t>>;  // source, copy, number
  CheckedNodes shards_;
  std::map<Batch, std::int64_t> sent_;
};

// Reads what the directory orders: between two changes of the shards no range moves twice, nor to where it is.
class NeedlessMoves final : public Checker {
 public:
  explicit NeedlessMoves(std::vector<NodeId> directories) : directories_(std::move(directories)) {}
  std::string name() const override { return "no-needless-move"; }
  std::string claim() const override {
    return "A chunk (group of keys) never migrates to the shard that already owns it, and migrates at most once each "
           "time a shard is added or removed";
  }
  std::string counts() const override { return "changes of chunk ownership"; }
  void on_start(const RunInfo& info) override { directories_.on_start(info); }
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override;

 private:
  CheckedNodes directories_;
  ShardMap map_{ShardMap::kEnd};
  std::int64_t change_ = 0;  // of the shards, counted
  // A move counts for the change that it was ordered for, however late it ends.
  struct Ordered {
    std::int64_t epoch = 0, change = 0;
  };
  std::int64_t change_of(const RangePlacement& placed);
  std::map<std::int64_t, std::int64_t> given_up_;  // changes that place pieces without a move, by their last epoch
  std::map<std::int64_t, std::vector<Ordered>> ordered_;  // by where a range begins: moves that have not ended
  std::map<std::int64_t, std::int64_t> moved_;            // likewise: the change of its last move
};

// Reads `range_placed`, and judges when all has moved: no shard has more pieces than the bound allows.
class LoadBound final : public Checker {
 public:
  // Of placements whose positions are the pieces.
  LoadBound(std::vector<NodeId> directories, double load_max, std::int64_t pieces)
      : directories_(std::move(directories)), load_max_(load_max), pieces_(pieces) {}
  std::string name() const override { return "load-bound"; }
  std::string claim() const override {
    return "No shard owns more chunks (groups of keys) than the `load_max` setting times the mean per shard, rounded "
           "up";
  }
  std::string counts() const override { return "placements checked before and after resharding"; }
  void on_start(const RunInfo& info) override;
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override;

 private:
  void judge(const Record& record);
  CheckedNodes directories_;
  std::vector<std::string> names_;  // of all nodes
  const double load_max_;
  const std::int64_t pieces_;
  bool is_moving_ = false;
  ShardMap map_{ShardMap::kEnd};
};

// Reads `redirected` of those who call the shards.
class RedirectsBounded final : public Checker {
 public:
  RedirectsBounded(std::vector<NodeId> callers, const std::vector<NodeId>& shards)
      : callers_(std::move(callers)), shards_(shards), redirects_max_(std::ssize(shards)) {}
  std::string name() const override { return "redirects-bounded"; }
  std::string claim() const override {
    return "No request attempt is redirected more times than there are shard nodes";
  }
  std::string counts() const override { return "redirects"; }
  void on_start(const RunInfo& info) override { callers_.on_start(info); }
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override;

 private:
  CheckedNodes callers_, shards_;
  const std::int64_t redirects_max_;
  PackedMap<3, 2> latest_;   // by operation, client and caller: the number of the attempt, and its redirects
  FlatTable<bool> divided_;  // operations that are several calls
};

}  // namespace orrery::sharding
