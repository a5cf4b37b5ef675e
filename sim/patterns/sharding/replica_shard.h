// A shard that several nodes keep by a log that they agree on (Raft), as MongoDB's replica sets. Its ranges change
// hands as those of a single node do (shard.h), with each step a command in both logs:
//
//   the source's:  learn-ranges (a `next`)      ... writes go on ...       pause-range         learn-ranges (another's)
//   the target's:            take-in, take-in, take-in ...          take-in (the last changes)   learn-ranges (its own)
//
// The leader acts for all. Who leads next finds in the log how far the move is, and begins the copy anew, under a new
// epoch. What was handed over is deleted as soon as both logs have it, and writes for a paused range are refused, so
// that they are tried again.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "parts/data/migrator.h"
#include "parts/raft/raft.h"
#include "parts/sharding/sharding_messages.h"
#include "patterns/sharding/ordered_copy.h"
#include "patterns/sharding/owned_store.h"
#include "patterns/sharding/pending_orders.h"

namespace orrery {

class ReplicaShard : public Raft, private CopyOwner {
 public:
  static const Parameters& parameters();  // Raft's among them
  static const std::vector<Field>& fields();
  static const std::vector<DomainEvent>& events();
  static const std::vector<std::string_view>& orders();
  static std::unique_ptr<Node> make(const ParameterValues& values);

  explicit ReplicaShard(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_synced(Context& ctx, SyncId sync) override;
  void on_order(Context& ctx, const Order& order) override;
  void on_reset(Context& ctx, NodeId peer) override;

 private:
  // A command of its own in the log, and what follows once it is there.
  enum class Step : std::uint8_t { learn, pause, take_batch, clean };
  struct Proposed {
    Step step;
    NodeId source = kNoNode;  // of a batch
    CopyBatch batch = {};
  };

  ReplicaShard(const ParameterValues& values, sharding::OwnedStore* machine);  // takes it over

  std::span<const NodeId> servers(Context& ctx) const override;
  Result execute(const raft::Entry& entry, std::vector<StoredEvent>& published) override;
  void act(Context& ctx);
  void follow(Context& ctx);
  void on_map(Context& ctx, const sharding::MapTold& told);
  void learn_news(Context& ctx);
  void propose(Context& ctx, Proposed what, Operation operation, Bytes size);
  void on_proposed(Context& ctx, const ServiceAnswer& answer);
  void take_batch(Context& ctx, NodeId source, const CopyBatch& batch);
  NodeId shard_of(NodeId node) const;

  StateMachine::Part part_to_copy(const StateMachine::KeyTest& is_wanted) override;
  void send_batch(Context& ctx, NodeId target, CopyBatch batch) override;
  bool on_pause(Context& ctx) override;
  void on_copied(Context& ctx) override;

  const std::string directory_name_;
  const std::int64_t replicas_;
  const CopyRules copy_rules_;
  sharding::OwnedStore& store_;  // the machine that Raft feeds

  std::span<const NodeId> group_;  // all shards
  NodeId shard_ = kNoNode, directory_ = kNoNode;
  bool is_leading_ = false;
  bool has_caught_up_ = false;  // a command of its own came back: all that earlier leaders have committed is applied
  bool is_new_life_ = false;    // the directory has not heard that another leads
  bool is_informed_ = false;    // the log has its answer to that: no earlier copy can be committed any more
  bool has_learned_ = false;    // entries of the map that it has not acted on; they need not raise its epoch
  std::int64_t followed_ = 0;   // the epoch of the map that it acts by
  std::int64_t heard_to_ = 0;   // the epoch up to which the directory has told it everything
  std::vector<ShardMap::Entry> news_;  // that are not in the log yet
  sharding::SizesTold growth_;         // that the directory has not heard of
  TimerId ask_timer_;
  std::map<std::int64_t, Proposed> proposed_;  // by number
  std::int64_t last_number_ = 0;

  Migrator migrator_;
  std::optional<ShardMap::Entry> giving_;
  Instant paused_since_;
  Bytes values_in_batch_ = 0;
  TimerId commit_timer_;
  std::map<NodeId, NodeId> leaders_;  // of other shards
  CopyBatch sent_;
  CopiesTaken taken_;
  std::optional<sharding::EarlyBatch> early_;
  sharding::PendingOrders pending_orders_;
};

}  // namespace orrery
