lesson: 2
title: Publish-subscribe
pattern: publish-subscribe
order: 5
minutes: 19
exercise: publish-subscribe
summary: A service announces what happened, and any number of others read it at their own pace.
goals:
  - Explain how a topic separates a publisher from its consumers.
  - Predict where a consumer resumes after a crash, and what it processes twice.
  - Use partitions to share work and keep order.
terms: [message broker, topic, offset, consumer group, fan-out, consumer lag, offset commit, at-least-once, partition,
  dead-letter queue]
readings:
  - title: Publisher-Subscriber pattern (Azure Architecture Center)
    url: https://learn.microsoft.com/en-us/azure/architecture/patterns/publisher-subscriber
    about: A checklist for a design, with ordering, repeated messages and poison messages.
  - title: Dead Letter Exchanges (RabbitMQ documentation)
    url: https://www.rabbitmq.com/docs/dlx
    about: When a real broker sets a message aside, and where that message goes.

runs:
  direct:
    scenario: systems/direct-calls.yaml
    title: Direct calls
    faults: [{ id: crash, at: 4500ms, crash: shipping, for: 4s }]
  topic:
    scenario: systems/topic.yaml
    title: Through a topic
    faults: [{ id: crash, at: 4500ms, crash: shipping, for: 4s }]
  rare-commits:
    scenario: systems/topic.yaml
    title: A commit every few seconds
    set: { system.shipping.commit_every: 4s, system.shipping.service_time: 10ms, run_for: 13s }
    faults: [{ id: crash, at: 7500ms, crash: shipping, for: 3s }]
  partitions:
    scenario: systems/topic.yaml
    title: Two partitions
    set: { system.broker.partitions: 2, system.shipping.count: 2, system.shop.arrivals: constant rate=2/s }

moments:
  order: { response: any }
  outage-order: { request: any, after: crash, before: { at: crash.end, minus: 400ms } }
  outage-success:
    { response: any, after: outage-order, before: crash.end, where: { outcome: ok, number: ">= {outage-order.number}" } }
  wasted-bill: { message: Call, of: billing, after: outage-order, before: crash.end }
  failed-order: { response: any, where: { outcome: "!= ok" } }
  stored: { event: message_stored }
  third: { event: message_stored, nth: 3 }
  first-done: { event: effect_applied, where: { a: 1 } }
  all-done: { event: effect_applied, where: { a: 1 }, nth: last }
  backlog: { event: message_stored, before: crash.end }
  shipped: { event: effect_applied, of: shipping, before: crash }
  resumed: { message: FetchMessages, where: { peer: shipping-1 }, after: crash.end }
  shipped-again: { event: effect_applied, of: shipping, after: crash.end, where: { a: "<= {count shipped}" } }
  caught-up: { event: effect_applied, of: shipping, after: crash.end, where: { a: "{count backlog}" } }
  earlier: { request: publish, nth: 4 }
  earlier-sent: { message: Produce, after: earlier }
  earlier-done: { event: effect_applied, of: shipping, where: { a: "{earlier.number}" } }
  later: { request: publish, after: earlier-done, where: { key: "{earlier.key}" } }
  later-done: { event: effect_applied, of: shipping, where: { a: "{later.number}" } }

steps:
  - title: Newspaper delivery
    say: A publisher prints each issue once, without knowing its readers. Every subscriber gets a copy and reads it when there is time.
    table:
      - [With a newspaper, In a system]
      - [An issue, "A message, such as \"order placed\""]
      - [The newspaper's title, "A topic: a named sequence of messages"]
      - [The delivery service, "The broker: a server that stores the topic"]
      - [A subscriber, A consumer]
      - [You notice if you have read an issue before, "Not so here: a consumer can process a message twice"]
    notes: Our broker works like Kafka. Consumers fetch their messages, and reading one does not remove it.

  - title: Calling everyone directly
    run: direct
    view: stage
    from: start
    stop: crash
    highlight: { nodes: shipping }
    say: >-
      For each order, the shop calls billing and then shipping, and waits for both. Now shipping is down for
      {time from crash to crash.end}.
    ask:
      question: What happens to the orders in that time?
      context: >-
        For each order, a shop calls billing and then shipping, and confirms the order when both have responded.
        Shipping is down for {time from crash to crash.end}.
      choices:
        - text: They are billed, and shipped later
          when: "{count outage-success} > 0"
          feedback: Nothing stores the order for later. The call simply times out.
        - { text: "They are billed, but fail", when: ["{count outage-success} == 0", "{count wasted-bill} > 0"] }
        - text: They fail, and nobody is billed
          when: ["{count outage-success} == 0", "{count wasted-bill} == 0"]
          feedback: Which call comes first? Nothing undoes it.
      reveal: { at: crash.end, minus: 1ms }
      explanation: >-
        The shop works only while every service that it calls works. Worse, billing has already charged for the orders
        that fail.
    notes: Each new interested service also means a change to the shop.

  - title: Publish to a topic
    run: topic
    view: stage
    from: start
    stop: { message: Produce, minus: 20us }
    say: >-
      Now the shop publishes (produces) one message for each order. It waits only until the broker has stored the
      message, and calls no other service.
    notes: The shop does not know who will read the message.

  - title: Two subscribers
    highlight: { nodes: [billing, shipping] }
    say: >-
      Billing and shipping both subscribe to the topic, each as a consumer group of its own. Billing is the faster of
      the two.
    ask:
      question: Who processes the new message?
      context: The consumer groups billing and shipping subscribe to one topic. Billing is faster. A new message arrives.
      choices:
        - text: Only billing, which takes it first
          when: "{all first-done.node} == billing-1"
          feedback: That is how a work queue behaves. Reading a topic removes nothing.
        - { text: Each of the two, when: "{count first-done} == 2" }
        - text: One of the two, in turn
          when: "{all first-done.node} == shipping-1"
          feedback: That is load balancing. Here every order must be both billed and shipped.
      reveal: all-done
      figures: { Processed by: "{all first-done.node}" }
      explanation: Every group gets every message, which is called fan-out. A third group would need no change to the shop.
    notes: Ask what else might subscribe, such as emails, statistics or fraud detection.

  - title: Offsets
    view: publish-subscribe
    stop: { at: third, plus: 100ms }
    say: >-
      The broker numbers the messages from 0, and this number is the offset. Billing and shipping each keep their own
      position: the triangle marks the next message to read.
    notes: So far each group has one member. Ignore the partition and the committed offset for now.

  - title: Shipping crashes again
    stop: { at: crash.end, minus: 1ms }
    highlight: { nodes: shipping }
    say: >-
      Shipping is down, but the shop and billing carry on. Its unread messages wait in the topic, and their number is
      its consumer lag.
    check: "{success_rate of shop} == 100%"
    notes: Monitor the lag. Missed heartbeats reveal a crash too, but not a consumer that is merely too slow.

  - title: Where to resume?
    say: >-
      Shipping commits its offset: it saves its position at the broker. It has finished and committed offsets 0 to
      {count shipped - 1}, and now restarts with an empty memory.
    ask:
      question: At which offset does it resume?
      context: >-
        A consumer commits its offset after each message. It finished offsets 0 to {count shipped - 1} and crashed. When
        it restarts, the topic holds offsets 0 to {count backlog - 1}.
      choices:
        - { text: 0, feedback: "Its memory is empty, but the broker has its committed offset." }
        - { text: "{count shipped - 1}", feedback: That message is finished. The committed offset names the next one. }
        - "{count shipped}"
        - { text: "{count backlog}", feedback: That would skip the orders that arrived during the crash. }
      answer: "{resumed.from}"
      reveal: caught-up
      explanation: >-
        It resumes at its committed offset, {resumed.from}, and works through the {count backlog - resumed.from}
        messages that it missed. The crash has delayed them and lost none.
    check: "{lost_messages of shipping} == 0"
    notes: It catches up only because it is faster than the shop.

  - title: Calls or messages?
    compare: [direct, topic]
    view: stage
    from: crash
    stop: { at: crash.end, minus: 1ms }
    figures: { Orders failed: "{count failed-order}", Wait for a confirmation: "{order.latency}" }
    say: >-
      The same crash fails {direct: count failed-order} orders with direct calls, and none with a topic. But a
      confirmation now means "recorded", and no longer "done".
    check: ["{topic: count failed-order} == 0", "{direct: count failed-order} > 0"]
    notes: If billing later finds that the card is invalid, the customer has already left. Someone must design for that.

  - title: A crash before the commit
    run: rare-commits
    from: start
    stop: crash
    say: >-
      To save work, shipping now commits only every {setting system.shipping.commit_every}. It crashes after finishing
      offset {count shipped - 1}, and its last commit said "resume at {resumed.from}".
    ask:
      question: How many orders are shipped twice?
      context: >-
        A consumer ships one order for each message. It has finished offsets 0 to {count shipped - 1}, but its committed
        offset is {resumed.from}. It crashes and restarts.
      choices:
        - { text: 0, feedback: "The broker knows only the committed offset, not what was finished." }
        - { text: "{count shipped - resumed.from + 1}", feedback: Count from the committed offset to the last one finished. }
        - "{count shipped - resumed.from}"
        - { text: "{count shipped}", feedback: The messages before the committed offset are not read again. }
      answer: "{count shipped-again}"
      reveal: end
      explanation: >-
        It resumes at offset {resumed.from} and repeats everything up to offset {count shipped - 1}. This guarantee is
        called at-least-once delivery.
    check: "{count shipped-again} > 0"
    notes: Committing after every message narrows the gap, but cannot close it. A crash can always fall between the two steps.

  - title: Lose it or repeat it
    say: >-
      Processing and committing are two steps, and a crash can fall between them. The last row works only if the
      consumer stores the id and the result in one transaction.
    table:
      - [Order of the steps, After a crash between them, Name]
      - ["Commit, then process", The message is lost, At-most-once]
      - ["Process, then commit", The message is repeated, At-least-once]
      - ["Process unless its id is known, then commit", The repetition has no effect, An idempotent consumer]
    notes: Most systems choose the last row.

  - title: Partitions share the work
    run: partitions
    view: stage
    from: start
    stop: earlier-done
    say: >-
      A topic can be split into partitions, here P0 and P1, each with its own offsets. Shipping now has two consumers,
      and each partition is read by exactly one of them.
    notes: Between groups, messages are copied. Within a group, they are divided.

  - title: Keys keep the order
    stop: { at: later, minus: 1ms }
    say: >-
      A hash of a message's key, here the customer, selects its partition. An earlier order of customer {earlier.key}
      went to partition {earlier-sent.partition}.
    ask:
      question: Customer {later.key} orders again. Which orders are certain to be shipped before this one?
      context: >-
        A topic has two partitions, and a hash of the customer selects the partition. Each partition has its own
        consumer. An earlier order of customer {earlier.key} went to partition {earlier-sent.partition}.
      choices:
        - { text: All earlier ones in the whole topic, feedback: The other partition's consumer may be behind. }
        - { text: "All earlier ones in partition {earlier-sent.partition}", when: "{later-done.node} == {earlier-done.node}" }
        - { text: Only this customer's earlier ones, feedback: Other customers share the partition and its order. }
      reveal: later-done
      figures: { Shipped by: "{later-done.node}" }
      explanation: >-
        The key leads to partition {earlier-sent.partition} again, which {later-done.node} reads in order. That keeps
        each customer's messages in order, but there is no order between partitions.
    check: "{later-done.node} == {earlier-done.node}"
    notes: Ask what could happen if "order cancelled" overtook "order placed".

  - title: Keep up with a sale
    run:
      scenario: systems/topic.yaml
      set:
        system.shop.arrivals: constant rate=2/s
        system.shop.keys: increasing
        system.shipping.service_time: 900ms
        run_for: 11900ms
    view: stage
    say: Orders now arrive almost twice as fast as one consumer ships them. Leave at most five unshipped at the end, with no idle consumer.
    figures: { Published: "{count stored}", Shipped: "{handled of shipping}" }
    try:
      goal:
        - "{count stored - handled of shipping} <= 5"
        - "{setting system.shipping.count} <= {setting system.broker.partitions}"
      knobs:
        - { path: system.shipping.count, label: Shipping consumers, values: [1, 3, 4] }
        - { path: system.broker.partitions, label: Partitions, values: [1, 3] }
      hint: A partition is read by only one consumer of a group.
      explanation: Consumers beyond the number of partitions are idle. Only both changes together add capacity.
    notes: Try more consumers first, as most people would. A topic absorbs a burst, but not a lasting overload.

  - title: Inside a durable topic
    say: Some brokers push each message to their subscribers, and keep the positions themselves. The same rules apply.
    points:
      - Flush a message to disk before you acknowledge it to the publisher.
      - Give each subscriber its own position, so that one that is down holds up no other.
      - Repeat a delivery until it is acknowledged, with the same id, so that the subscriber can drop duplicates.
      - Send the next message of a key only after the previous one is acknowledged.
    notes: The homework is such a topic.

  - title: The cost, and when not to use it
    say: Publish facts that others may act on later. If you need the answer now, make a call.
    points:
      - The publisher does not learn whether the work was done.
      - Consumers must cope with late and repeated messages.
      - A message that always fails blocks its partition. After a few attempts, move it to a dead-letter queue.
      - The broker is one more system to run, and everything depends on it.
      - Messages are kept for a limited time. A consumer that lags too far loses them.
    notes: Checking a password is a call. Sending the welcome email is a message.

  - title: Real systems
    table:
      - [System, How it works]
      - [Apache Kafka, "Partitions, offsets and consumer groups, as here; it keeps messages for seven days by default"]
      - [Google Cloud Pub/Sub, "Each message is acknowledged, and redelivered if that takes too long"]
      - [RabbitMQ, "A fanout exchange copies each message to all bound queues; other types select queues by key or header"]
      - [MQTT, "A protocol for small devices, with three levels of delivery guarantee"]
    notes: For more, run publish-subscribe/commit-before-or-after, publish-subscribe/hot-key and publish-subscribe/poison-message.

  - title: What to remember
    points:
      - Every consumer group gets every message, at its own pace.
      - After a crash, a consumer resumes at its committed offset, so expect duplicates.
      - Partitions set the limit of parallel work, and order holds only within one.
