// The kind `consumer`: a Consumer whose own inbox is that of a Kafka consumer group.
#include "parts/calls/call_events.h"
#include "parts/clients/client_events.h"
#include "parts/consumer/consumer.h"
#include "parts/election/elected_node.h"
#include "parts/events/consumer_events.h"
#include "parts/events/topic_links.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/handout_events.h"
#include "parts/pubsub/stalled_changes.h"
#include "patterns/publish_subscribe/delivery_checkers.h"
#include "patterns/publish_subscribe/followed_products.h"
#include "patterns/publish_subscribe/kafka/group_inbox.h"
#include "patterns/publish_subscribe/kinds.h"

namespace orrery {

using namespace pubsub;

namespace {

const Parameters consumer_parameters{
    kSubscribesTo,
    {"start_from", ParameterType::choice, "latest", "earliest|latest",
     "Where a consumer starts reading a partition if its group has no valid saved position (committed offset). "
     "earliest: the oldest retained message; latest: the next new message (Kafka's auto.offset.reset: latest)",
     against(harms::kLoss, "earliest")},
    {"service_time", ParameterType::distribution, "1ms", "0ms..24h",
     "Time to process one message, excluding calls to other services"},
    {"commit", ParameterType::choice, "after", "before|after|with-results",
     "When the consumer saves its position in a partition (commits its offset). before: before processing a batch "
     "(at-most-once); after: after processing (at-least-once); with-results: in one transaction with the published "
     "results (exactly-once)",
     against(harms::kLoss | harms::kRepeats, "after|with-results",
             "before: commits offsets before processing|after: commits offsets after processing|"
             "with-results: commits offsets and results in one transaction")},
    {"commit_every", ParameterType::duration, "0ms", "0ms..1h",
     "Interval at which the consumer saves its position (commits its offset); used only with `commit: after`. With "
     "0ms, the consumer commits after every batch (Kafka's auto.commit.interval.ms: 5s)",
     against(harms::kRepeats, "0ms")},
    kCheckpointOnStop,
    as_link(
        LinkType::publishes,
        {"publishes_to", ParameterType::group_name, "none", "",
         "Broker group, or GROUP/TOPIC, to which the consumer publishes one result per processed message. If unset, no "
         "results are published"}),
    {"transaction_timeout", ParameterType::duration, "60s", "1ms..15min",
     "Time after which the brokers abort a transaction that is still open (Kafka's transaction.timeout.ms: 60s)"},
    {"batch", ParameterType::integer, "500", "1..1000000",
     "Maximum number of messages that the consumer takes for processing in one batch (Kafka's max.poll.records: 500)",
     against(harms::kRepeats, "<batch/10>")},
    {"max_poll_interval", ParameterType::duration, "5min", "1ms..24h",
     "Time limit for processing one batch of messages; a slower consumer leaves its group. It also limits how long the "
     "group waits for a consumer when partitions are reassigned (Kafka's max.poll.interval.ms: 5min)",
     against(harms::kRepeats | harms::kBacklog, "<max_poll_interval*4>")},
    {"session", ParameterType::duration, "45s", "1ms..1h",
     "Time without a heartbeat after which a consumer is removed from its group and its partitions are reassigned "
     "(Kafka's session.timeout.ms: 45s)",
     against(harms::kBacklog, "<heartbeat*2>")},
    {"heartbeat", ParameterType::duration, "3s", "1ms..1h",
     "Interval between a consumer's heartbeats to the broker that coordinates its group (Kafka's "
     "heartbeat.interval.ms: 3s)"},
    {"assignor", ParameterType::choice, "range", "range|round-robin|sticky|cooperative-sticky",
     "How partitions are assigned to consumers. range: in contiguous blocks; round-robin: in turn; sticky: consumers "
     "keep their current partitions where possible; cooperative-sticky: like sticky, but reading pauses only on "
     "partitions that change consumer (Kafka's partition.assignment.strategy)",
     against(harms::kBacklog, "cooperative-sticky",
             "cooperative-sticky: rebalances cooperatively[, revoking only the partitions that move]|"
             "range: rebalances eagerly[, revoking all partitions each time]")},
    {"static_members", ParameterType::boolean, "false", "",
     "Whether a consumer that restarts within the `session` timeout keeps its partitions, so that the group need not "
     "reassign them (Kafka's group.instance.id)",
     against(harms::kBacklog, "true",
             "true: has static members[, which can rejoin without a rebalance]|false: rebalances on every restart")},
    {"isolation", ParameterType::choice, "read-uncommitted", "read-uncommitted|read-committed",
     "Whether the consumer sees messages of unfinished or aborted transactions. read-uncommitted: it sees them; "
     "read-committed: it does not (Kafka's isolation.level)",
     against(harms::kRepeats, "read-committed")},
    Consumer::kBeginsAt,
    FailurePolicy::kPoisonKey,
    FailurePolicy::kPoisonRate,
    FailurePolicy::kOnPoison,
    FailurePolicy::kMaxAttempts,
    FailurePolicy::kRetryBackoff,
    FailurePolicy::kOnFailure,
    FailurePolicy::kRestartAfter,
    FailurePolicy::kSequenced,
    as_link(
        LinkType::dead_letters,
        {"dead_letters_to", ParameterType::group_name, "none", "",
         "Broker group, or GROUP/TOPIC, that receives messages whose processing has failed `max_attempts` times (the "
         "dead-letter topic). If unset, those messages are discarded"}),
    {"request_timeout", ParameterType::duration, "30s", "1ms..1h",
     "Time to wait for a broker's response (Kafka's request.timeout.ms: 30s)",
     against(harms::kBacklog, "<request_timeout/10>")},
    {"metadata_age", ParameterType::duration, "5min", "1ms..24h",
     "Interval at which this node asks a broker for the topic's list of partitions, to discover new ones (Kafka's "
     "metadata.max.age.ms: 5min)"},
};
std::string consumer_contradiction(const ParameterValues& values) {
  if (values.duration("heartbeat") >= values.duration("session"))
    return "heartbeat must be shorter than session, or healthy consumers time out";
  if (values.word("commit") != "after" && values.duration("commit_every") > Duration())
    return "commit_every requires commit: after";
  if (values.word("commit") != "after" && values.boolean("sequenced_dead_letters"))
    return "sequenced_dead_letters requires commit: after";
  if (values.word("commit") == "with-results" && !values.has("publishes_to"))
    return "commit: with-results requires publishes_to, the topic that receives the results";
  return Consumer::contradiction(values);
}

std::string consumer_misfit(const GroupSpec& group) {
  const ParameterValues& values = group.values;
  const SystemGraph& system = system_of(values);
  if (values.word("commit") == "with-results" &&
      system.linked(values, "publishes_to")->kind != event_source(values)->kind)
    return "publishes_to must name a group of kind broker, because commit: with-results needs Kafka's transactions; "
           "use commit: after for other kinds";
  return topic_clash(group);
}

std::vector<std::unique_ptr<Checker>> consumer_checkers(const CheckedGroup& group) {
  std::vector<std::unique_ptr<Checker>> checkers;
  if (group.values->word("commit") == "with-results")
    checkers.push_back(std::make_unique<ExactlyOnceDelivery>(group.nodes));
  checkers.push_back(std::make_unique<PartitionOrder>(group.nodes));
  checkers.push_back(std::make_unique<OneOwner>(group.nodes));
  if (group.values->word("isolation") == "read-committed")
    checkers.push_back(std::make_unique<CommittedReads>(group.nodes, subscribed_nodes(group)));
  checkers.push_back(std::make_unique<StalledChanges>(group));
  return checkers;
}

}  // namespace

NodeKind consumer_kind() {
  return with_election(
      {.name = "consumer",
       .pattern = "publish-subscribe",
       .help = "Kafka-style consumer. Its instances form a consumer group: each reads some of a topic's partitions and "
               "saves its position (offset) in them",
       .parameters = &consumer_parameters,
       .uses = {.service_time = true},
       .fields = {kMembership, kLag, kGeneration, calls::kBreaker, calls::kProbesPermitted, calls::kProbesDone,
                  calls::kProbesFailed},
       .events = consuming::events_with(
           calls::events_with({kPartitionTaken, kPartitionGivenUp, kResultPublished, kPollIntervalExceeded,
                               kOffsetOutOfRange, service::kEffectApplied, calls::kPartAnswered, client::kRetried,
                               client::kGaveUp, kMessageConfirmed, kOffsetReset, kTransactionAbandoned})),
       .messages = message_types<AskMetadata, FetchMessages, JoinGroup, LeaveGroup, GroupHeartbeat, CommitOffsets,
                                 Produce, TransactionRequest, ServiceCall>(),
       .make = [](const ParameterValues& values) { return std::make_unique<Consumer>(values, make_inbox<GroupInbox>); },
       .make_checkers = consumer_checkers,
       .contradiction = consumer_contradiction,
       .misfit = consumer_misfit,
       .caller = CallerRole{.sends = EventCalls::sends, .has_steps = true},
       .consumer = ConsumerRole{},
       .orders = calls::orders_with({}),
       .main_settings = {"subscribes_to", "start_from", "service_time", "commit", "assignor", "max_attempts",
                         "dead_letters_to"},
       .follows = kConsumerFollows,
       .count = against(harms::kBacklog, "<count*2>"),
       .conditions = {{"on_poison", "poison_key or poison_rate"}, {"commit_every checkpoint_on_stop", "commit: after"}},
       .risks = {
           {LossCause::discarded, 20, "", "on_poison", "skip", "skipped", "skips a message that it cannot process"},

           {LossCause::passed, 5, "offset_reset", "start_from", "latest", "skipped",
            "resumes at the newest message[ after its offsets have expired]"},
           {LossCause::passed, 10, "", "commit", "before", "skipped", "commits its offset before processing", true},
           {LossCause::passed, 80, "", "start_from", "latest", "skipped",
            "continues with the newest message when it has no valid position"}}});
}

}  // namespace orrery
