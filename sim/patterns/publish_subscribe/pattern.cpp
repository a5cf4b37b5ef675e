// Publish and subscribe: brokers with partitions, publishers, and consumer groups.
#include <algorithm>

#include <fmt/format.h>

#include "base/core/life_cycle.h"
#include "engine/faults/command_offers.h"
#include "engine/faults/fault_effects.h"
#include "engine/faults/selector.h"
#include "parts/calls/policies.h"
#include "parts/events/consumer_events.h"
#include "parts/kit/pattern.h"
#include "parts/protocol/health_probe.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/handout_events.h"
#include "parts/pubsub/kafka/producer_writer.h"
#include "parts/pubsub/mqtt/mqtt_events.h"
#include "parts/pubsub/subscription_metrics.h"
#include "parts/raft/raft.h"
#include "patterns/publish_subscribe/cloud_pubsub/handout_topic.h"
#include "patterns/publish_subscribe/cloud_pubsub/subscription_reader.h"
#include "patterns/publish_subscribe/delivery_checkers.h"
#include "patterns/publish_subscribe/followed_products.h"
#include "patterns/publish_subscribe/kafka/broker.h"
#include "patterns/publish_subscribe/kafka/cluster_machine.h"
#include "patterns/publish_subscribe/kafka/kafka_reader.h"
#include "patterns/publish_subscribe/kinds.h"
#include "patterns/publish_subscribe/publisher.h"

namespace orrery {

const Pattern& leader_election_pattern();

using namespace pubsub;

namespace {

std::vector<std::unique_ptr<Checker>> broker_checkers(const CheckedGroup& group) {
  std::vector<std::unique_ptr<Checker>> checkers;
  if (group.values->integer("replication_factor") > 1 && !group.values->boolean("unclean_election"))
    checkers.push_back(std::make_unique<CommittedIsDurable>(group.nodes));
  return checkers;
}

std::string controller_misfit(const GroupSpec& controller) {
  for (const GroupSpec& group : system_of(controller.values).groups())
    for (const Call& call : group.values.calls())
      if (call.target == controller.name && group.kind->name != "broker")
        return fmt::format(
            "only brokers can call a controller, but '{}' is of kind {}; call the broker group to publish, or a group "
            "of kind raft to store data",
            group.name, group.kind->name);
  return {};
}

// The controller replaces a leader whose session has expired. A single broker has no successor.
std::optional<LeaderRole> broker_leadership(const GroupSpec& group) {
  if (group.nodes.size() == 1) return std::nullopt;
  return LeaderRole{.election = group.values.duration("session") + group.values.duration("heartbeat"),
                    .role = "leader of a partition",
                    .partition_led = pubsub::kPartitionLed.name};
}

// A group of Raft with another machine. Brokers are no clients with a history that its checkers could hold.
NodeKind controller_kind() {
  const NodeKind& raft = leader_election_pattern().kinds.front();
  NodeKind kind = raft;
  kind.name = "controller";
  kind.conditions.push_back({"bytes_per_key", ""});
  kind.parameters = &Raft::parameters;
  kind.server = ServerRole{};  // no client can use its data
  kind.store.reset();
  kind.source.reset();
  kind.pattern = "publish-subscribe";
  kind.help =
      "Member of a Raft group that monitors brokers and elects partition leaders, like a Kafka KRaft controller";
  kind.make = [](const ParameterValues& values) -> std::unique_ptr<Node> {
    return std::make_unique<Raft>(values, std::make_unique<ClusterMachine>());
  };
  kind.make_checkers = [&raft](const CheckedGroup& group) {
    CheckedGroup servers = group;
    servers.clients.clear();
    servers.origins.clear();
    servers.has_plain_ways = false;
    return raft.make_checkers(servers);
  };
  kind.misfit = controller_misfit;
  kind.follows = kControllerFollows;
  return kind;
}

const std::vector<NodeKind>& kinds() {
  static const std::vector<NodeKind> kinds{
      {.name = "broker",
       .pattern = "publish-subscribe",
       .help = "Kafka-style broker. A group of brokers stores topics as replicated partitions and coordinates their "
               "consumers. A call to it publishes a message",
       .parameters = &Broker::parameters,
       .uses = {.disk = true},
       .fields = Broker::fields,
       .events = Broker::events,
       .messages = message_types<AskMetadata, Metadata, Produced, FetchedMessages, CopyLog, CopiedLog, JoinedGroup,
                                 GroupAnswer, CommittedOffsets, TransactionAnswer, WriteMarker, MarkerWritten,
                                 LeadersChanged, ServiceCall, ServiceAnswer, HealthReport>(),
       .make = Broker::make,
       .make_checkers = broker_checkers,
       .contradiction = Broker::contradiction,
       .misfit = Broker::misfit,
       .server = ServerRole{},
       .caller = CallerRole{.routing = Routing::internal,
                            .target_kind = "controller",
                            .policies = kTimeoutOnly,
                            .derived_call = "{ timeout: 500ms, balance: leader }"},
       .source = SourceRole{.make_reader = make_kafka_reader,
                            .make_writer = make_producer_writer,
                            .topics = SourceRole::Topics::declared},
       .orders = Broker::orders,
       .main_settings = {"topics", "partitions", "replication_factor", "min_in_sync", "unclean_election", "retention"},
       .follows = kBrokerFollows,
       .conditions = {{"leader_imbalance_check", "auto_leader_rebalance"},
                      {"offsets_retention_check", "offsets_retention"},
                      {"retention_check segment_size segment_time", "retention"},
                      {"unclean_election lag_max", "instances"}},
       .risks = {{LossCause::passed, 60, "log_cut", "", "", "skipped after a truncation",
                  "reuses offsets that the consumer has passed", false, Risk::When::around},
                 {LossCause::passed, 110, Risk::kCrash, "flush", "", "skipped after a crash",
                  "reuses offsets whose messages were not on disk", false, Risk::When::around},
                 {LossCause::gone, 30, "messages_deleted", "retention", "", "deleted",
                  "deletes messages whether or not they were read", false, Risk::When::expired},
                 {LossCause::gone, 60, "partition_led", "unclean_election", "true", "truncated",
                  "elects a leader that is not in sync", false, Risk::When::later, "replicas"},
                 {LossCause::gone, 90, Risk::kCrash, "flush", "", "erased",
                  "acknowledges before the message is on disk"},
                 {LossCause::letter_erased, 20, "messages_deleted", "retention", "", "set aside, and then deleted",
                  "deletes dead letters whether or not they were read", false, Risk::When::expired},
                 {LossCause::letter_erased, 20, Risk::kCrash, "flush", "", "set aside, and then erased",
                  "acknowledges before the message is on disk"}},
       .leadership = broker_leadership,
       .needs = [](const GroupSpec& group) { return group.values.integer("min_in_sync"); }},
      {.name = "publisher",
       .pattern = "publish-subscribe",
       .help = "Producer that publishes keyed messages to a topic, with batching, retries and optional transactions",
       .parameters = &Publisher::parameters,
       .events = Publisher::events,
       .messages = message_types<Produce, AskMetadata, TransactionRequest>(),
       .make = Publisher::make,
       .contradiction = Publisher::contradiction,
       .misfit = Publisher::misfit,
       .has_operations = true,
       .main_settings = {"publishes_to", "arrivals", "keys", "acks", "idempotent"},
       .follows = kPublisherFollows,
       .conditions = {{"transaction_timeout", "transaction"}},
       .risks = {{LossCause::gone, 40, "", "acks", "none", "not delivered",
                  "does not wait for the broker's acknowledgement", false, Risk::When::on_the_way},
                 {LossCause::gone, 70, "partition_led", "acks", "leader", "truncated",
                  "does not wait for the broker's replicas", false, Risk::When::later, "replicas"},
                 {LossCause::gone, 100, "partition_led", "acks", "leader", "truncated after an election",
                  "trusts the acknowledgement of a leader that has been replaced", false, Risk::When::around,
                  "replicas"}}},
      consumer_kind(),
      controller_kind(),
      {.name = "topic",
       .pattern = "publish-subscribe",
       .help = "Topic that delivers each message to every subscription and redelivers it until acknowledged, like "
               "Google Cloud Pub/Sub",
       .parameters = &HandoutTopic::parameters,
       .uses = {.disk = true},
       .fields = HandoutTopic::fields,
       .events = HandoutTopic::events,
       .messages =
           message_types<Metadata, Produced, Deliver, Confirmed, Produce, AskMetadata, ServiceAnswer, HealthReport>(),
       .make = HandoutTopic::make,
       .server = ServerRole{},
       .source = SourceRole{.make_reader = make_subscription_reader,
                            .make_writer = make_producer_writer,
                            .topics = SourceRole::Topics::one,
                            .can_replay = false},
       .is_single = true,
       .main_settings = {"memory", "disk.sync"},
       .follows = kTopicFollows,
       .risks = {{LossCause::gone, 160, "sought", "", "", "skipped",
                  "is told to seek, which drops all earlier messages"}}},
      subscriber_kind(),
      mqtt_broker_kind(),
      mqtt_client_kind()};
  return kinds;
}

const Parameters add_partitions_options{
    {"partitions", ParameterType::integer, "", "1..998", "New total number of partitions in each topic"}};

// Each broker hears it; without a controller they must all know.
FaultUndo strike_add_partitions(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options) {
  const WorldControl& world = effects.world();
  for (const NodeId node : world.group(group_of_instance(world.node_name(hit.nodes.front()))))
    effects.world().order(node, {kAddPartitions, kNoNode, options.integer("partitions")});
  return {};
}

const Parameters seek_options{{"back", ParameterType::duration, "", "0ms..744h",
                               "How far to rewind: messages published within this period are redelivered, as far as "
                               "the subscriber's `retention` and `retain_acked` keep them. Older messages that "
                               "still wait are skipped; with 0ms, all of them"}};

// One of those that share a subscription speaks for all.
FaultUndo strike_seek(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options) {
  effects.world().order(hit.nodes.front(), {kSeek, kNoNode, options.duration("back").nanoseconds()});
  return {};
}

// A seek skips the waiting messages that are older than its target, so only the longest one is safe.
constexpr CommandOffers kSeekOffers{
    {.label = "Rewind the subscription of {name}", .subject = CommandSubject::group, .risk = CommandRisk::loses_data},
    {.label = "Replay all retained messages to {name}", .subject = CommandSubject::group, .preset = "back: 744h"}};
constexpr CommandOffers kAddPartitionsOffers{{.label = "Add partitions to {name}", .subject = CommandSubject::group}};
constexpr CommandOffers kElectLeadersOffers{
    {.label = "Elect the preferred leaders of {name}", .subject = CommandSubject::group}};

const Parameters election_options;

// One broker forwards the request to the controller.
FaultUndo strike_elect_preferred_leaders(FaultEffects& effects, const FaultHit& hit, const ParameterValues&) {
  const auto running = std::ranges::find_if(hit.nodes, [&](NodeId node) { return runs(effects, node); });
  effects.world().order(running == hit.nodes.end() ? hit.nodes.front() : *running, {kElectPreferredLeaders});
  return {};
}

constexpr FaultVerb kOrders[] = {
    FaultVerb{.name = kSeek,
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &seek_options,
              .help = "Rewind a subscriber's subscription to an earlier time, which replays acknowledged messages",
              .strike = strike_seek,
              .may_draw = runs,
              .order = kSeek,
              .example = "packer",
              .offers = &kSeekOffers},
    FaultVerb{.name = kAddPartitions,
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &add_partitions_options,
              .help = "Increase the number of partitions of a broker group's topics. Later messages with an existing "
                      "key may go to a different partition",
              .strike = strike_add_partitions,
              .may_draw = runs,
              .order = kAddPartitions,
              .example = "broker",
              .offers = &kAddPartitionsOffers},
    FaultVerb{.name = kElectPreferredLeaders,
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &election_options,
              .help = "Move the leadership of each partition of a broker group back to its preferred (first) replica, "
                      "if that is in sync, like kafka-leader-election.sh --election-type preferred",
              .strike = strike_elect_preferred_leaders,
              .may_draw = runs,
              .order = kElectPreferredLeaders,
              .example = "broker",
              .offers = &kElectLeadersOffers}};

// Narrates the offsets that a consumer commits while it shuts down, because they explain why a stop repeats nothing.
class FinalCommits final : public PatternNarrator {
 public:
  FinalCommits() : PatternNarrator(RecordKind::event) {}

  std::optional<Told> settle(const Record&) override { return settle(); }
  std::optional<Told> settle() override { return std::exchange(told_, std::nullopt); }
  bool follow(const Record& record, const RecentRecords&) override {
    if (record.name == life_cycle::kStopping.id()) stopping_.insert(record.node);
    if (record.name == pubsub::kPartitionTaken.id()) stopping_.erase(record.node);  // it has restarted
    const auto commit = pubsub::kOffsetCommitted.in(record);
    if (!commit || stopping_.erase(commit->member) == 0) return false;
    told_ = Told{record.time, commit->member, "commits its offsets before it exits"};
    return true;
  }

 private:
  std::set<NodeId> stopping_;
  std::optional<Told> told_;
};

std::vector<Clue> publish_subscribe_clues() {
  using namespace harms;
  return {{kOffsetOutOfRange, Clue::origin, kLoss, "retention deleted messages before {group} read them"},
          {kOffsetReset, Clue::origin, kLoss | kRepeats,
           "the offsets of {group} expired[ ({>offsets_retention})][, so it {b|read the topic again}]"},
          {pubsub::kExpired, Clue::origin, kLoss, "messages expired at {group} before they were acknowledged"},
          {kNotQueued, Clue::origin, kLoss, "{group} dropped messages because its queue for {peer} was full"},
          {kLogCut, Clue::origin, kLoss, "{node} truncated its log to match a new leader"},
          {kAlarmBegan, Clue::origin, kRequests, "a memory alarm at {node} blocked publishers"},
          {consuming::kConsumerBlocked, Clue::origin, harms::kBacklog | kStale, "{node} stopped at a message that kept failing"},
          {kPollIntervalExceeded, Clue::origin, harms::kBacklog | kRepeats,
           "{node} exceeded max_poll_interval and left its group"},
          {kCommitRefused, Clue::origin, kRepeats, "{group} rejected an offset commit of {target} after a rebalance"},
          {kMemberEvicted, Clue::origin, harms::kBacklog | kRepeats,
           "{peer} kept its partitions until {expired|it was evicted|its session timed out} at {time}[ ({timeout})]",
           [](const Record& evicted) { return kMemberEvicted.of(evicted).member != kNoNode; }},
          {kMessageRequeued, Clue::origin, harms::kBacklog | kRepeats,
           "messages were requeued when their lease at {peers} ended[ ({timeout})]",
           [](const Record& requeued) { return kMessageRequeued.of(requeued).reason == TakeBack::lease_ended; }},
          {kCoordinates, Clue::origin, harms::kBacklog, "{node} took over as group coordinator at {time}",
           [](const Record& moved) { return kCoordinates.of(moved).epoch > 1; }},
          {kConnectionLost, Clue::origin, kStalls | kLoss | kRepeats, "{group} lost its connection to {peers}"},
          {kPushPaused, Clue::reaction, harms::kBacklog, "{group} backed off after failed pushes to {peers}"},
          {consuming::kWorkFailed, Clue::reaction, harms::kBacklog | kStale,
           "{nodes} retried failing messages[ without limit ({=max_attempts=0})]",
           [](const Record& failure) { return consuming::kWorkFailed.of(failure).attempts > 3; }},
          {kRebalanceBegan, Clue::reaction, harms::kBacklog,
           "a rebalance of {target} began at {time}[, which can wait for the old session of {stopped} ({>session})]",
           has_amount},
          {consuming::kDeadLettered, Clue::reaction, harms::kBacklog | kLoss | kStale,
           "{group} gave up on messages after {b} attempt{s}",
           [](const Record& letter) { return consuming::kDeadLettered.of(letter).attempts > 0; }},
          {kRebalanceEnded, Clue::recovery, harms::kBacklog | kRepeats, "a rebalance of {target} ended at {time}",
           [](const Record& ended) { return kRebalanceEnded.of(ended).members > 0; }},
          {kClientConnected, Clue::recovery, kStalls | kLoss, "{peer} reconnected at {time}"},
          {kPartitionLed, Clue::recovery, kStalls, "{node} took over partitions at {time}[ ({timeout})]",
           [](const Record& led) { return kPartitionLed.of(led).epoch > 1; }}};
}

}  // namespace

const Pattern& publish_subscribe_pattern() {
  static const Pattern pattern{
      .name = "publish-subscribe",
      .explanation = {.title = "Publish-subscribe",
                      .everyday = "Like newspaper delivery: the publisher prints each issue without knowing its "
                                  "readers, and every subscriber receives a copy to read when convenient.",
                      .does = "Producers publish messages to a topic. A broker stores them and delivers them to every "
                              "subscription. The consumers of one subscription divide the work, and record their "
                              "progress with offsets or acknowledgements so that they can resume after a crash.",
                      .good_for = "Notifying many services of an event without coupling the producer to them, and "
                                  "letting slow or offline consumers catch up.",
                      .costs =
                          "Delivery is asynchronous and usually ordered only per key. A consumer that crashes loses "
                          "messages if it commits before processing, and repeats them if it commits afterwards.",
                      .systems =
                          "Apache Kafka, Google Cloud Pub/Sub, RabbitMQ, Amazon SNS and SQS, and MQTT for devices.",
                      .first = "publish-subscribe/first-fan-out"},
      .kinds = kinds(),
      .metrics = {&subscription_metrics},
      .orders = kOrders,
      .make_narrator = [](const RunInfo&) -> std::unique_ptr<PatternNarrator> {
        return std::make_unique<FinalCommits>();
      },
      .clues = publish_subscribe_clues()};
  return pattern;
}

}  // namespace orrery
