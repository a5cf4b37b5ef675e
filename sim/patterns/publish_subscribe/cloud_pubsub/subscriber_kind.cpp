// The kind `subscriber`: a Consumer whose own inbox is that of a Cloud Pub/Sub subscription.
#include "parts/calls/call_events.h"
#include "parts/consumer/consumer.h"
#include "parts/election/elected_node.h"
#include "parts/events/consumer_events.h"
#include "parts/events/topic_links.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/handout_events.h"
#include "parts/pubsub/stalled_changes.h"
#include "patterns/publish_subscribe/cloud_pubsub/lease_inbox.h"
#include "patterns/publish_subscribe/cloud_pubsub/subscription_filter.h"
#include "patterns/publish_subscribe/delivery_checkers.h"
#include "patterns/publish_subscribe/followed_products.h"
#include "patterns/publish_subscribe/kinds.h"

namespace orrery {

using namespace pubsub;

namespace {

const Parameters subscriber_parameters{
    kSubscribesTo,
    {"subscription", ParameterType::choice, "shared", "shared|own",
     "How the subscriber's instances divide the messages. shared: each message goes to one instance; own: each has its "
     "own subscription and receives every message"},
    {"create_subscription", ParameterType::choice, "on-connect", "on-connect|at-start",
     "When the subscription is created; it never receives earlier messages. on-connect: when its first subscriber "
     "connects; at-start: before the first message, so a subscriber that starts late misses nothing (Cloud Pub/Sub: a "
     "subscription is a separate resource, which usually exists before its subscribers)",
     described_as("on-connect: creates its subscription when it connects|at-start: has a subscription from the start")},
    {"filter", ParameterType::text, "none", "",
     "Condition on message attributes, such as attributes.type = \"order\" AND NOT attributes:test. The topic delivers "
     "only matching messages; the others are not lost messages. Also !=, OR and hasPrefix(attributes.NAME, \"TEXT\") "
     "(Cloud Pub/Sub: filter; SNS: filter policy)",
     described_as("none: has no filter[ on its subscription]")},
    {"delivery", ParameterType::choice, "pull", "pull|push",
     "Delivery mode. pull: the subscriber limits deliveries with max_in_flight; push: the topic sets the pace, "
     "sending more after successes and fewer after failures. A failed push also pauses the whole subscription for "
     "100ms to 60s, depending on the share of recent failures (push backoff)",
     against(harms::kRepeats, "pull",
             "push: lets the topic set the pace[, so it can get more than it finishes in time]|"
             "pull: pulls only what it has room for[, and leaves the rest in the topic]")},
    {"service_time", ParameterType::distribution, "1ms", "0ms..24h",
     "Time to process one message, excluding calls to other services"},
    or_no_limit("unlimited", {"workers", ParameterType::integer, "1", "1..100000",
                              "Number of messages that each instance processes concurrently (Cloud Pub/Sub's Python "
                              "library: 10 threads)"}),
    {"max_in_flight", ParameterType::integer, "1000", "1..1000000000",
     "Maximum number of unacknowledged messages that each subscriber instance holds (flow control); used only with "
     "`delivery: pull` (Cloud Pub/Sub client libraries: 1000; RabbitMQ: prefetch count)",
     against(harms::kRepeats | harms::kBacklog, "<workers*2>", "accepts up to {0} messages at once")},
    {"ack_deadline", ParameterType::duration, "10s", "1ms..12h",
     "Time after which the topic redelivers an unacknowledged message. Without `exactly_once`, it also does so when "
     "the subscriber restarts (Cloud Pub/Sub: 10s by default, limited to 10s..600s; RabbitMQ: consumer_timeout, 30min; "
     "SQS: visibility timeout, 30s)",
     against(harms::kRepeats | harms::kBacklog, "<ack_deadline*4>|<ack_deadline/4>")},
    {"late_acks", ParameterType::choice, "ignored", "ignored|accepted",
     "What the topic does with an acknowledgement that arrives after the deadline, while the message waits for "
     "redelivery. ignored: it redelivers the message; accepted: it does not, which requires pull delivery without "
     "`exactly_once` (Cloud Pub/Sub may do either)"},
    {"max_lease", ParameterType::duration, "60min", "0ms..24h",
     "Total time for which a subscriber postpones the redelivery of an unfinished message by extending its "
     "acknowledgement deadline; used only with `delivery: pull`. It does not limit a message that has waited behind "
     "its ordering key. With 0ms, the deadline is never extended (Cloud "
     "Pub/Sub client libraries: 60min; SQS: ChangeMessageVisibility)",
     against(harms::kRepeats, "60min", "0ms: never extends a deadline|extends deadlines while it works")},
    {"extension_min", ParameterType::duration, "none", "1ms..1h",
     "Minimum length of a lease extension. If unset, it is `ack_deadline`, but 60s instead of 10s with `exactly_once` "
     "(Cloud Pub/Sub: "
     "min_duration_per_lease_extension)"},
    {"extension_max", ParameterType::duration, "none", "1ms..1h",
     "Maximum length of a lease extension. Within these limits, it is the 99th percentile of the times taken to "
     "acknowledge earlier messages. If unset, 10min or a longer minimum (Cloud Pub/Sub: "
     "max_duration_per_lease_extension)",
     described_as("extends leases by up to {0}[, and a crashed node holds its messages for that long]")},
    {"exactly_once", ParameterType::boolean, "false", "",
     "Whether the topic persists and confirms each acknowledgement, so that only a seek redelivers a confirmed "
     "message. An unacknowledged message is not redelivered before its deadline, unless the subscriber returns it, the "
     "topic restarts or, with `ordering`, an earlier message of its key fails. A publisher's retries still add "
     "duplicates. Requires pull delivery (Cloud Pub/Sub: exactly-once delivery)",
     against(harms::kRepeats, "true")},
    {"retry_backoff", ParameterType::duration_range, "0ms..0ms", "0ms..10min",
     "Minimum and maximum backoff before a failed message is redelivered. With 0ms..0ms, there is no delay (Cloud "
     "Pub/Sub: no delay without a retry policy; a policy defaults to 10s..600s and allows 0s..600s)"},
    {"max_attempts", ParameterType::integer, "0", "0..1000",
     "Maximum attempts to deliver a message before the topic gives up and sends it to `dead_letters_to`, if set. With "
     "0, there is no limit (Cloud Pub/Sub: 5..100; RabbitMQ: delivery-limit; SQS: maxReceiveCount)",
     against(harms::kLoss | harms::kBacklog, "0|5|<max_attempts*4>")},
    FailurePolicy::kOnFailure,
    FailurePolicy::kRestartAfter,
    FailurePolicy::kSequenced,
    as_link(LinkType::dead_letters,
            {"dead_letters_to", ParameterType::group_name, "none", "topic",
             "Topic that receives messages whose delivery has failed `max_attempts` times (the dead-letter topic). If "
             "unset, "
             "those messages are discarded (RabbitMQ: dead-letter exchange; SQS: dead-letter queue)"}),
    {"retention", ParameterType::duration, "168h", "1ms..744h",
     "Time after publishing at which the subscription deletes a message, even if it is unacknowledged (Cloud Pub/Sub: "
     "168h, 7 days; RabbitMQ: message TTL; SQS: MessageRetentionPeriod, 96h)",
     against(harms::kLoss, "168h", "lets unread messages expire after {0}")},
    {"retain_acked", ParameterType::boolean, "true", "",
     "Whether acknowledged messages are kept until `retention` ends, so that `seek` can replay them. With false, a "
     "seek redelivers only unacknowledged messages (Cloud Pub/Sub: retain_acked_messages, false by default, or "
     "retention on the topic)"},
    {"ordering", ParameterType::boolean, "false", "",
     "Whether messages with the same key are processed one at a time, in the order in which the topic stored them. "
     "With push delivery, only one message of a key is outstanding (Cloud Pub/Sub: ordering keys; SQS: "
     "MessageGroupId)",
     against(harms::kWrong, "true")},
    {"ack_after", ParameterType::duration, "0ms", "0ms..1h",
     "Delay between processing a message and acknowledging it, which models batched acknowledgements; a subscriber "
     "that crashes loses its unsent acknowledgements (SQS: DeleteMessageBatch)",
     against(harms::kRepeats, "0ms",
             "0ms: acknowledges each message as soon as it is done|batches acknowledgements for {0}")},
    {"connection_of", ParameterType::group_name, "none", "publisher",
     "Publisher whose connection this subscriber shares. When the topic runs low on memory and blocks that publisher, "
     "the subscriber's acknowledgements are blocked too. If unset, the subscriber has its own connection (RabbitMQ: "
     "two channels on one connection)",
     described_as("acknowledges on the connection of {0}")},
    Consumer::kBeginsAt,
    FailurePolicy::kPoisonKey,
    FailurePolicy::kPoisonRate,
    FailurePolicy::kOnPoison,
};
std::string subscriber_contradiction(const ParameterValues& values) {
  const bool is_pushed = values.word("delivery") == "push";
  const std::int64_t workers = values.integer("workers");
  if (!is_pushed && !is_unlimited(workers) && workers > values.integer("max_in_flight"))
    return "workers must not exceed max_in_flight, or some workers are always idle";
  if (is_pushed && values.boolean("exactly_once")) return "exactly_once requires delivery: pull";
  if (values.word("late_acks") == "accepted" && (is_pushed || values.boolean("exactly_once")))
    return "late_acks: accepted requires delivery: pull and exactly_once: false";
  if (values.boolean("sequenced_dead_letters") && !values.boolean("ordering"))
    return "sequenced_dead_letters requires ordering: true";
  if (values.has("extension_min")) {
    if (is_pushed || values.duration("max_lease") == Duration())
      return "extension_min requires delivery: pull and a max_lease above 0ms";
    if (values.has("extension_max") && values.duration("extension_min") > values.duration("extension_max"))
      return "extension_min must not exceed extension_max";
  }
  return Consumer::contradiction(values);
}

std::string subscriber_misfit(const GroupSpec& group) {
  if (group.values.has("election") && group.values.word("subscription") == "own")
    return "election requires subscription: shared, so that the next leader receives what its predecessor has left";
  const std::string clash = topic_clash(group);
  return clash.empty() ? misfit_of_filter(group) : clash;
}

std::vector<std::unique_ptr<Checker>> subscriber_checkers(const CheckedGroup& group) {
  std::vector<std::unique_ptr<Checker>> checkers;
  checkers.push_back(std::make_unique<StalledChanges>(group));
  const bool has_own = group.values->word("subscription") == "own";
  const bool is_pushed = group.values->word("delivery") == "push";
  const std::vector<NodeId> nodes = subscribed_nodes(group);
  const NodeId topic = nodes.empty() ? kNoNode : nodes.front();
  if (group.values->boolean("ordering")) {
    // A failure calls later messages back, acknowledged ones too: the others count on neither.
    checkers.push_back(std::make_unique<KeyOrder>(group.nodes, topic, has_own));
    return checkers;
  }
  checkers.push_back(std::make_unique<DeliveryLimits>(group.nodes, topic,
                                                      is_pushed ? 0 : group.values->integer("max_in_flight"), has_own));
  return checkers;
}

}  // namespace

NodeKind subscriber_kind() {
  return with_election(
      {.name = "subscriber",
       .pattern = "publish-subscribe",
       .help = "Cloud Pub/Sub-style subscriber that receives messages from a topic, processes them and acknowledges "
               "each one",
       .parameters = &subscriber_parameters,
       .uses = {.service_time = true},
       .fields = {kHeld, calls::kBreaker, calls::kProbesPermitted, calls::kProbesDone, calls::kProbesFailed},
       .events = consuming::events_with(
           calls::events_with({consuming::kSubscribed, service::kEffectApplied, calls::kPartAnswered})),
       .messages = message_types<Subscribe, Acknowledge, Seek, ServiceCall>(),
       .make = [](const ParameterValues& values) { return std::make_unique<Consumer>(values, make_inbox<LeaseInbox>); },
       .make_checkers = subscriber_checkers,
       .contradiction = subscriber_contradiction,
       .misfit = subscriber_misfit,
       .caller = CallerRole{.sends = EventCalls::sends, .has_steps = true},
       .consumer = ConsumerRole{.shares_work =
                                    [](const ParameterValues& values) { return values.word("subscription") != "own"; }},
       .orders = calls::orders_with({kSeek}),
       .main_settings = {"subscribes_to", "service_time", "max_in_flight", "ack_deadline", "max_attempts",
                         "dead_letters_to", "ordering", "filter"},
       .follows = kSubscriberFollows,
       .count = against(harms::kBacklog, "<count*2>"),
       .conditions = {{"on_poison", "poison_key or poison_rate"},
                      {"max_in_flight max_lease extension_min extension_max", "delivery: pull"}},
       .risks = {
           {LossCause::discarded, 20, "", "on_poison", "skip", "skipped", "skips a message that it cannot process"},
           {LossCause::gone, 170, "expired", "retention", "", "expired", "limits how long the topic keeps a message",
            false, Risk::When::expired}}});
}

}  // namespace orrery
