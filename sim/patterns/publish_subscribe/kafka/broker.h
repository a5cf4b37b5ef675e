// A broker of topics that are divided into partitions, after Kafka: it keeps copies of partitions, leads some of them,
// and coordinates consumer groups. A controller names the leaders (cluster.h); a single broker needs none.
//
//   a publisher's batch:  appended by the leader --every in-sync replica has it--> committed, consumers see it
//                            | acks: leader        | acks: all
//                            v                     v
//                         acknowledged          acknowledged
//
// The positions of consumer groups and the transactions of producers are messages too, in a partition of their own;
// whoever leads that one coordinates them all. Deviations from Kafka: it has one such partition for both; all topics
// of a broker group have the same settings and share one numbering of partitions (TopicSlot); and a transaction may
// reach several broker groups.
//
// What is written goes to the disk when `flush` is over, as an operating system has it: a crash loses the end of a log,
// and the copies make up for it.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/core/node.h"
#include "base/core/parameters.h"
#include "parts/calls/caller_set.h"
#include "parts/kit/system_graph.h"
#include "parts/pubsub/kafka/broker_messages.h"
#include "parts/pubsub/kafka/topic_view.h"
#include "parts/server/server.h"
#include "patterns/publish_subscribe/kafka/cluster.h"
#include "patterns/publish_subscribe/kafka/offset_retention.h"
#include "patterns/publish_subscribe/kafka/replica.h"
#include "patterns/publish_subscribe/kafka/transactions.h"

namespace orrery {

class Broker : public Node, private CallOwner {
 public:
  static const Parameters parameters;
  static const std::vector<Field> fields;
  static const std::vector<DomainEvent> events;
  static const std::vector<std::string_view> orders;
  static std::unique_ptr<Node> make(const ParameterValues& values);
  // Empty where the values agree; otherwise what must hold between which.
  static std::string contradiction(const ParameterValues& values);
  static std::string misfit(const GroupSpec& group);

  explicit Broker(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_restart(Context& ctx) override;
  void on_stop(Context& ctx) override;
  bool has_drained() const override;
  bool audit(Context& ctx, Audit& audit) override;
  void report_lag(LagSurvey& survey) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_reset(Context& ctx, NodeId peer) override;
  void on_order(Context& ctx, const Order& order) override;
  void on_configure(Context& ctx, std::span<const ConfigurationChange> changes) override {
    controller_.configure(ctx, changes);
  }

 protected:
  using Offset = pubsub::Offset;

  // The rules that safety rests on, so that a broken one can be put in their place and the checkers be held against it.
  virtual bool advance(pubsub::Replica& replica) const { return replica.advance(); }
  virtual void end_in_sync_request(pubsub::Replica& replica) const { replica.end_request(); }
  virtual bool may_commit(pubsub::GroupCoordinator::Answer answer) const;
  virtual pubsub::Assignment shared_out(const pubsub::Assignment& assignment) const { return assignment; }
  virtual pubsub::Isolation isolation_of(const pubsub::FetchMessages& fetch) const { return fetch.isolation; }

 private:
  // What follows when the log is committed up to `end`, or when this broker ceases to lead before.
  using Continuation = std::function<void(Context& ctx, bool is_committed)>;
  struct Awaited {
    Offset end = 0;
    Continuation then;
  };
  struct Reader {  // a consumer that waits for messages
    NodeId node = kNoNode;
    pubsub::FetchMessages fetch;
    Instant until;
  };
  struct Partition {
    explicit Partition(pubsub::Replica copy) : replica(std::move(copy)) {}
    pubsub::Replica replica;
    std::deque<Awaited> awaited;  // by their ends
    std::vector<Reader> readers;
    std::map<pubsub::BrokerPlace, pubsub::CopyLog> copiers;  // followers that wait for more
    Offset told_committed = 0;
    Offset saved_start = 0;  // the log start offset on the disk
    Instant asked;  // of a follower: when it last asked its leader for more
  };
  struct Group {
    pubsub::GroupCoordinator coordinator;
    std::map<pubsub::MemberId, NodeId> nodes;
    Instant gathering_since;
    std::int32_t partitions = 0;  // of all topics, as far as its members know
    pubsub::TopicId topic = 0;
  };
  // A group as its latest generation began. The next coordinator continues from it without a rebalance.
  struct LoggedGroup {
    Group group;
    Instant since;  // by the wall clock
  };
  using GroupPositions = std::map<NodeId, std::map<std::int32_t, Offset>>;
  // The latest entries of the coordination partition, as Kafka's log compaction leaves them.
  struct Coordination {
    void replay(const std::vector<pubsub::BatchPtr>& batches);
    GroupPositions positions, expired_positions;
    std::map<NodeId, LoggedGroup> groups;
    std::map<NodeId, std::set<std::int64_t>> parked_keys;
    std::map<std::int64_t, pubsub::Transaction> transactions;  // by producer
  };
  // What the controller is asked, by the ticket of the call.
  struct Question {
    Name what;
    std::int32_t partition = 0;
  };

  // Of all topics; partition() has kCoordination as well.
  std::int32_t partitions() const { return static_cast<std::int32_t>(partitions_.size()) + pubsub::kCoordination; }
  Partition& partition(std::int32_t n) { return partitions_[static_cast<std::size_t>(n - pubsub::kCoordination)]; }
  bool has_copy(std::int32_t n) const;
  bool leads(std::int32_t n) { return n < partitions() && partition(n).replica.leads(); }

  // The controller: broker.cpp.
  void ask_controller(Context& ctx, const Question& question, Operation operation);
  void on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) override;
  void on_heartbeat(Context& ctx);
  void report_to_controller(Context& ctx);
  void reconnect(Context& ctx, NodeId peer);
  void ask_for_in_sync(Context& ctx, std::int32_t n);
  void adopt(Context& ctx, std::int32_t n, const pubsub::Leadership& leadership);
  void on_described(Context& ctx, std::int32_t n, const pubsub::Leadership& leadership, std::int64_t partition_epoch);
  void notify_peers(Context& ctx) const;
  void grow(Context& ctx, std::int32_t partitions);
  void learn_partition(Context& ctx, std::int32_t n);
  void mark_clean_shutdown(Context& ctx);
  void show(Context& ctx);

  // Requests: broker_requests.cpp.
  void on_request(Context& ctx, NodeId caller, const ServiceCall& call);
  std::int32_t partition_for(const pubsub::MessageBatch& batch, std::int32_t topic);

  // Logs: broker_logs.cpp.
  void on_produce(Context& ctx, NodeId publisher, const pubsub::Produce& produce);
  pubsub::PartitionLog::Appended append(Context& ctx, std::int32_t n, const pubsub::MessageBatch& batch,
                                        NodeId publisher = kNoNode);
  void await(Context& ctx, std::int32_t n, Offset end, Continuation then);
  void write(Context& ctx, std::int32_t n, std::size_t from);
  void delete_old(Context& ctx);
  void save_log_start(Context& ctx, std::int32_t n);
  void compact(Context& ctx, std::int32_t n);
  void on_committed(Context& ctx, std::int32_t n);
  void on_fetch(Context& ctx, NodeId consumer, const pubsub::FetchMessages& fetch);
  bool answer_reader(Context& ctx, const Reader& reader, bool is_over);
  void answer_readers(Context& ctx, std::int32_t n);
  void await_readers(Context& ctx);
  void copy(Context& ctx, std::int32_t n);
  void on_copy(Context& ctx, NodeId follower, const pubsub::CopyLog& request);
  void answer_copiers(Context& ctx, std::int32_t n);
  void on_copied(Context& ctx, const pubsub::CopiedLog& copied);
  void end_leadership(Context& ctx, std::int32_t n);

  // Groups: broker_groups.cpp.
  void recall_coordination(Context& ctx);
  static void take_positions(const pubsub::Transaction& transaction, GroupPositions& positions);
  bool coordinates(Context& ctx, NodeId member_node, pubsub::MemberId member);
  void on_join(Context& ctx, NodeId node, const pubsub::JoinGroup& join);
  void on_leave(Context& ctx, const pubsub::LeaveGroup& leave);
  void on_group_heartbeat(Context& ctx, NodeId node, const pubsub::GroupHeartbeat& beat);
  void on_commit(Context& ctx, NodeId node, const pubsub::CommitOffsets& commit);
  // Whether the member's positions are taken; if not, the answer says why.
  pubsub::GroupCoordinator::Answer judge(Context& ctx, NodeId node, const pubsub::CommitOffsets& commit);
  void begin_generation(Context& ctx, NodeId id, Group& group, const pubsub::GroupCoordinator::Generation& generation);
  void tell(Context& ctx, NodeId id, const pubsub::GroupCoordinator::Generation& generation,
            std::optional<pubsub::MemberId> only);
  void settle_groups(Context& ctx);
  void note_gathering(Context& ctx, NodeId id, Group& group, bool was_gathering);
  void log_generation(Context& ctx, NodeId id, const Group& group);
  void await_expiry(Context& ctx);
  void expire_offsets(Context& ctx);

  // Transactions: broker_transactions.cpp.
  void on_transaction_request(Context& ctx, NodeId node, const pubsub::TransactionRequest& request);
  void keep(Context& ctx, const pubsub::Transaction& transaction, Continuation then);
  void end_transaction(Context& ctx, std::int64_t producer);
  void free_transaction(Context& ctx, pubsub::ProducerId producer, const pubsub::Transaction::Part& part);
  void write_markers(Context& ctx);
  void look_after_markers(Context& ctx);
  void on_write_marker(Context& ctx, NodeId coordinator, const pubsub::WriteMarker& marker);
  void on_marker_written(Context& ctx, const pubsub::MarkerWritten& written);
  void await_transactions(Context& ctx);
  pubsub::TopicView& view_of(Context& ctx, const std::string& topic);

  const std::vector<NameId> topics_;  // one kNoName if they are unnamed
  pubsub::Cluster::Settings cluster_;
  const bool deduplicates_;
  const Duration lag_max_, fetch_wait_, heartbeat_, flush_, retention_;
  const Duration initial_delay_, retention_check_;
  const pubsub::PartitionLog::SegmentLimits segment_;
  const bool has_controlled_shutdown_;
  const ParameterValues values_;
  CallerSet controller_;  // empty or one
  Server server_;
  std::int64_t cluster_number_ = 0;  // among the broker groups of its controller

  std::span<const NodeId> brokers_;
  pubsub::BrokerPlace self_ = 0;
  std::vector<Partition> partitions_;
  std::map<std::uint64_t, Question> questions_;
  std::int64_t last_question_ = 0;
  std::int64_t cluster_version_ = -1;
  pubsub::Cluster::Process process_;
  Instant retention_due_;
  bool is_registered_ = false;
  bool has_stopped_cleanly_ = false;
  bool owes_notice_ = false;            // LeadersChanged, once the controller has responded
  bool is_fenced_ = false;              // the controller has accepted the shutdown
  std::int32_t wanted_partitions_ = 0;  // by add-partitions
  bool wants_election_ = false;         // until the controller has responded to elect-preferred-leaders
  std::int64_t notified_version_ = -1;  // of the cluster, when this broker last reported a preferred election
  std::set<NodeId> refusing_;           // peers to reconnect to after a backoff

  std::map<NodeId, Group> groups_;                              // by the first node of the group
  GroupPositions positions_;                                    // committed by the group, by partition
  std::map<NodeId, std::set<std::int64_t>> parked_keys_;
  Coordination compacted_coordination_;
  pubsub::OffsetRetention offset_retention_;
  GroupPositions expired_positions_;  // only to report the cause of a reset

  struct Marker {  // that is on its way
    pubsub::ProducerId producer;
    pubsub::Transaction::Part part;
    NodeId leader = kNoNode;
    Instant sent;
  };
  pubsub::Transactions transactions_;
  std::set<std::int64_t> decided_;          // producers whose transaction ends, as the committed log says
  std::map<std::int64_t, Marker> markers_;  // by number
  std::int64_t last_marker_ = 0;
  std::map<std::string, pubsub::TopicView> views_;  // of the topics that transactions reach

  TimerId heartbeat_timer_, flush_timer_, readers_timer_, groups_timer_, transactions_timer_, markers_timer_,
      reconnect_timer_, expiry_timer_;
};

}  // namespace orrery
