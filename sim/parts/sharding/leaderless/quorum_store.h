// A store without a leader, after Dynamo (SOSP 2007): each key is kept by N nodes, a write is done
// when W of them have it, and a read answers the latest of what the first R have. Where R + W > N a read meets every
// write that was done before it.
//
//   client --> any node, which coordinates:
//     put, delete --QuorumWrite--> the key's N nodes --QuorumWritten--> W of them: answered
//     get         --QuorumRead---> the key's N nodes --QuorumRow------> R of them: the latest is answered
//
// A version is the coordinator's wall clock, or one more than the latest version that it has seen if that is later. The
// later version wins. The outcome of a request that times out is unknown. `like: cassandra` selects CassandraNode.
//
// A node that joins or leaves changes the ring by itself, in steps that every node has heard of before the next begins:
//
//   writes go to the old owners and the new --> rows are copied --> reads go to the new --> the old are forgotten
//
// Every node that has a row sends it to its new owner, a batch at a time. Of two nodes that begin a change at once the
// first of the group goes on, and the other one begins anew afterwards.
//
// What is deleted leaves a marker, which is dropped when it is older than `grace`. A copy that has missed the deletion
// until then brings the row back with the next repair.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "base/core/flat_table.h"
#include "base/core/node.h"
#include "base/core/parameters.h"
#include "base/core/slab.h"
#include "parts/data/synced_disk.h"
#include "parts/server/server.h"
#include "parts/sharding/leaderless/quorum_events.h"
#include "parts/sharding/leaderless/row_table.h"
#include "parts/sharding/leaderless/token_ring.h"

namespace orrery {

class QuorumStore : public Node {
 public:
  static const Parameters parameters;  // of the kind, with `like: cassandra` too

  explicit QuorumStore(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_restart(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_synced(Context& ctx, SyncId sync) override;
  void on_reset(Context& ctx, NodeId peer) override;
  void on_order(Context& ctx, const Order& order) override;
  bool has_drained() const override { return server_.is_idle() && unsaid_.empty(); }
  bool audit(Context& ctx, Audit& audit) override;

 protected:
  // How many answers a request waits for: a rule of its own, so that a broken one can be put in its place.
  virtual std::int64_t needed(bool is_write) const { return is_write ? writes_ : reads_; }
  // Whether writes go to the owners of a ring that is to come as well.
  virtual bool writes_to_both() const { return true; }
  // Whether a step of the ring waits for the requests that began before it.
  virtual bool waits_for_older_requests() const { return true; }

 private:
  using Row = RowTable::Row;
  struct Request {
    NodeId from = kNoNode;
    ReturnAddress to;
    Origin origin;
    Operation operation;
    std::int64_t number = 0;           // 0: the slot is free
    std::vector<NodeId> owners, next;  // whom it asks; `next` of a ring that is to come
    std::int64_t answers = 0, answers_of_next = 0;
    Row latest;
    TimerId timer;
  };
  // Something that is sent after the time that it takes, or that is durable.
  struct Later {
    NodeId to = kNoNode;
    std::variant<QuorumWrite, QuorumWritten, QuorumRead, QuorumRow, RingTold, RingHeard, RowsTaken, ChangeTaken>
        message;
  };
  // The rows that another node gains, sent in the order of their keys.
  struct Stream {
    std::optional<std::int64_t> taken_to = {};  // the last key that has arrived
    Instant sent = {};                          // the batch that is on its way
    Duration patience;                          // after which that batch is sent again
  };

  void recall(Context& ctx);
  void on_call(Context& ctx, NodeId from, const ServiceCall& call);
  void on_answer(Context& ctx, NodeId from, std::uint32_t slot, std::int64_t number, const Row& row);
  void end(Context& ctx, std::uint32_t slot, const Result& result);
  void keep(Context& ctx, const QuorumWrite& write);
  bool take(const QuorumWrite& write);
  void say_when_durable(Context& ctx, Later later);
  template <class M>
  void send_after(Context& ctx, NodeId to, const Distribution& time, M message);

  // Of a ring that changes, and of repairs: quorum_ring.cpp.
  void recall_ring(Context& ctx);
  void keep_orders(Context& ctx);
  void pass_orders_on(Context& ctx);
  void on_asked(Context& ctx, NodeId from, const AskChange& asked);
  void say_heard(Context& ctx);
  void change(Context& ctx);
  void adopt(Context& ctx, const QuorumRing& ring);
  void begin_step(Context& ctx, QuorumRing ring);
  void tell(Context& ctx);
  void record_changing_arcs(Context& ctx, const DomainEvent& event) const;
  void on_told(Context& ctx, NodeId from, const QuorumRing& ring);
  void keep_ring(Context& ctx, const QuorumRing& ring);
  void on_heard(Context& ctx, NodeId from, const RingHeard& heard);
  void copy_rows(Context& ctx, NodeId from, std::int64_t epoch);
  bool send_batch(Context& ctx, NodeId to, Stream& stream);
  void on_rows_taken(Context& ctx, NodeId from, const RowsTaken& taken);
  void ask_again(Context& ctx);
  void plan_repair(Context& ctx);
  void repair(Context& ctx);
  void send_rows(Context& ctx, NodeId to, std::int64_t epoch, std::vector<QuorumWrite> rows) const;
  void take_rows(Context& ctx, NodeId from, const std::vector<QuorumWrite>& rows);

  const std::int64_t copies_, reads_, writes_, initial_members_;
  const Duration timeout_;
  const Distribution write_time_, written_time_, read_time_, row_time_;
  const Bytes value_size_;
  const Duration repair_every_;  // 0: never

  Server server_;
  QuorumRing ring_;
  TokenRing now_, next_;
  std::optional<bool> wants_;               // to join (true) or to leave, until that is done
  std::set<NodeId> unheard_;                // of the node that changes the ring: who has not answered
  bool is_copying_ = false;                 // what they are asked for are rows
  std::map<NodeId, Stream> streams_;        // of this step of the ring, until their last row has arrived
  std::map<NodeId, bool> orders_;           // an operator's, until their nodes have them: whether to join
  std::int64_t open_ = 0, older_open_ = 0;  // requests; those of them that began before this step of the ring
  std::int64_t last_older_ = 0;             // the number of the last one that did
  TimerId order_timer_, ring_timer_, repair_timer_;

  RowTable rows_;
  Slab<Request, 8> requests_;
  FlatTable<std::uint32_t> timeouts_;  // by timer
  FlatTable<std::uint32_t> delays_;    // by timer: the place in later_
  Slab<Later, 8> later_;
  SyncedDisk disk_;
  std::vector<std::pair<SyncedDisk::Write, Later>> unsaid_;  // until the write is durable
  std::int64_t first_number_ = 0, last_number_ = 0;          // of the requests since it started
  std::int64_t last_version_ = 0;
};

}  // namespace orrery
