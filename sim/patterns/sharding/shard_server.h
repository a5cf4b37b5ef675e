// What every shard is, however its data changes hands: workers behind a queue, a state machine with the effects that
// it knows of, and a log of both on the disk. How ranges move is for those who are made of it: shard.h, redis_shard.h.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/core/distribution.h"
#include "base/core/node.h"
#include "base/core/slab.h"
#include "parts/data/change_log.h"
#include "parts/data/data.h"
#include "parts/data/synced_disk.h"
#include "parts/server/server.h"
#include "parts/server/worker_pool.h"
#include "parts/sharding/sharding_messages.h"
#include "patterns/sharding/hot_key.h"
#include "patterns/sharding/pending_orders.h"
#include "patterns/sharding/shard_fence.h"

namespace orrery {

class ShardServer : public Node {
 public:
  explicit ShardServer(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_restart(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_synced(Context& ctx, SyncId sync) override;
  void on_order(Context& ctx, const Order& order) override;
  void on_reset(Context& ctx, NodeId peer) override;
  void on_stop(Context& ctx) override { disk_.begin_sync(ctx); }
  bool has_drained() const override { return server_.is_idle() && disk_.is_durable(disk_.latest()); }
  bool audit(Context& ctx, Audit& audit) override;

 protected:
  using Range = ShardMap::Range;
  using Chore = std::function<void(Context&)>;

  using Written = Data::Change;  // what the log on the disk is made of

  // Whether calls for the position have to wait until somebody else has said whose it is.
  virtual bool is_held(std::int64_t position) const = 0;
  virtual bool holds_writes() const { return false; }  // at every position
  // What a call is answered that is not for this shard, or not now; nothing where it is carried out.
  virtual std::optional<Result> refusal(const ServiceCall& call, std::int64_t position) const = 0;
  // The call had its effect before, here or at an earlier owner of its key.
  virtual bool has_done(const ServiceCall& call) const {
    return data_.effects().has(call.origin, call.idempotency_key);
  }
  // An answer may go out when this is on the disk.
  virtual SyncedDisk::Write awaited() const { return disk_.latest(); }
  virtual void begin_sync(Context& ctx) { disk_.begin_sync(ctx); }
  // The directory has told of the range: it is news.
  virtual void on_range(Context& ctx, const ShardMap::Entry& before, const ShardMap::Entry& entry) = 0;
  virtual void on_event(const StoredEvent&) {}
  virtual void on_durable(Context&) {}
  // Something was written into the log.
  virtual void on_kept(Context&, const Written&, Bytes /*size*/) {}
  virtual bool is_in_a_hurry() const { return map_.is_empty(); }  // to hear the map
  virtual bool splits() const { return true; }                    // its ranges can be cut anew
  virtual Name hand_over() const = 0;                             // a word of sharding::kMoving
  virtual bool owns(std::int64_t position) const { return map_.owner(position) == self_; }
  virtual bool has(const ShardMap::Entry& entry) const { return entry.owner == self_; }  // of its own map
  // Records from the start that lie here although they are not, or not yet, its own.
  virtual std::int64_t others_items() const { return 0; }

  void learn(Context& ctx, const ShardMap::Entry& entry);
  void ask_soon(Context& ctx);
  // A worker reads or takes in so much of a copy, and then does the chore.
  void work_on(Context& ctx, Bytes copied, Chore chore);
  // The worker whose chore is being done waits, or does so no more.
  void hold_worker() { pool_.hold(); }
  void free_worker(Context& ctx);
  void let_held_go_on(Context& ctx);
  void keep(Context& ctx, const Written& written, Bytes size);
  std::int64_t log_length(Context& ctx) const;  // of everything that was ever written
  // Of the log's last entries, those that clients wrote. Entries that a snapshot has replaced count as such.
  std::int64_t writes_among_last(Context& ctx, std::int64_t entries) const;
  Bytes size_of(Range range) const;          // of all that lies there
  Bytes data_size() const { return size_; }  // of what it owns
  void weigh_anew() { is_weight_old_ = true; }
  virtual void show(Context& ctx);

  NodeId self_ = kNoNode, directory_ = kNoNode;
  sharding::Keyspace keyspace_;
  ShardMap map_;  // as far as it knows
  Data data_;
  SyncedDisk disk_;
  std::unique_ptr<ChangeFeed> changes_;  // null if nobody follows the shards

 private:
  // What waits for a worker, has one, or waits for its range or the disk: a call, or a chore.
  struct Request {
    NodeId from = kNoNode;
    ServiceCall call = {};
    Instant deadline = Instant::max();
    Bytes copied = 0;
    Chore chore = {};
  };
  struct Kept {
    StateMachine::Part data;
    std::size_t log_length = 0;  // the entries that it holds
    ChangeLog changes = {};
    std::int64_t committed = 0;  // of `changes`: recorded as store::kCommitted
  };
  struct Reply {
    SyncedDisk::Write write;
    std::uint32_t slot;
    Result result;
  };

  void open_feed(const Context& ctx);
  void add_to_feed(const Written& written);
  void fold_log(Storage& storage);
  void ask_for_map(Context& ctx);
  void tell_sizes(Context& ctx);
  std::int64_t middle_of(Range range) const;
  void on_map(Context& ctx, const sharding::MapTold& told);
  void on_call(Context& ctx, NodeId from, const ServiceCall& call);
  void enqueue(Context& ctx, Request request);
  void take_up(Context& ctx);
  Duration time_for(Context& ctx, const Request& request);
  void on_served(Context& ctx, std::uint32_t slot);
  void carry_out(Context& ctx, std::uint32_t slot);
  Bytes size_of_new(const StateMachine::KeyTest& is_wanted) const;
  Result read(const Operation& operation) const;
  Result count(const Operation& operation) const;
  std::int64_t records_in(Range range) const;
  Result write(Context& ctx, const Request& request);
  Result raise(Context& ctx, const sharding::ShardFence& fence);
  void answer_durable(Context& ctx);
  void answer(Context& ctx, std::uint32_t slot, const Result& result);
  void count_new(const StoredEvent& event);
  void weigh();

  const std::string directory_name_;
  const std::int64_t replicas_;
  const SystemGraph& system_;
  const double copy_speed_;  // bytes per second; 0: copying costs no work
  const bool counts_owned_;  // or all that it holds
  const Duration fetch_time_;
  const Bytes memory_;  // 0: whatever it needs
  const Distribution disk_time_;
  const bool compacts_;

  std::int64_t heard_to_ = 0;  // the epoch of the last whole map
  bool is_new_life_ = true;
  TimerId ask_timer_;
  sharding::PendingOrders pending_orders_;

  Server server_;
  WorkerPool pool_;
  Slab<Request, 8> requests_;
  std::vector<std::uint32_t> held_;
  std::deque<Reply> replies_;
  std::deque<std::pair<SyncedDisk::Write, std::int64_t>> feed_ends_;  // that hold once the write is durable

  std::map<std::int64_t, Bytes> grown_;  // by position: values of new keys that the directory has not heard of
  sharding::HotKey hot_key_;
  bool is_weight_old_ = false;
  std::int64_t share_ = 0;  // of the positions, in percent
  Bytes size_ = 0;          // of what it owns
  Bytes in_files_ = 0;      // with the holes that deletions have left
};

}  // namespace orrery
