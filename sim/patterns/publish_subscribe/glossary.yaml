# Messaging
- term: message broker
  definition: >-
    A server that accepts messages from producers, stores them and delivers them to consumers, so that the two need not
    know each other or run at the same time.
  related: [pub/sub, pubsub, publisher-subscriber, messaging, message bus, event bus, message-oriented middleware,
    asynchronous messaging, event-driven architecture]
  see: [publish-subscribe, broker, topic, mqtt-broker, publish-subscribe/one-change-five-services]
- term: producer
  definition: "A client that publishes messages to a topic without knowing its consumers."
  synonyms: [message producer]
  see: [publisher]
- term: consumer
  definition: >-
    A client that reads and processes messages. In Orrery a consumer tracks offsets, as in Kafka, and a subscriber
    acknowledges individual messages, as in Cloud Pub/Sub.
  synonyms: [message consumer]
  related: [polling consumer]
  see: [subscriber, consumer group]
- term: topic
  definition: "A named stream of messages to which producers publish and consumers subscribe."
  related: [message channel]
  see: [broker, publisher.publishes_to, publish-subscribe/one-change-five-services]
- term: subscription
  definition: >-
    A registration that receives a copy of every message of a topic and stores it until a subscriber acknowledges it.
  synonyms: [durable subscription]
  related: [durable subscriber]
  see: [subscriber.subscription]
- term: subscription filter
  definition: A condition on message attributes. The topic delivers only matching messages to the subscription.
  synonyms: [message filter, filter policy]
  see: [subscriber.filter, filtered_messages]
- term: message attribute
  definition: A key-value pair that a publisher attaches to a message, apart from its payload.
  synonyms: [message header]
  see: [publisher.attributes]
- term: fan-out
  definition: "Delivery of each message to several independent subscriptions or consumer groups."
  synonyms: [fanout]
  related: [fanout exchange, broadcast]
  see: [subscriber.subscription]
- term: competing consumers
  definition: >-
    Several consumers that take messages from one queue, so that each message goes to only one of them.
  related: [message queue, work queue, task queue, job queue, point-to-point channel, point-to-point, queue]
  see: [kind:topic, kind:broker, subscriber.subscription]
- term: backlog
  definition: "The messages that a subscription has stored but its subscribers have not yet acknowledged."
  synonyms: [message backlog]
  see: [lag]
- term: queue-based load levelling
  definition: "Buffering bursts in a queue so that consumers can work at a steady rate."
  synonyms: [queue-based load leveling, load levelling, load leveling]
  see: [publish-subscribe/push-or-pull]
- term: delivery guarantee
  definition: >-
    How many times a message may be processed despite failures: at most once, at least once or exactly once.
  synonyms: [delivery semantics, message delivery semantics]
  see: [consumer.commit, mqtt-client.qos]
- term: at-most-once
  definition: "A delivery guarantee under which a message may be lost but is never processed twice."
  synonyms: [at-most-once delivery]
  related: [fire and forget, QoS 0, message loss]
  see: [consumer.commit, lost_messages]
- term: at-least-once
  definition: "A delivery guarantee under which a message is never lost but may be processed more than once."
  synonyms: [at-least-once delivery]
  related: [guaranteed delivery, QoS 1]
  see: [consumer.commit, reprocessed]
- term: exactly-once
  definition: >-
    A guarantee that each message takes effect once, achieved by combining retries with deduplication or a transaction.
    It does not cover side effects outside that mechanism.
  synonyms: [exactly-once semantics, exactly-once processing, effectively once, EOS]
  related: [exactly-once delivery, QoS 2]
  see: [consumer.commit, subscriber.exactly_once]
- term: acknowledgement
  definition: >-
    A subscriber's confirmation that it has processed a message, after which the broker stops redelivering it.
  synonyms: [ack, acknowledgment]
  related: [acknowledge]
  see: [subscriber.ack_after, acknowledged]
- term: negative acknowledgement
  definition: "A subscriber's report that it failed to process a message, which requests a redelivery."
  synonyms: [nack, negative acknowledgment]
  see: [subscriber.retry_backoff, message_requeued]
- term: redelivery
  definition: "Another delivery of a message that was rejected or not acknowledged in time."
  related: [redeliver, requeue, duplicate message, duplicate delivery]
  see: [reprocessed]
- term: acknowledgement deadline
  definition: "The time that a subscriber has to acknowledge a message before the broker redelivers it."
  synonyms: [ack deadline, acknowledgment deadline, visibility timeout]
  related: [peek-lock]
  see: [subscriber.ack_deadline]
- term: lease extension
  definition: "A subscriber's request to postpone the acknowledgement deadline of a message that it still holds."
  synonyms: [deadline extension, modack]
  related: [lease management, message lease]
  see: [subscriber.max_lease, subscriber.extension_max]
- term: push backoff
  definition: "A pause of all deliveries of a push subscription after one has failed. It grows with the failure rate."
  see: [subscriber.delivery, push_paused]
- term: poison message
  definition: "A message whose processing fails on every attempt, for example because it cannot be parsed."
  synonyms: [poison pill, poison record]
  see: [subscriber.poison_rate, consumer.poison_rate]
- term: dead-letter queue
  definition: >-
    A separate queue or topic for messages that have failed too many times, where they can be inspected without blocking
    other messages.
  synonyms: [DLQ, DLT, dead-letter topic, dead-letter channel]
  related: [dead letter, dead-letter exchange, dead-lettering]
  see: [subscriber.dead_letters_to, consumer.dead_letters_to, dead_lettered]
- term: head-of-line blocking
  definition: "A delay of everything in an ordered queue because the first item is large or slow, or keeps failing."
  synonyms: [HOL blocking]
  see: [consumer.max_attempts]
- term: backpressure
  definition: >-
    A signal from an overloaded receiver that makes its sender slow down, instead of letting a queue grow without limit.
  synonyms: [back pressure]
  related: [slow consumer]
  see: [subscriber.max_in_flight, topic.memory]
- term: flow control
  definition: "A limit on the unacknowledged messages that a receiver holds at one time."
  related: [prefetch, outstanding messages]
  see: [subscriber.max_in_flight, mqtt-client.receive_maximum]
- term: memory alarm
  definition: "RabbitMQ's response to low memory: it stops reading from publishing connections until memory is freed."
  related: [blocked connection, alarm]
  see: [topic.memory, alarm_began]
- term: push delivery
  definition: "Delivery in which the broker calls the subscriber and chooses the rate."
  synonyms: [push]
  related: [push subscription, webhook]
  see: [subscriber.delivery]
- term: pull delivery
  definition: "Delivery in which the subscriber requests messages when it has capacity."
  synonyms: [pull]
  related: [pull subscription, streaming pull]
  see: [subscriber.delivery]
- term: long polling
  definition: "A fetch request that the broker holds open until messages arrive or a timeout expires."
  synonyms: [long poll]
  see: [broker.fetch_wait]
- term: message ordering
  definition: >-
    The guarantee that messages are processed in publish order. Brokers usually provide it only per partition or per
    key.
  synonyms: [ordering, ordered delivery]
  related: [ordering key, per-key ordering, FIFO queue, sequential convoy, out-of-order delivery]
  see: [subscriber.ordering, partition-order, key-order, out_of_order]
- term: retention
  definition: "The period for which a broker stores a message before deleting it, even if it has not been consumed."
  synonyms: [log retention, message retention, retention period]
  related: [message TTL, message expiry]
  see: [broker.retention, subscriber.retention]
- term: message replay
  definition: "Moving a subscription back to an earlier point so that retained messages are processed again."
  synonyms: [rewind]
  related: [reprocessing]
  see: [seek]

# Partitioned logs
- term: partition
  definition: >-
    One of the ordered, append-only logs into which a topic is divided. It is the unit of ordering, replication and
    consumer parallelism.
  synonyms: [topic partition]
  related: [partitioned log, log-based message broker]
  see: [broker.partitions, add-partitions]
- term: partition key
  definition: "The part of a message that is hashed to choose its partition."
  synonyms: [message key, record key]
  related: [partitioner]
  see: [publisher.keys, shard key]
- term: hot partition
  definition: "A partition that receives far more messages than the others, so that its consumer falls behind."
  related: [partition skew]
  see: [publisher.keys, hot key]
- term: offset
  definition: "The sequence number of a message within its partition."
  synonyms: [log offset]
  related: [consumer offset]
  see: [offset commit]
- term: offset commit
  definition: "Storing the offset from which a consumer group will resume after a crash or a rebalance."
  related: [committed offset, commit offset, manual commit]
  see: [consumer.commit, offset_committed]
- term: auto-commit
  definition: >-
    Committing offsets periodically instead of after each batch. A crash repeats everything since the last commit.
  synonyms: [autocommit]
  see: [consumer.commit_every]
- term: offset reset
  definition: >-
    The choice between the earliest and the latest offset when a consumer group has no valid committed offset.
  synonyms: [offset reset policy]
  see: [consumer.start_from, offset_out_of_range, offset_reset]
- term: offset expiry
  definition: >-
    The deletion of a consumer group's committed offsets after the group has had no members for a set time.
  synonyms: [offset retention, offset expiration]
  see: [broker.offsets_retention, offsets_expired]
- term: consumer group
  definition: "A set of consumers that divide a topic's partitions among themselves and share committed offsets."
  see: [consumer, partition-owner]
- term: consumer lag
  definition: "How far a consumer group is behind the end of a partition, in messages or in time."
  synonyms: [offset lag]
  see: [lag, lag_time]
- term: group coordinator
  definition: "The broker that tracks a consumer group's members, runs its rebalances and stores its offsets."
  see: [consumer.session, coordinates, publish-subscribe/rebalance-storm]
- term: rebalance
  definition: "The reassignment of partitions within a consumer group when its members or the partition count change."
  synonyms: [rebalancing, consumer rebalance]
  related: [partition assignment, rebalanced, evicts]
  see: [consumer.assignor, rebalance_time]
- term: rebalance storm
  definition: "A series of rebalances that keeps a consumer group from making progress."
  see: [unowned_time]
- term: eager rebalance
  definition: "A rebalance in which every consumer gives up all its partitions before any are reassigned."
  synonyms: [eager rebalancing, stop-the-world rebalance]
  see: [consumer.assignor]
- term: cooperative rebalance
  definition: "A rebalance in which consumers keep processing the partitions that do not change owner."
  synonyms: [cooperative rebalancing, incremental rebalance]
  related: [cooperative-sticky]
  see: [consumer.assignor]
- term: sticky assignment
  definition: "A partition assignment that stays balanced while moving as few partitions as possible."
  related: [sticky assignor]
  see: [consumer.assignor, publish-subscribe/rebalance-storm]
- term: static membership
  definition: "Giving each consumer a stable identity, so that a quick restart causes no rebalance."
  related: [static member]
  see: [consumer.static_members]
- term: generation
  definition: >-
    A number that increases with each rebalance. The coordinator rejects offset commits from earlier generations.
  synonyms: [generation ID]
  see: [commit_refused, fencing token]
- term: partition leader
  definition: "The replica that serves a partition's reads and writes. The other replicas fetch its log."
  synonyms: [leader replica]
  see: [controller, partition_led]
- term: leader epoch
  definition: >-
    A number that increases with each new partition leader. Followers use it to find where their logs diverge.
  related: [KIP-101]
  see: [log_cut, committed-is-durable, publish-subscribe/fail-over]
- term: in-sync replicas
  definition: >-
    The replicas of a partition, including its leader, that have recently caught up with the leader's log. A message is
    committed once all of them have it.
  synonyms: [ISR, in-sync replica set]
  related: [in-sync replica, in-sync]
  see: [broker.min_in_sync, broker.lag_max]
- term: high watermark
  definition: >-
    The offset up to which all in-sync replicas have a partition's log. Consumers cannot read beyond it.
  synonyms: [high-water mark, HWM]
  related: [watermark]
  see: [committed_to, publish-subscribe/fail-over]
- term: producer acks
  definition: >-
    How many replicas must have a message before the producer treats it as published: none, the leader or all in-sync
    replicas.
  synonyms: [acks]
  related: [acks=0, acks=1, acks=all, publisher confirms]
  see: [publisher.acks]
- term: preferred leader election
  definition: >-
    Moving a partition's leadership back to its first replica, which spreads the load evenly again after restarts.
  related: [preferred replica, preferred leader, leader imbalance]
  see: [elect-preferred-leaders, broker.auto_leader_rebalance]
- term: unclean leader election
  definition: >-
    Electing an out-of-sync replica as partition leader, which restores availability but can lose committed messages.
  synonyms: [unclean election]
  see: [broker.unclean_election]
- term: idempotent producer
  definition: "A producer that numbers its batches so that the broker can discard duplicates caused by retries."
  related: [producer idempotence]
  see: [publisher.idempotent]
- term: producer batching
  definition: >-
    Collecting messages into one request, which raises throughput at the cost of latency.
  synonyms: [message batching, batching]
  related: [record batch]
  see: [publisher.linger, publisher.batch_size]
- term: Kafka transaction
  definition: "An atomic commit of messages in several partitions, optionally together with consumer offsets."
  related: [transactional producer, transaction coordinator, transaction marker, consume-transform-produce,
    read-process-write]
  see: [publisher.transaction, consumer.commit]
- term: read-committed
  definition: >-
    The consumer isolation level that hides messages of open and aborted transactions. With read-uncommitted they are
    visible.
  related: [read-uncommitted]
  see: [consumer.isolation, committed-reads]
- term: last stable offset
  definition: >-
    The offset at which the oldest open transaction starts, or the high watermark if that is lower. Read-committed
    consumers stop there.
  synonyms: [LSO]
  see: [consumer.isolation, publish-subscribe/exactly-once]

# MQTT
- term: QoS
  definition: >-
    MQTT's delivery guarantee between a client and the broker: 0 is at-most-once, 1 at-least-once and 2 exactly-once.
  synonyms: [quality of service, MQTT QoS]
  see: [mqtt-client.qos]
- term: topic filter
  definition: "A pattern that selects MQTT topics, in which + matches one level and # matches all remaining levels."
  related: [wildcard, wildcard subscription, topic hierarchy]
  see: [mqtt-client.filter]
- term: shared subscription
  definition: "An MQTT subscription whose messages are divided among several clients."
  see: [mqtt-client.filter]
- term: retained message
  definition: >-
    The last message published to an MQTT topic with the retain flag. The broker sends it to each new subscription.
  related: [retain flag, retained]
  see: [mqtt-client.retain]
- term: last will
  definition: "A message that an MQTT broker publishes on a client's behalf when the client's connection is lost."
  synonyms: [LWT, last will and testament, will message]
  see: [mqtt-client.announces, mqtt-client.will_delay]
- term: persistent session
  definition: "Subscriptions and queued messages that an MQTT broker stores while a client is disconnected."
  related: [MQTT session, clean session]
  see: [mqtt-client.session_expiry, mqtt-client.clean_start]
- term: client ID
  definition: "The name by which an MQTT broker identifies a client and its session."
  synonyms: [client identifier]
  see: [mqtt-client.client_id]
- term: session takeover
  definition: "An MQTT broker closing a connection because a new one uses the same client ID."
  synonyms: [client takeover]
  see: [taken_over]
- term: MQTT keep-alive
  definition: >-
    The interval at which an MQTT client must send a packet. The broker disconnects it after 1.5 silent intervals.
  synonyms: [keep-alive, keepalive]
  see: [mqtt-client.keep_alive]
- term: log end offset
  definition: >-
    The offset that the next message appended to a replica will receive.
  synonyms: [LEO]
  see: [high watermark, consumer lag]
- term: under-replicated partition
  definition: >-
    A partition with fewer in-sync replicas than its replication factor.
  see: [in-sync replicas, in_sync_changed]

# Products
- term: Kafka
  type: product
  definition: >-
    A message broker built on partitioned, replicated logs. Orrery models its producers, replication, consumer groups
    and transactions.
  synonyms: [Apache Kafka]
  see: [broker, publisher, consumer, controller, publish-subscribe/commit-before-or-after, publish-subscribe/fail-over]
- term: KRaft
  type: product
  definition: "Kafka's Raft-based controller quorum, which stores cluster metadata and elects partition leaders."
  related: [Kafka controller]
  see: [controller]
- term: Cloud Pub/Sub
  type: product
  definition: >-
    Google's messaging service, with per-message acknowledgements. The kinds topic and subscriber follow it.
  synonyms: [Google Cloud Pub/Sub, Google Pub/Sub, GCP Pub/Sub]
  see: [topic, subscriber, publish-subscribe/poison-message]
- term: RabbitMQ
  type: product
  definition: >-
    An AMQP message broker. A topic with subscribers approximates a fanout exchange with queues, including prefetch and
    the memory alarm.
  related: [AMQP]
  see: [topic, subscriber, publish-subscribe/memory-alarm]
- term: Amazon SQS
  type: product
  definition: >-
    A managed message queue, often fed by an SNS topic. A topic with subscribers approximates that combination.
  synonyms: [SQS]
  related: [SNS, Amazon SNS]
  see: [topic, subscriber, publish-subscribe/work-longer-than-the-deadline]
- term: MQTT
  type: product
  definition: >-
    A lightweight publish-subscribe protocol for devices. Orrery models version 5, with Mosquitto's default limits.
  related: [Mosquitto, MQTT 5]
  see: [mqtt-broker, mqtt-client, publish-subscribe/three-promises]

# Product settings
- term: num.partitions
  type: product-setting
  definition: "Kafka: default number of partitions per topic."
  see: [broker.partitions]
- term: replication.factor
  type: product-setting
  definition: "Kafka: number of replicas per partition."
  related: [default.replication.factor]
  see: [broker.replication_factor]
- term: min.insync.replicas
  type: product-setting
  definition: "Kafka: minimum in-sync replicas for a write with acks=all."
  synonyms: [min ISR]
  see: [broker.min_in_sync]
- term: unclean.leader.election.enable
  type: product-setting
  definition: "Kafka: whether an out-of-sync replica may become leader."
  see: [broker.unclean_election]
- term: replica.lag.time.max.ms
  type: product-setting
  definition: "Kafka: how long a follower may lag and remain in sync."
  see: [broker.lag_max]
- term: broker.heartbeat.interval.ms
  type: product-setting
  definition: "Kafka: interval between a broker's heartbeats."
  see: [broker.heartbeat]
- term: broker.session.timeout.ms
  type: product-setting
  definition: "Kafka: time without heartbeats before a broker is fenced."
  see: [broker.session]
- term: fetch.max.wait.ms
  type: product-setting
  definition: "Kafka: how long a fetch waits for messages."
  see: [broker.fetch_wait]
- term: group.initial.rebalance.delay.ms
  type: product-setting
  definition: "Kafka: delay before a new group's first rebalance."
  see: [broker.initial_delay]
- term: retention.ms
  type: product-setting
  definition: "Kafka: age at which messages are deleted."
  related: [log.retention.ms, log.retention.hours]
  see: [broker.retention]
- term: auto.leader.rebalance.enable
  type: product-setting
  definition: "Kafka: whether preferred leaders are restored automatically."
  see: [broker.auto_leader_rebalance]
- term: leader.imbalance.check.interval.seconds
  type: product-setting
  definition: "Kafka: interval between attempts to restore preferred leaders."
  see: [broker.leader_imbalance_check]
- term: controlled.shutdown.enable
  type: product-setting
  definition: "Kafka: whether a stopping broker hands over its partitions."
  see: [broker.controlled_shutdown]
- term: flush.ms
  type: product-setting
  definition: "Kafka: interval between forced log flushes; unlimited by default."
  related: [log.flush.interval.ms]
  see: [broker.flush]
- term: enable.idempotence
  type: product-setting
  definition: "Kafka: whether producer retries are deduplicated."
  see: [publisher.idempotent]
- term: linger.ms
  type: product-setting
  definition: "Kafka: how long a producer waits to fill a batch."
  see: [publisher.linger]
- term: batch.size
  type: product-setting
  definition: "Kafka: size limit of a producer batch."
  see: [publisher.batch_size]
- term: max.in.flight.requests.per.connection
  type: product-setting
  definition: "Kafka: limit on unacknowledged requests. Orrery applies it per partition."
  see: [publisher.in_flight]
- term: request.timeout.ms
  type: product-setting
  definition: "Kafka: how long a client waits for a response."
  see: [publisher.request_timeout, consumer.request_timeout]
- term: delivery.timeout.ms
  type: product-setting
  definition: "Kafka: time limit for a publish, including retries."
  see: [publisher.delivery_timeout]
- term: retry.backoff.ms
  type: product-setting
  definition: "Kafka: backoff between a client's retries."
  related: [retry.backoff.max.ms]
  see: [publisher.retry_backoff]
- term: metadata.max.age.ms
  type: product-setting
  definition: "Kafka: interval between metadata refreshes."
  see: [publisher.metadata_age, consumer.metadata_age]
- term: transactional.id
  type: product-setting
  definition: "Kafka: stable identity of a transactional producer. Orrery uses the node."
  see: [publisher.transaction]
- term: transaction.timeout.ms
  type: product-setting
  definition: "Kafka: time after which an open transaction is aborted."
  see: [publisher.transaction_timeout, consumer.transaction_timeout]
- term: processing.guarantee
  type: product-setting
  definition: "Kafka Streams: at-least-once or exactly-once processing."
  see: [consumer.commit]
- term: group.id
  type: product-setting
  definition: "Kafka: name of a consumer group. In Orrery each group of kind consumer is one consumer group."
  see: [consumer]
- term: group.instance.id
  type: product-setting
  definition: "Kafka: stable identity of a static group member."
  see: [consumer.static_members]
- term: auto.offset.reset
  type: product-setting
  definition: "Kafka: where to start without a valid committed offset."
  see: [consumer.start_from]
- term: enable.auto.commit
  type: product-setting
  definition: "Kafka: whether offsets are committed periodically."
  see: [consumer.commit_every]
- term: auto.commit.interval.ms
  type: product-setting
  definition: "Kafka: interval between automatic offset commits."
  see: [consumer.commit_every]
- term: max.poll.records
  type: product-setting
  definition: "Kafka: maximum messages returned by one poll."
  see: [consumer.batch]
- term: max.poll.interval.ms
  type: product-setting
  definition: "Kafka: maximum time between polls before a consumer leaves its group."
  see: [consumer.max_poll_interval]
- term: session.timeout.ms
  type: product-setting
  definition: "Kafka: time without heartbeats before a consumer is evicted."
  synonyms: [session timeout]
  see: [consumer.session]
- term: heartbeat.interval.ms
  type: product-setting
  definition: "Kafka: interval between a consumer's heartbeats."
  see: [consumer.heartbeat]
- term: partition.assignment.strategy
  type: product-setting
  definition: "Kafka: how partitions are assigned to consumers."
  see: [consumer.assignor]
- term: isolation.level
  type: product-setting
  definition: "Kafka: whether consumers see uncommitted transactions."
  see: [consumer.isolation]
- term: ackDeadlineSeconds
  type: product-setting
  definition: "Cloud Pub/Sub: the acknowledgement deadline."
  synonyms: [ack_deadline_seconds]
  see: [subscriber.ack_deadline]
- term: maxDeliveryAttempts
  type: product-setting
  definition: "Cloud Pub/Sub: deliveries before dead-lettering."
  synonyms: [max_delivery_attempts]
  see: [subscriber.max_attempts]
- term: deadLetterPolicy
  type: product-setting
  definition: "Cloud Pub/Sub: where failed messages are sent."
  synonyms: [dead_letter_policy]
  related: [deadLetterTopic]
  see: [subscriber.dead_letters_to]
- term: messageRetentionDuration
  type: product-setting
  definition: "Cloud Pub/Sub: how long messages are retained."
  synonyms: [message_retention_duration]
  see: [subscriber.retention]
- term: enableMessageOrdering
  type: product-setting
  definition: "Cloud Pub/Sub: ordered delivery per key."
  synonyms: [enable_message_ordering]
  see: [subscriber.ordering]
- term: enableExactlyOnceDelivery
  type: product-setting
  definition: "Cloud Pub/Sub: no redelivery after a confirmed acknowledgement."
  synonyms: [enable_exactly_once_delivery]
  see: [subscriber.exactly_once]
- term: minimumBackoff
  type: product-setting
  definition: "Cloud Pub/Sub: with maximumBackoff, the range of redelivery delays."
  related: [maximumBackoff]
  see: [subscriber.retry_backoff]
- term: maxOutstandingMessages
  type: product-setting
  definition: "Cloud Pub/Sub: the subscriber's flow control limit."
  synonyms: [max_outstanding_messages]
  see: [subscriber.max_in_flight]
- term: retain_acked_messages
  type: product-setting
  definition: "Cloud Pub/Sub: whether a seek can replay acknowledged messages."
  synonyms: [retainAckedMessages]
  see: [subscriber.retain_acked]
- term: min_duration_per_lease_extension
  type: product-setting
  definition: "Cloud Pub/Sub: the shortest extension of a lease."
  see: [subscriber.extension_min]
- term: max_lease_duration
  type: product-setting
  definition: "Cloud Pub/Sub: total time for which a client extends a lease."
  synonyms: [maxAckExtensionPeriod]
  see: [subscriber.max_lease]
- term: prefetch_count
  type: product-setting
  definition: "RabbitMQ: maximum unacknowledged messages per consumer."
  related: [basic.qos]
  see: [subscriber.max_in_flight]
- term: consumer_timeout
  type: product-setting
  definition: "RabbitMQ: time allowed to acknowledge a delivery."
  see: [subscriber.ack_deadline]
- term: delivery-limit
  type: product-setting
  definition: "RabbitMQ: limit on redeliveries from a quorum queue."
  synonyms: [x-delivery-limit]
  see: [subscriber.max_attempts]
- term: x-dead-letter-exchange
  type: product-setting
  definition: "RabbitMQ: where failed messages are sent."
  synonyms: [DLX]
  see: [subscriber.dead_letters_to]
- term: x-message-ttl
  type: product-setting
  definition: "RabbitMQ: how long a message may stay in a queue."
  see: [subscriber.retention]
- term: vm_memory_high_watermark
  type: product-setting
  definition: "RabbitMQ: memory use that raises the alarm. Orrery counts messages."
  see: [topic.memory]
- term: VisibilityTimeout
  type: product-setting
  definition: "Amazon SQS: how long a received message is hidden from other consumers."
  see: [subscriber.ack_deadline]
- term: maxReceiveCount
  type: product-setting
  definition: "Amazon SQS: deliveries before dead-lettering."
  related: [RedrivePolicy, redrive policy]
  see: [subscriber.max_attempts]
- term: MessageRetentionPeriod
  type: product-setting
  definition: "Amazon SQS: how long messages are retained."
  see: [subscriber.retention]
- term: MessageGroupId
  type: product-setting
  definition: "Amazon SQS: the ordering key of a FIFO queue."
  see: [subscriber.ordering]
- term: max_queued_messages
  type: product-setting
  definition: "Mosquitto: limit on queued messages per client."
  see: [mqtt-broker.max_queued]
- term: mosquitto.db
  type: product-setting
  definition: "Mosquitto: the file to which persistence saves sessions and retained messages."
  see: [mqtt-broker.persistence, mqtt-broker.autosave_interval]
- term: max_inflight_messages
  type: product-setting
  definition: "Mosquitto: limit on unacknowledged messages per client. The Receive Maximum of an MQTT 5 client replaces it."
  see: [mqtt-client.receive_maximum]
- term: Session Expiry Interval
  type: product-setting
  definition: "MQTT: how long a session outlives its connection."
  see: [mqtt-client.session_expiry]
- term: Will Delay Interval
  type: product-setting
  definition: "MQTT: delay before the last will is published."
  see: [mqtt-client.will_delay]

# Not modelled
- term: compacted topic
  type: not-modelled
  definition: >-
    A Kafka topic that retains the latest message of each key. Orrery's brokers delete messages by age only.
  related: [cleanup.policy, topic compaction, log compaction]
  see: [broker.retention]
- term: size-based retention
  type: not-modelled
  definition: >-
    Deleting old log segments when a partition exceeds a size. Orrery's brokers delete messages by age only.
  related: [retention.bytes, log segment]
  see: [broker.retention]
- term: stream processing
  type: not-modelled
  definition: >-
    Continuous computation over messages, with state, windows and joins. The nearest thing is a consumer that publishes
    one result per message.
  related: [Kafka Streams, Flink, windowing, stream join, pipes and filters]
  see: [consumer.publishes_to]
- term: content-based routing
  type: not-modelled
  definition: >-
    Selecting messages by their payload, or routing them through exchanges. Orrery filters by message attributes and by
    MQTT topic name.
  related: [routing key, topic exchange, exchange]
  see: [subscriber.filter, mqtt-client.filter]
- term: retry topic
  type: not-modelled
  definition: >-
    A topic that holds failed messages for a later attempt. Orrery retries in place and can then dead-letter.
  synonyms: [retry queue]
  related: [delay queue, delayed message]
  see: [consumer.retry_backoff]
- term: claim check
  type: not-modelled
  definition: >-
    Sending a reference to a large payload instead of the payload. Orrery's messages have only a configurable size.
  see: [publisher.message_size]
- term: partition reassignment
  type: not-modelled
  definition: "Moving Kafka replicas between brokers. In Orrery, replica placement is fixed and only leadership moves."
  see: [controller]
- term: MirrorMaker
  type: not-modelled
  definition: >-
    Kafka's tool for replicating topics between clusters. The nearest thing is a consumer that republishes to another
    broker group.
  see: [consumer.publishes_to]
- term: Amazon Kinesis
  type: not-modelled
  definition: "A managed partitioned log, similar to Azure Event Hubs. The nearest model is the Kafka-style broker."
  synonyms: [Kinesis]
  related: [Event Hubs, Azure Event Hubs]
  see: [broker]
- term: Pulsar
  type: not-modelled
  definition: >-
    A broker that separates serving from log storage. Orrery's Kafka-style brokers store their own partitions.
  synonyms: [Apache Pulsar]
  see: [broker]
- term: NATS
  type: not-modelled
  definition: >-
    A messaging system with hierarchical subjects and queue groups. MQTT topic filters and shared subscriptions are the
    nearest model.
  related: [JetStream]
  see: [mqtt-broker]
- term: JMS
  type: not-modelled
  definition: "Java's API for brokers with queues and topics. The nearest model is a topic with subscribers."
  related: [ActiveMQ]
  see: [topic, subscriber]
- term: Azure Service Bus
  type: not-modelled
  definition: >-
    A managed broker with queues, topics and message locks. A lock resembles the acknowledgement deadline of Orrery's
    subscribers.
  synonyms: [Service Bus]
  see: [subscriber, acknowledgement deadline]
- term: Redpanda
  type: not-modelled
  definition: >-
    A Kafka-compatible broker that replicates each partition with Raft. Orrery's brokers use in-sync replicas.
  see: [broker, raft]
- term: schema registry
  type: not-modelled
  definition: >-
    A service that stores message schemas and checks their compatibility. Orrery does not serialize messages.
  related: [Avro, Protobuf, serialization]
  see: [schema evolution]
- term: fetch.min.bytes
  type: not-modelled
  definition: >-
    Kafka: the amount of data that a fetch request waits for. In Orrery, only the maximum wait can be set.
  see: [broker.fetch_wait]
- term: compression.type
  type: not-modelled
  definition: >-
    Kafka: the codec that compresses a batch. Orrery models batching without compression.
  related: [compression]
  see: [producer batching]
- term: group.protocol
  type: not-modelled
  definition: >-
    Kafka: selects the classic rebalance protocol or the newer, broker-driven one. Orrery models the classic protocol.
  related: [KIP-848]
  see: [eager rebalance, cooperative rebalance]
