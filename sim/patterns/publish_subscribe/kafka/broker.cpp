// What a broker is told by its controller: who leads which partition.
#include "patterns/publish_subscribe/kafka/broker.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "base/core/check.h"
#include "base/core/labels.h"
#include "parts/calls/call_events.h"
#include "parts/calls/expiry.h"
#include "parts/protocol/reset_after.h"
#include "parts/protocol/service_events.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/publishing.h"
#include "patterns/publish_subscribe/kafka/broker_names.h"
#include "patterns/publish_subscribe/kafka/cluster_machine.h"

namespace orrery {

using namespace pubsub;

namespace {

constexpr Name kPartitionCount{"partition-count"};
constexpr Name kCleanShutdown{"clean-shutdown"};  // the start time of the process that wrote it
constexpr std::int64_t kTotalPartitionsMax = LogPlace::kPartitionsMax - 1;
constexpr Duration kReconnectBackoff = Duration::milliseconds(100);

std::vector<std::string> topic_names(const ParameterValues& values) { return topics_of({"", nullptr, values}); }

std::vector<NameId> topic_ids(const ParameterValues& values) {
  std::vector<NameId> ids;
  for (const std::string& name : topic_names(values)) ids.push_back(name_id(name));
  if (ids.empty()) ids.push_back(kNoName);
  return ids;
}

std::string topics_contradiction(const ParameterValues& values) {
  const std::vector<std::string> names = topic_names(values);
  for (const std::string& name : names) {
    if (!read_topic_name(name))
      return fmt::format("topics lists '{}', which is not a valid name; write topics: [orders, mails]", name);
    if (std::ranges::count(names, name) > 1) return fmt::format("topics lists '{}' twice", name);
  }
  if (std::ssize(names) * values.integer("partitions") <= kTotalPartitionsMax) return {};
  return fmt::format("{} topics with {} partitions each exceed the limit of {} partitions for a broker group",
                     names.size(), values.integer("partitions"), kTotalPartitionsMax);
}

}  // namespace

const Parameters Broker::parameters{
    reset_after_setting("30s"),
    pubsub::kDeduplicateCalls,
    {"topics", ParameterType::text, "none", "",
     "Names of the topics, such as [orders, mails]. A link names one as GROUP/TOPIC and a call with `topic`; the "
     "default is the first. With none, the group has one unnamed topic"},
    {"partitions", ParameterType::integer, "1", "1..998",
     "Number of partitions in each topic; each key maps to one partition (Kafka's num.partitions: 1)",
     against(harms::kBacklog, "<partitions*4>")},
    {"replication_factor", ParameterType::integer, "1", "1..16",
     "Number of replicas of each partition, including the leader (Kafka's default.replication.factor: 1)",
     against(harms::kLoss | harms::kStalls, "3")},
    {"offsets_replication", ParameterType::integer, "3", "1..16",
     "Number of replicas of the committed offsets and of the transactions' state, up to the number of brokers; used "
     "only with a controller (Kafka's offsets.topic.replication.factor: 3)"},
    {"min_in_sync", ParameterType::integer, "1", "1..16",
     "Minimum number of in-sync (up-to-date) replicas, including the leader, that a partition needs to commit a "
     "message or a consumer's position (Kafka's min.insync.replicas: 1)",
     trade_off(harms::kLoss | harms::kRequests, "2|1", "1: an acknowledged message can rest on one replica")},
    {"unclean_election", ParameterType::boolean, "false", "",
     "Whether a replica that has fallen behind may become partition leader when no up-to-date replica is available. "
     "This can lose committed messages (Kafka's unclean.leader.election.enable: false)",
     against(harms::kLoss, "false",
             "true: may elect an outdated replica|"
             "false: elects only in-sync replicas[, and refuses writes without one]")},
    {"auto_leader_rebalance", ParameterType::boolean, "true", "",
     "Whether the controller periodically moves each partition's leadership back to its preferred (first) replica, if "
     "that is in sync. With false, only `elect-preferred-leaders` does so (Kafka's auto.leader.rebalance.enable: "
     "true)"},
    {"leader_imbalance_check", ParameterType::duration, "300s", "1ms..24h",
     "Time from a change of leader until the controller tries to restore the preferred leaders, and between its "
     "attempts (Kafka's leader.imbalance.check.interval.seconds: 300s)"},
    {"controlled_shutdown", ParameterType::boolean, "true", "",
     "Whether a broker that is stopped first has the controller move its partitions to in-sync replicas. With false, "
     "they have no leader until `session` ends (Kafka's controlled.shutdown.enable: true)",
     against(harms::kStalls, "true")},
    {"lag_max", ParameterType::duration, "30s", "1ms..1h",
     "Time for which a replica may lag behind its partition leader before it no longer counts as in sync (up to date) "
     "(Kafka's replica.lag.time.max.ms: 30s)"},
    {"heartbeat", ParameterType::duration, "2s", "1ms..1h",
     "Interval between a broker's heartbeats to the controller, the node that detects broker failures (Kafka's "
     "broker.heartbeat.interval.ms: 2s)"},
    {"session", ParameterType::duration, "9s", "1ms..1h",
     "Time without a heartbeat from a broker after which the cluster's controller declares that broker failed (Kafka's "
     "broker.session.timeout.ms: 9s)",
     against(harms::kStalls, "<heartbeat*2>")},
    {"fetch_wait", ParameterType::duration, "500ms", "1ms..1h",
     "Maximum time for which a consumer's fetch request waits for new messages (Kafka's fetch.max.wait.ms: 500ms)"},
    {"initial_delay", ParameterType::duration, "3s", "0ms..1h",
     "Time for which a new consumer group waits for more members before partitions are first assigned to its consumers "
     "(Kafka's group.initial.rebalance.delay.ms: 3s)"},
    {"retention", ParameterType::duration, "none", "1ms..8760h",
     "Age at which messages are deleted, whether consumed or not; checked at each flush. If unset, messages are kept "
     "forever (Kafka's retention.ms: 168h, 7 days)",
     against(harms::kLoss, "none", "deletes messages after {0}")},
    {"retention_check", ParameterType::duration, "0ms", "0ms..8760h",
     "Minimum time between two checks for expired messages (Kafka's log.retention.check.interval.ms: 5min)"},
    {"segment_size", ParameterType::size, "1B", "1B..2GiB",
     "Size at which a partition begins a new log segment. `retention` deletes a segment only when all its messages "
     "have expired (Kafka's segment.bytes: 1GiB)"},
    {"segment_time", ParameterType::duration, "168h", "1ms..8760h",
     "Age at which a partition begins a new log segment, whatever its size (Kafka's segment.ms: 168h)"},
    {"offsets_retention", ParameterType::duration, "none", "1ms..8760h",
     "Time for which a consumer group without members keeps its committed offsets. After that, its consumers begin at "
     "their `start_from`, and so repeat or skip messages. If unset, offsets are kept forever (Kafka's "
     "offsets.retention.minutes: 168h, 7 days)",
     against(harms::kLoss | harms::kRepeats, "none", "deletes the offsets of an empty group after {0}")},
    {"offsets_retention_check", ParameterType::duration, "10min", "1ms..8760h",
     "Interval at which the group coordinator deletes expired offsets; used only with `offsets_retention` (Kafka's "
     "offsets.retention.check.interval.ms: 10min)"},
    {"flush", ParameterType::duration, "1s", "1ms..1h",
     "Interval at which a broker's writes reach the disk; a crash can lose later writes. The default is not Kafka's: "
     "its flush.ms and flush.messages are unlimited, which leaves flushing to the operating system. For Linux's "
     "default write-back delay, use 30s",
     against(harms::kLoss, "<flush/100>")},
};
const std::vector<Field> Broker::fields{kBrokerRole, kPartitionsLed};
const std::vector<DomainEvent> Broker::events =
    calls::events_with({kPartitionLed,         kCoordinates,        kMessageStored,
                        kMessagesDeleted,      kCommittedTo,        kLogCut,
                        kInSyncChanged,        kRebalanceBegan,     kRebalanceEnded,
                        kMemberEvicted,        kCommitRefused,      kOffsetCommitted,
                        kTransactionReached,   kTransactionMarked,  kProducerBegan,
                        kTransactionCommitted, kTransactionAborted, kMessageReceived,
                        kMessageConfirmed,     kLeadersUnchanged,   service::kErrorAnswered,
                        kOffsetsExpired});
const std::vector<std::string_view> Broker::orders{kAddPartitions.text(), kElectPreferredLeaders.text()};

std::unique_ptr<Node> Broker::make(const ParameterValues& values) { return std::make_unique<Broker>(values); }

std::string Broker::contradiction(const ParameterValues& values) {
  if (values.calls().size() > 1) return "a broker can call only one group, its controller";
  if (values.integer("replication_factor") > 1 && values.calls().empty())
    return "replication_factor above 1 requires a controller: add a group of kind controller. If there are several, "
           "choose one with calls: { GROUP: { timeout: 500ms, balance: leader } }";
  if (values.integer("min_in_sync") > values.integer("replication_factor"))
    return fmt::format("min_in_sync ({}) must not exceed replication_factor ({})", values.integer("min_in_sync"),
                       values.integer("replication_factor"));
  if (values.duration("heartbeat") >= values.duration("session"))
    return "heartbeat must be shorter than session, or healthy brokers time out";
  for (const std::string_view path : {"auto_leader_rebalance", "leader_imbalance_check", "controlled_shutdown"})
    if (values.calls().empty() && values.text(path) != parameters.find(path)->default_text)
      return fmt::format("{} requires a controller, because leadership never moves without one", path);
  if (!values.boolean("auto_leader_rebalance") &&
      values.duration("leader_imbalance_check") != Cluster::Settings().imbalance_check)
    return "leader_imbalance_check requires auto_leader_rebalance: true";
  return topics_contradiction(values);
}

std::string Broker::misfit(const GroupSpec& group) {
  if (std::ssize(group.nodes) <= kBrokersMax) return {};
  return fmt::format("count must not exceed {} for a broker group", kBrokersMax);
}

Broker::Broker(const ParameterValues& values)
    : topics_(topic_ids(values)),
      cluster_{0,
               static_cast<std::int32_t>(values.integer("partitions") * std::ssize(topics_)),
               static_cast<std::int32_t>(values.integer("replication_factor")),
               values.duration("session"),
               values.boolean("unclean_election"),
               static_cast<std::int32_t>(topics_.size()),
               values.boolean("auto_leader_rebalance") ? values.duration("leader_imbalance_check") : Duration::max(),
               values.calls().empty() ? 1 : static_cast<std::int32_t>(values.integer("offsets_replication")),
               static_cast<std::int32_t>(values.integer("min_in_sync"))},
      deduplicates_(values.boolean(pubsub::kDeduplicateCalls.path)),
      lag_max_(values.duration("lag_max")),
      fetch_wait_(values.duration("fetch_wait")),
      heartbeat_(values.duration("heartbeat")),
      flush_(values.duration("flush")),
      retention_(values.has("retention") ? values.duration("retention") : Duration::max()),
      initial_delay_(values.duration("initial_delay")),
      retention_check_(values.duration("retention_check")),
      segment_{values.size("segment_size"), values.duration("segment_time")},
      has_controlled_shutdown_(!values.calls().empty() && values.boolean("controlled_shutdown")),
      values_(values),
      controller_(values_.calls(), *this),
      offset_retention_(values.has("offsets_retention") ? values.duration("offsets_retention") : Duration::max(),
                        values.duration("offsets_retention_check")) {}

void Broker::on_start(Context& ctx) {
  brokers_ = ctx.peers();
  cluster_.brokers = static_cast<std::int32_t>(brokers_.size());
  self_ = static_cast<BrokerPlace>(ctx.position());
  process_.started = ctx.clock();
  if (const auto* stopped = ctx.storage().read<Instant>(kCleanShutdown)) process_.stopped_cleanly = *stopped;
  last_question_ = last_marker_ = ctx.clock().nanoseconds();
  controller_.start(ctx);
  if (!controller_.empty())
    cluster_number_ = std::ranges::count_if(system_of(values_).groups(), [&](const GroupSpec& group) {
      const auto calls = group.values.calls();
      return index(group.nodes.back()) < index(ctx.self()) && !calls.empty() &&
             calls.front().target == values_.calls().front().target;
    });
  const auto* grown = ctx.storage().read<std::int32_t>(kPartitionCount);
  grow(ctx, grown == nullptr ? cluster_.partitions : *grown);
  flush_timer_ = ctx.set_timer(kFlush, flush_);
  if (!controller_.empty()) on_heartbeat(ctx);
  show(ctx);
}

void Broker::on_restart(Context& ctx) {
  owes_notice_ = true;
  on_start(ctx);
}

// Kafka's controlled shutdown. The broker accepts no more messages, and the controller moves its partitions to in-sync
// replicas. It exits once it knows the new leaders and has responded to the requests that waited for replication.
void Broker::on_stop(Context& ctx) {
  if (!has_controlled_shutdown_) return mark_clean_shutdown(ctx);
  owes_notice_ = true;
  report_to_controller(ctx);
}

// The disk keeps a prefix of the writes, so the mark survives only with the whole logs.
void Broker::mark_clean_shutdown(Context& ctx) {
  if (!ctx.is_stopping() || controller_.empty() || !has_drained() || std::exchange(has_stopped_cleanly_, true)) return;
  ctx.storage().write(kCleanShutdown, process_.started, sizeof(Instant));
  ctx.storage().sync();
}

bool Broker::has_drained() const {
  const auto leads_any = [](const Partition& one) { return one.replica.leads(); };
  return server_.is_idle() &&
         (!has_controlled_shutdown_ || (is_fenced_ && std::ranges::none_of(partitions_, leads_any)));
}

// New partitions begin with what the disk has kept of them. Without a controller each has one copy, whose broker leads
// it.
void Broker::grow(Context& ctx, std::int32_t partitions) {
  while (this->partitions() < partitions) {
    const std::int32_t n = this->partitions();
    PartitionLog& log =
        partitions_.emplace_back(Replica(self_, cluster_.brokers, cluster_.in_sync_min_of(n))).replica.log();
    log.recover(ctx.storage(), log_name(n));
    if (const auto* start = ctx.storage().read<Offset>(log_start_name(n))) {
      log.delete_to(*start);
      partition(n).saved_start = *start;
    }
    const BrokerPlace first = cluster_.replica(n, 0);
    if (controller_.empty()) adopt(ctx, n, {first, 1, BrokerSet::of(first)});
  }
}

// Without a controller, only clients can tell a broker of added partitions that a crash has made it forget.
void Broker::learn_partition(Context& ctx, std::int32_t n) {
  if (n < partitions() || !controller_.empty()) return;
  grow(ctx, (n / cluster_.topics + 1) * cluster_.topics);
  ctx.storage().write(kPartitionCount, partitions(), sizeof(std::int32_t));
}

void Broker::on_order(Context& ctx, const Order& order) {
  if (order.what == kElectPreferredLeaders) {
    if (cluster_.replicas == 1) return ctx.reject_order("each partition has only one replica");
    wants_election_ = true;
    return ask_controller(ctx, {ClusterMachine::kElectLeaders}, {ClusterMachine::kElectLeaders});
  }
  const std::int64_t wanted = order.value * cluster_.topics;
  if (wanted > kTotalPartitionsMax)
    return ctx.reject_order(fmt::format("its topics can have at most {} partitions in total", kTotalPartitionsMax));
  if (wanted <= partitions())
    return ctx.reject_order(fmt::format("the number of partitions is already {}", partitions() / cluster_.topics));
  wanted_partitions_ = static_cast<std::int32_t>(wanted);
  if (!controller_.empty()) {
    ask_controller(ctx, {ClusterMachine::kCreatePartitions}, {ClusterMachine::kCreatePartitions, 0, wanted});
  } else {
    learn_partition(ctx, wanted_partitions_ - 1);
  }
  show(ctx);
}

bool Broker::has_copy(std::int32_t n) const {
  for (std::int32_t nth = 0; nth < cluster_.replicas_of(n); ++nth)
    if (cluster_.replica(n, nth) == self_) return true;
  return false;
}

void Broker::on_message(Context& ctx, const Envelope& envelope) {
  const NodeId from = envelope.from();
  if (server_.on_message(ctx, envelope, [&](const ServiceCall& call) { on_request(ctx, from, call); })) return;
  match(
      envelope,  //
      [&](const Produce& produce) { on_produce(ctx, from, produce); },
      [&](const FetchMessages& fetch) { on_fetch(ctx, from, fetch); },
      [&](const CopyLog& request) { on_copy(ctx, from, request); },
      [&](const CopiedLog& copied) { on_copied(ctx, copied); },
      [&](const AskMetadata& request) {
        Metadata metadata{{}, request.requester};
        for (const Partition& one : partitions_) metadata.partitions.push_back(one.replica.leadership());
        ctx.send(from, std::move(metadata));
      },
      [&](const JoinGroup& join) { on_join(ctx, from, join); }, [&](const LeaveGroup& leave) { on_leave(ctx, leave); },
      [&](const GroupHeartbeat& beat) { on_group_heartbeat(ctx, from, beat); },
      [&](const CommitOffsets& commit) { on_commit(ctx, from, commit); },
      [&](const TransactionRequest& request) { on_transaction_request(ctx, from, request); },
      [&](const WriteMarker& marker) { on_write_marker(ctx, from, marker); },
      [&](const MarkerWritten& written) { on_marker_written(ctx, written); },
      [&](const Metadata& metadata) {
        for (auto& [topic, view] : views_)
          if (view.is_of(from)) view.on_metadata(ctx, metadata);
        write_markers(ctx);
      },
      [&](const LeadersChanged&) { report_to_controller(ctx); },
      [&](const ServiceAnswer&) { controller_.on_message(ctx, envelope); });
  show(ctx);
}

void Broker::on_timer(Context& ctx, TimerId timer) {
  if (timer == heartbeat_timer_) {
    on_heartbeat(ctx);
  } else if (timer == flush_timer_) {
    delete_old(ctx);
    await_expiry(ctx);
    ctx.storage().sync();
    flush_timer_ = ctx.set_timer(kFlush, flush_);
    for (std::int32_t n = kCoordination; n < partitions(); ++n) compact(ctx, n);
  } else if (timer == readers_timer_) {
    readers_timer_ = {};
    for (std::int32_t n = 0; n < partitions(); ++n) answer_readers(ctx, n);
    await_readers(ctx);
  } else if (timer == groups_timer_) {
    groups_timer_ = {};
    settle_groups(ctx);
  } else if (timer == expiry_timer_) {
    expiry_timer_ = {};
    expire_offsets(ctx);
  } else if (timer == reconnect_timer_) {
    reconnect_timer_ = {};
    for (const NodeId peer : std::exchange(refusing_, {})) reconnect(ctx, peer);
  } else if (timer == markers_timer_) {
    markers_timer_ = {};
    look_after_markers(ctx);
  } else if (timer == transactions_timer_) {
    transactions_timer_ = {};
    for (const Transaction* expired : transactions_.expire(ctx.clock())) keep(ctx, *expired, [](Context&, bool) {});
    await_transactions(ctx);
  } else if (std::none_of(views_.begin(), views_.end(),
                          [&](auto& entry) { return entry.second.on_timer(ctx, timer); })) {
    controller_.on_timer(ctx, timer);
  }
  show(ctx);
}

void Broker::on_reset(Context& ctx, NodeId peer) {
  controller_.on_reset(ctx, peer);
  for (auto& [topic, view] : views_) view.on_reset(ctx, peer);
  if (ctx.was_refused()) {
    refusing_.insert(peer);
    if (reconnect_timer_ == TimerId{}) reconnect_timer_ = ctx.set_timer(kReconnect, kReconnectBackoff);
  } else {
    reconnect(ctx, peer);
  }
  show(ctx);
}

// Requests to the peer are lost: followers fetch again, and the coordinator sends its markers again.
void Broker::reconnect(Context& ctx, NodeId peer) {
  for (std::int32_t n = kCoordination; n < partitions(); ++n) {
    const BrokerPlace leader = partition(n).replica.leadership().leader;
    if (leader != kNobody && brokers_[static_cast<std::size_t>(leader)] == peer) copy(ctx, n);
  }
  for (auto& [topic, view] : views_)
    if (view.is_of(peer)) view.refresh(ctx);
  if (std::erase_if(markers_, [&](const auto& entry) { return entry.second.leader == peer; }) > 0) write_markers(ctx);
}

void Broker::on_heartbeat(Context& ctx) {
  heartbeat_timer_ = ctx.set_timer(kBrokerHeartbeat, heartbeat_);
  report_to_controller(ctx);
  if (wants_election_) ask_controller(ctx, {ClusterMachine::kElectLeaders}, {ClusterMachine::kElectLeaders});
  if (wanted_partitions_ > partitions())
    ask_controller(ctx, {ClusterMachine::kCreatePartitions},
                   {ClusterMachine::kCreatePartitions, 0, wanted_partitions_});
  for (std::int32_t n = kCoordination; n < partitions(); ++n) {
    ask_for_in_sync(ctx, n);
    // Nobody tells a follower that its leader's answer was lost.
    if (partition(n).asked + cluster_.session <= ctx.clock()) copy(ctx, n);
  }
}

void Broker::report_to_controller(Context& ctx) {
  const Name what = ctx.is_stopping() && has_controlled_shutdown_ ? ClusterMachine::kShutDown
                    : is_registered_                              ? ClusterMachine::kBeat
                                                                  : ClusterMachine::kRegister;
  Operation operation{what, self_, ctx.clock().nanoseconds()};
  if (what == ClusterMachine::kRegister)
    operation.body = StoredValue::of(ClusterMachine::Registration{cluster_, process_});
  ask_controller(ctx, {what}, std::move(operation));
}

void Broker::ask_for_in_sync(Context& ctx, std::int32_t n) {
  Replica& replica = partition(n).replica;
  if (controller_.empty() || !has_copy(n)) return;
  const auto wanted = replica.wanted_in_sync(ctx.clock(), lag_max_);
  if (!wanted) return;
  const Leadership asked{self_, replica.leadership().epoch, *wanted};
  ask_controller(ctx, {ClusterMachine::kSetInSync, n},
                 {.what = ClusterMachine::kSetInSync,
                  .key = n,
                  .value = asked.packed(),
                  .body = StoredValue::of(replica.partition_epoch())});
}

void Broker::ask_controller(Context& ctx, const Question& question, Operation operation) {
  const OperationNumber number = ++last_question_;
  const auto ticket = static_cast<std::uint64_t>(number);
  questions_[ticket] = question;
  const Origin origin{ctx.self(), number, static_cast<OperationNumber>(questions_.begin()->first) - 1};
  operation.key = ClusterMachine::key_of(cluster_number_, operation.key);
  controller_[0].call(
      ctx, {.origin = origin, .idempotency_key = idempotency_key(origin), .operation = std::move(operation)}, ticket);
}

void Broker::on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) {
  const Question question = questions_.extract(ticket).mapped();
  if (question.what == ClusterMachine::kDescribe) {
    if (!end.is_ok) {
      cluster_version_ = -1;  // the next heartbeat leads here again
      return;
    }
    const bool has_led = leads(question.partition);
    on_described(ctx, question.partition, Leadership::unpacked(end.result.value), end.result.version);
    if (!has_led && leads(question.partition) && (end.result.value & ClusterMachine::kAfterExpiry) != 0)
      spans::report_expiry(ctx, "session", ctx.self());
    return;
  }
  const auto describe = [&](std::int32_t n) {
    ask_controller(ctx, {ClusterMachine::kDescribe, n}, {ClusterMachine::kDescribe, n});
  };
  if (question.what == ClusterMachine::kSetInSync) {
    end_in_sync_request(partition(question.partition).replica);
    return describe(question.partition);
  }
  if (question.what == ClusterMachine::kElectLeaders && (end.is_ok || end.is_conflict()))
    if (std::exchange(wants_election_, false) && !end.is_ok) ctx.record(kLeadersUnchanged);
  // A conflict: the controller does not know the cluster yet.
  if (question.what == ClusterMachine::kShutDown) is_fenced_ = is_fenced_ || end.is_ok || end.is_conflict();
  if (!end.is_ok) return;
  if ((is_fenced_ || question.what == ClusterMachine::kRegister) && std::exchange(owes_notice_, false))
    notify_peers(ctx);
  if (question.what == ClusterMachine::kRegister) is_registered_ = true;
  // Until then, the controller may still name the previous process as a leader.
  if (!is_registered_) return;
  if (std::exchange(cluster_version_, end.result.value) == end.result.value) return;
  grow(ctx, ClusterMachine::Version::unpacked(end.result.value).partitions);
  for (std::int32_t n = kCoordination; n < partitions(); ++n) describe(n);
}

void Broker::notify_peers(Context& ctx) const {
  for (const NodeId peer : brokers_)
    if (peer != ctx.self()) ctx.send(peer, LeadersChanged{});
}

void Broker::on_described(Context& ctx, std::int32_t n, const Leadership& leadership, std::int64_t partition_epoch) {
  if (!partition(n).replica.accept_epochs(leadership.epoch, partition_epoch)) return;
  const Leadership before = partition(n).replica.leadership();
  adopt(ctx, n, leadership);
  // After a preferred election the old leader is still running. It must not go on leading until its next heartbeat.
  const bool is_handed_over = leadership.epoch > before.epoch && leadership.leader != before.leader &&
                              leadership.in_sync.contains(before.leader);
  if (is_handed_over && std::exchange(notified_version_, cluster_version_) != cluster_version_) notify_peers(ctx);
  // A follower that the controller refused to add to the in-sync replicas no longer holds back the high watermark.
  if (leads(n) && advance(partition(n).replica)) on_committed(ctx, n);
}

// The only way in which a broker begins or ceases to lead a partition.
void Broker::adopt(Context& ctx, std::int32_t n, const Leadership& leadership) {
  Replica& replica = partition(n).replica;
  const Leadership before = replica.leadership();
  const bool has_led = replica.leads();
  if (leadership == before || !replica.adopt(leadership, ctx.clock())) return;
  if (!has_copy(n)) return;
  const bool is_new = leadership.epoch != before.epoch || leadership.leader != before.leader;
  if (has_led && is_new) end_leadership(ctx, n);
  if (!replica.leads()) return is_new ? copy(ctx, n) : void();
  if (is_new && n == kCoordination) {
    ctx.record(kCoordinates, {.epoch = leadership.epoch});
    recall_coordination(ctx);
  } else if (is_new) {
    ctx.record(kPartitionLed, {.partition = n, .epoch = leadership.epoch, .log_end = replica.log().end()});
  }
  if (leadership.in_sync != before.in_sync && n != kCoordination)
    ctx.record(kInSyncChanged, {.partition = n, .replicas = leadership.in_sync.size()});
  on_committed(ctx, n);
  answer_copiers(ctx, n);
}

// Every handler ends here.
void Broker::show(Context& ctx) {
  mark_clean_shutdown(ctx);
  std::int64_t led = 0;
  bool lags = false;
  for (std::int32_t n = kCoordination; n < partitions(); ++n) {
    const Replica& replica = partition(n).replica;
    if (replica.leads() && n != kCoordination) ++led;
    lags = lags || (has_copy(n) && !replica.leadership().in_sync.contains(self_));
  }
  ctx.expose(kPartitionsLed, led);
  ctx.expose(kBrokerRole, led > 0 ? kLeading : lags ? kLagging : kCopying);
}

}  // namespace orrery
