// The products that the kinds of this pattern model, and where the models differ.
#pragma once

#include "parts/kit/node_kind.h"

namespace orrery::pubsub {

inline constexpr FollowedProduct kBrokerFollows[] = {
    {.product = "Apache Kafka 4.1",
     .checked = "recorded traces of 4.1.2 for partition assignment and for idempotent and transactional appends; "
                "documentation and source for replication, shutdown, the expiry of offsets and the defaults",
     .not_modelled =
         "settings for individual topics; compaction; size-based retention; replica reassignment; compression; quotas; "
         "the KIP-848 group protocol. One partition holds all offsets and transactions. Without a controller, it has "
         "one "
         "replica, and a restarted broker serves at once. Writes reach the disk every second unless `flush` is set"}};

inline constexpr FollowedProduct kControllerFollows[] = {
    {.product = "Apache Kafka 4.1 in KRaft mode",
     .checked = "documentation and source; not run",
     .not_modelled = "unclean election as an admin command; fetch-based replication of the "
                     "metadata log. The controller is a standard Raft group, and acts only when a broker calls it"}};

inline constexpr FollowedProduct kPublisherFollows[] = {
    {.product = "Apache Kafka 4.1 Java producer",
     .checked = "recorded traces of 4.1.2 for the partitioner; documentation and source for retries and the defaults",
     .not_modelled = "messages without a key; compression; buffer.memory"},
    {.product = "Google Cloud Pub/Sub API v1 publishers",
     .checked = "documentation; not run",
     .not_modelled = "the client libraries' batching, timeouts and flow control: Kafka's settings apply instead",
     .setting = "publishes_to: a group of kind topic"}};

inline constexpr FollowedProduct kConsumerFollows[] = {
    {.product = "Apache Kafka 4.1 Java consumer with the classic group protocol",
     .checked = "recorded traces of 4.1.2 for the assignors; documentation and source for the rest",
     .not_modelled = "subscriptions to several topics; fetching from followers; fetch sizes in bytes. It commits after "
                     "every batch unless `commit_every` is set, whereas Kafka commits every 5s"}};

inline constexpr FollowedProduct kTopicFollows[] = {
    {.product = "Google Cloud Pub/Sub API v1",
     .checked = "documentation; not run. The push backoff has no published formula, and matches the documented range "
                "and examples",
     .not_modelled =
         "replication and regions; snapshots; schemas; quotas; shrinking the push window because of latency"},
    {.product = "RabbitMQ 4 memory alarm",
     .checked = "documentation; not run",
     .not_modelled = "exchanges and routing; clusters; paging to disk. The limit counts messages, not bytes",
     .setting = "memory above 0"}};

inline constexpr FollowedProduct kSubscriberFollows[] = {
    {.product = "Google Cloud Pub/Sub API v1 with the Python client library 2",
     .checked = "documentation, and the library's source for leases; not run",
     .not_modelled = "flow control by bytes; unary pull; export subscriptions. The defaults of `workers`, "
                     "`ack_deadline`, `retain_acked` and `create_subscription` differ from the product's "
                     "unless you set `like: pubsub`"}};

inline constexpr FollowedProduct kMqttBrokerFollows[] = {
    {.product = "Eclipse Mosquitto 2.0 (MQTT 5)",
     .checked = "recorded traces of 2.0.20 for topic filters, sessions and shared subscriptions; documentation and "
                "source for persistence",
     .not_modelled = "bridges and clusters; authentication; message expiry; topic aliases; the pause while Mosquitto "
                     "saves its database"}};

inline constexpr FollowedProduct kMqttClientFollows[] = {
    {.product = "MQTT 5.0 (OASIS standard)",
     .checked = "the specification; no client library was run",
     .not_modelled = "client-side persistence, so a restarted client forgets its unfinished QoS 1 and QoS 2 exchanges; "
                     "several filters for one client; request and response properties"}};

}  // namespace orrery::pubsub
