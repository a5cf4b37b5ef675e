#include "patterns/publish_subscribe/kinds.h"

#include "parts/events/topic_links.h"
#include "patterns/publish_subscribe/cloud_pubsub/subscriber.h"
#include "patterns/publish_subscribe/cloud_pubsub/subscription_filter.h"
#include "patterns/publish_subscribe/delivery_checkers.h"
#include "patterns/publish_subscribe/followed_products.h"
#include "patterns/publish_subscribe/kafka/consumer.h"

namespace orrery {

using namespace pubsub;

namespace {

// The nodes that a group subscribes to; none where a kind is only described.
std::vector<NodeId> subscribed_nodes(const CheckedGroup& group) {
  const auto found = group.ties.find("subscribes_to");
  return found == group.ties.end() ? std::vector<NodeId>() : found->second;
}

std::vector<std::unique_ptr<Checker>> consumer_checkers(const CheckedGroup& group) {
  using Promise = DeliveryPromise::Promise;
  const std::string& commit = group.values->word("commit");
  const Promise promise = commit == "before"  ? Promise::at_most_once
                          : commit == "after" ? Promise::at_least_once
                                              : Promise::exactly_once;
  std::vector<std::unique_ptr<Checker>> checkers;
  checkers.push_back(std::make_unique<DeliveryPromise>(group.nodes, promise));
  checkers.push_back(std::make_unique<PartitionOrder>(group.nodes));
  checkers.push_back(std::make_unique<OneOwner>(group.nodes));
  if (group.values->word("isolation") == "read-committed")
    checkers.push_back(std::make_unique<CommittedReads>(group.nodes, subscribed_nodes(group)));
  return checkers;
}

std::vector<std::unique_ptr<Checker>> subscriber_checkers(const CheckedGroup& group) {
  std::vector<std::unique_ptr<Checker>> checkers;
  const bool has_own = group.values->word("subscription") == "own";
  const bool is_pushed = group.values->word("delivery") == "push";
  const std::vector<NodeId> nodes = subscribed_nodes(group);
  const NodeId topic = nodes.empty() ? kNoNode : nodes.front();
  if (group.values->boolean("ordering")) {
    // A failure calls later messages back, acknowledged ones too: the others count on neither.
    checkers.push_back(std::make_unique<KeyOrder>(group.nodes, topic, has_own));
    return checkers;
  }
  checkers.push_back(std::make_unique<DeliveryLimits>(
      group.nodes, topic, is_pushed ? 0 : group.values->integer("max_outstanding"), has_own));
  checkers.push_back(std::make_unique<NoSkippedMessages>(group.nodes, topic, has_own));
  return checkers;
}

std::string subscriber_misfit(const GroupSpec& group) {
  const std::string clash = topic_clash(group);
  return clash.empty() ? misfit_of_filter(group) : clash;
}

}  // namespace

NodeKind consumer_kind() {
  return {.name = "consumer",
          .pattern = "publish-subscribe",
          .help =
              "Kafka-style consumer. Its instances form a consumer group: each reads some of a topic's partitions and "
              "saves its position (offset) in them",
          .parameters = &Consumer::parameters,
          .uses = {.service_time = true},
          .fields = Consumer::fields,
          .events = Consumer::events,
          .messages = message_types<AskMetadata, FetchMessages, JoinGroup, LeaveGroup, GroupHeartbeat, CommitOffsets,
                                    Produce, TransactionRequest, ServiceCall>(),
          .make = Consumer::make,
          .make_checkers = consumer_checkers,
          .contradiction = Consumer::contradiction,
          .misfit = Consumer::misfit,
          .caller = CallerRole{.sends = EventCalls::sends, .has_steps = true},
          .consumer = ConsumerRole{},
          .orders = Consumer::orders,
          .main_settings = {"subscribes_to", "start_from", "service_time", "commit", "assignor", "max_attempts",
                            "dead_letters_to"},
          .follows = kConsumerFollows,
          .count = against(harms::kBacklog, "<count*2>"),
          .conditions = {{"commit_every checkpoint_on_stop", "commit: after"}},
          .risks = {
              {LossCause::passed, 5, "offset_reset", "start_from", "latest", "skipped",
               "resumes at the newest message[ after its offsets have expired]"},
              {LossCause::passed, 10, "", "commit", "before", "skipped", "commits its offset before processing", true},
              {LossCause::passed, 80, "", "start_from", "latest", "skipped",
               "continues with the newest message when it has no valid position"}}};
}

NodeKind subscriber_kind() {
  return {.name = "subscriber",
          .pattern = "publish-subscribe",
          .help =
              "Cloud Pub/Sub-style subscriber that receives messages from a topic, processes them and acknowledges "
              "each one",
          .parameters = &Subscriber::parameters,
          .uses = {.service_time = true},
          .fields = Subscriber::fields,
          .events = Subscriber::events,
          .messages = message_types<Subscribe, Acknowledge, Seek, ServiceCall>(),
          .make = Subscriber::make,
          .make_checkers = subscriber_checkers,
          .contradiction = Subscriber::contradiction,
          .misfit = subscriber_misfit,
          .caller = CallerRole{.sends = EventCalls::sends, .has_steps = true},
          .consumer =
              ConsumerRole{
                  .shares_work = [](const ParameterValues& values) { return values.word("subscription") != "own"; }},
          .orders = Subscriber::orders,
          .main_settings = {"subscribes_to", "service_time", "max_outstanding", "ack_deadline", "max_attempts",
                            "dead_letters_to", "ordering", "filter"},
          .follows = kSubscriberFollows,
          .count = against(harms::kBacklog, "<count*2>"),
          .conditions = {{"max_outstanding max_lease extension_min extension_max", "delivery: pull"}},
          .risks = {{LossCause::gone, 170, "expired", "retention", "", "expired",
                     "limits how long the topic keeps a message", false, Risk::When::expired}}};
}

}  // namespace orrery
