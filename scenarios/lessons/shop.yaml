lesson: 2
title: "The shop: all eight patterns"
order: 12
minutes: 20
summary: Follow one order through a system that combines all eight patterns, and then break it.
goals:
  - Say which pattern solves which problem on an order's way.
  - Tell what a confirmation promises, and what happens only later.
  - Predict how far a failure spreads.
terms: [microservice, sidecar, facade, fallback, replica set, eventual consistency, blast radius]
readings:
  - title: Online Boutique (Google Cloud)
    url: https://github.com/GoogleCloudPlatform/microservices-demo
    about: A web shop of small services that you can run on Kubernetes. Look for the patterns that it lacks.
  - title: Retry Storm antipattern (Azure Architecture Center)
    url: https://learn.microsoft.com/en-us/azure/architecture/antipatterns/retry-storm/
    about: How retries keep a service from recovering, and which patterns prevent that together.

runs:
  quiet: { scenario: systems/shop.yaml, title: A quiet day, set: { run_for: 7s } }
  fraud:
    scenario: systems/shop.yaml
    title: The fraud check hangs
    set: { system.migration.plan: primary, run_for: 9s }
    faults: [{ id: hang, at: 3s, slow: fraud, factor: 1000 }]
  leader:
    scenario: systems/shop.yaml
    title: A leader crashes
    set: { run_for: 6s }
    faults: [{ id: crash, at: 3s, crash: any leader of shard }]
  relay:
    scenario: systems/shop.yaml
    title: The relay crashes
    set: { run_for: 12s }
    faults: [{ id: crash, at: 3s, crash: relay, for: 4500ms }]
  no-retries:
    scenario: systems/shop.yaml
    title: One attempt
    set: { system.browser.arrivals: closed think=100ms, system.proxy.calls.facade.retry.max_attempts: 1, run_for: 4500ms }
    faults: [{ at: 2s, start: browser }, { id: crash, at: 3s, crash: leader of shard }]
  retries:
    scenario: systems/shop.yaml
    title: Three attempts
    set: { system.browser.arrivals: closed think=100ms, run_for: 4500ms }
    faults: [{ at: 2s, start: browser }, { id: crash, at: 3s, crash: leader of shard }]
  busy-short: { scenario: systems/storm.yaml, set: { system.app.arrivals.rate: 8/s, faults.pause.for: 500ms } }
  busy-middle: { scenario: systems/storm.yaml, set: { system.app.arrivals.rate: 8/s, faults.pause.for: 1s } }
  busy-long: { scenario: systems/storm.yaml, set: { system.app.arrivals.rate: 8/s, faults.pause.for: 2s } }
  idle-short: { scenario: systems/storm.yaml, set: { system.app.arrivals.rate: 4/s, faults.pause.for: 500ms } }
  idle-middle: { scenario: systems/storm.yaml, set: { system.app.arrivals.rate: 4/s, faults.pause.for: 1s } }
  idle-long: { scenario: systems/storm.yaml, set: { system.app.arrivals.rate: 4/s, faults.pause.for: 2s } }

moments:
  order: { request: place, after: { at: start, plus: 3s } }
  confirmed: { response: place, where: { number: "{order.number}" } }
  served: { message: Call, where: { peer: facade-1, key: "{order.key}" } }
  routed: { message: Call, of: router, where: { key: "{order.key}" } }
  stored: { event: stored, where: { a: "{order.key}" } }
  published: { event: message_stored, after: stored }
  shown: { event: projected, where: { b: "{order.key}" } }
  even: { event: range_taken_over, where: { a: 0 } }
  odd: { event: range_taken_over, where: { a: 1 } }
  hung: { response: place, after: { request: place, after: { at: hang, plus: 1ms } } }
  opened: { event: breaker_opened }
  spared: { response: place, after: { event: breaker_refused } }
  successor: { event: became_leader, after: crash }
  voter: { event: vote_granted, after: crash }
  late-failure: { response: place, after: crash, where: { outcome: "!= ok" } }
  late-order: { response: any, after: { request: any, after: crash } }
  late-success: { response: any, after: { request: any, after: crash }, where: { outcome: ok } }
  waiting: { response: place, after: crash, before: crash.end, where: { outcome: ok } }
  last-waiting: { response: place, after: crash, before: crash.end, where: { outcome: ok }, nth: last }
  recovered: { event: projected, after: crash.end, where: { b: "<= {last-waiting.key}" } }
  last-projected: { event: projected, where: { b: "{last-waiting.key}" } }

steps:
  - title: A whole business
    say: A business needs all of these at once. Unlike people, our parts cannot talk things over.
    table:
      - [Analogy, Pattern, Its job in the shop]
      - [Assistant and fuse box, "Ambassador, circuit breaker", "Retry a call, or stop calling"]
      - [Fig tree, Strangler fig, Move orders out of the monolith]
      - [Pizza and class representative, "Sharding, leader election", "Divide the orders, and keep each part available"]
      - [Journal, Event sourcing, Record what happened to an order]
      - [Newspaper and pick-up line, "Publish-subscribe, CQRS", Bring it to the customer's order page]
    notes: Cover the middle column, and let the class name the patterns.

  - title: Without the patterns
    run:
      scenario: systems/direct-calls.yaml
      faults: [{ id: crash, at: 4s, crash: billing, for: 8s }]
      set: { run_for: 9s }
    view: stage
    from: start
    stop: end
    say: >-
      In the plain shop, every order needs every server. One crash at {crash.time}, and all {count late-order} later
      orders fail.
    check: "{count late-success} == 0"
    notes: Our question today is how far a failure spreads, which is called its blast radius. Here it is everything.

  - title: The map
    run: quiet
    view: stage
    from: start
    stop: { at: order, minus: 1ms }
    highlight: { nodes: [browser, page] }
    say: >-
      An order travels from the browser to the shards, and from there to the page that lists it. The numbers trace an
      earlier order. We follow the next one, order {order.key}.
    notes: Do not explain every node yet. The grey tags name the patterns.

  - title: "Ambassador: the way in"
    view: ambassador-diagram
    stop: served
    say: >-
      The order first reaches a sidecar proxy, which retries if the shop does not respond. The order has a unique id, so
      a retry cannot place it twice.
    notes: The store, not the proxy, recognises the id.

  - title: "Strangler fig: old or new?"
    view: strangler-fig
    highlight: { nodes: "{served.node}" }
    say: The shop is in mid-migration, with {route_split.a}% of the users on the new service. This order goes to {served.node}.
    notes: Both sides write to the same shards, so a rollback loses no data. Only the new service calls a fraud check.

  - title: Sharding and leader election
    view: stage
    stop: routed
    say: >-
      Here six servers form only two shards. Each is a replica set, three copies with an elected leader: shard-1 to
      shard-3 hold the even chunks, and shard-4 to shard-6 the odd ones.
    ask:
      question: Order {order.key} is in chunk {stored.b}. Which server appends it first?
      context: >-
        Even chunks belong to the replica set shard-1, shard-2 and shard-3, led by {even.node}. Odd chunks belong to
        shard-4, shard-5 and shard-6, led by {odd.node}.
      choices:
        - shard-1
        - shard-2
        - shard-3
        - shard-4
        - shard-5
        - shard-6
        - { text: Any member of its set, feedback: Only the leader appends a new entry. }
      answer: "{stored.node}"
      reveal: stored
      highlight: { nodes: "{stored.node}" }
      explanation: >-
        The chunk selects the replica set, and the election has selected its leader, {stored.node}. Sharding provides
        the capacity, and replication the fault tolerance.
    figures: { Leaders: "{even.node} and {odd.node}" }
    notes: Two patterns answer two separate questions, which group and which member of it.

  - title: "Event sourcing: the record"
    view: event-sourcing
    stop: stored
    say: The shard appends an event to the order's stream, with the amount in cents (ct). Paying and shipping would be further events.
    notes: The replicated log and the event log are the same log here.

  - title: What does "confirmed" mean?
    view: stage
    say: The response is now on its way back to the browser.
    ask:
      question: What is certain when the customer sees the confirmation?
      context: >-
        A shop confirms an order when the leader of its replica set has committed it. A relay publishes committed orders
        to a topic, and a read model builds the order page from that topic.
      multiple: true
      choices:
        - { text: A majority has stored it, when: "{stored.time} <= {confirmed.time}" }
        - text: The topic has stored it too
          when: "{published.time} < {confirmed.time}"
          feedback: The relay works in the background. The response does not wait for it.
        - text: The order page shows it
          when: "{shown.time} < {confirmed.time}"
          feedback: The page is a read model, and follows later.
      reveal: confirmed
      figures: { The customer waited: "{confirmed.latency}" }
      explanation: >-
        The customer waits {confirmed.latency}, only until the order is safe. The relay, the topic and the page
        follow afterwards.
    notes: This line between "now" and "later" is the most important decision in the design.

  - title: "Publish-subscribe: the news"
    view: publish-subscribe
    stop: published
    say: >-
      A relay reads the committed events from the shards and publishes them to a topic. It publishes this one
      {time from confirmed to published} later. A service that did both could crash between storing and publishing.
    notes: Ask why the order service does not publish it itself.

  - title: "CQRS: the order page"
    view: cqrs-diagram
    stop: shown
    say: >-
      The page is a read model that subscribes to the topic. It shows the order {time from stored to shown} after it was
      stored. Until then, a customer who reloaded would not have found it.
    notes: That completes the way. Now we break it in three places.

  - title: The fraud check hangs
    run: fraud
    view: stage
    from: { at: hang, minus: 500ms }
    stop: hang
    highlight: { nodes: [orders, fraud] }
    say: >-
      The new service calls the fraud check with a timeout of {setting system.orders.calls.fraud.timeout} and a breaker
      that opens after {opened.b} failures. Its fallback is to accept the order unchecked.
    ask:
      question: What do the next customers notice?
      context: >-
        An order service calls a fraud check with a timeout of {setting system.orders.calls.fraud.timeout}, a circuit
        breaker that opens after {opened.b} failures, and a fallback that accepts the order. The fraud check hangs.
      choices:
        - text: Their orders fail
          when: "{hung.outcome} != ok"
          feedback: The fallback replaces the missing response.
        - text: Only the first orders are slow
          when: ["{hung.outcome} == ok", "{hung.latency} > {spared.latency * 10}"]
        - text: Every order is slow from now on
          when: "{spared.latency} > {setting system.orders.calls.fraud.timeout}"
          feedback: An open breaker does not wait for the timeout.
      reveal: spared
      figures: { First order: "{hung.latency}", With the breaker open: "{spared.latency}" }
      explanation: >-
        Orders wait for the timeout until the breaker opens, and then go straight to the fallback. The shop keeps
        selling, at the risk of some fraud.
    notes: Whether that risk is acceptable is a business decision, not a technical one.

  - title: A leader crashes
    run: leader
    view: stage
    from: { at: crash, minus: 500ms }
    stop: crash
    highlight: { nodes: "{crash.node}" }
    say: "{crash.node} has crashed. Remember the two replica sets: shard-1 to shard-3, and shard-4 to shard-6."
    ask:
      question: Which servers vote in the election that follows?
      context: >-
        A store has two replica sets, shard-1 to shard-3 and shard-4 to shard-6. Each runs Raft. The leader {crash.node}
        crashes.
      multiple: true
      choices: { nodes: shard }
      answer: "{all voter.node}"
      reveal: { at: successor, plus: 5ms }
      figures: { Voters: "{all voter.node}", Without a leader: "{time from crash to successor}" }
      highlight: { nodes: "{successor.node}" }
      explanation: >-
        Only {all voter.node}, the survivors of that set. Its orders wait {time from crash to successor} for the new
        leader, and the other set notices nothing.
    notes: Sharding limits the blast radius to half of the orders, and the election limits how long it lasts.

  - title: Patterns need each other
    compare: [no-retries, retries]
    view: ambassador-diagram
    from: crash
    stop: end
    figures: { Orders failed: "{count late-failure}", Slowest success: "{max latency of browser}" }
    say: >-
      Here both leaders crash. The elections repair the store, but only the ambassador's retries hide the gap from the
      customer.
    check: ["{no-retries: count late-failure} > 0", "{retries: count late-failure} == 0"]
    notes: And the retries are safe only because the store recognises a repeated order.

  - title: Make the rules fit
    run:
      scenario: systems/shop.yaml
      set: { system.browser.arrivals: closed think=100ms, run_for: 9500ms }
      faults: [{ at: 4200ms, start: browser }, { id: crash, at: 5s, crash: leader of shard }]
    view: ambassador-diagram
    say: Both leaders crash at {crash.time}. Make sure that no order fails after that.
    figures: { Orders failed: "{count late-failure}", New leader after: "{time from crash to successor}" }
    try:
      goal: "{count late-failure} == 0"
      knobs:
        - { path: system.proxy.calls.facade.retry.max_attempts, label: Proxy's attempts, values: [1, 3] }
        - { path: system.shard.election_timeout, label: Election timeout, values: [2s..3s, 500ms..800ms, 3s..4s] }
      hint: The last attempt must come after the election.
      explanation: >-
        The retries must outlast the election. The two settings belong to different patterns, and often to different
        teams, but neither is right on its own.
    notes: Timeouts must fit in the same way. Each caller has to wait longer than the calls below it.

  - title: The relay crashes
    run: relay
    view: stage
    from: { at: crash, minus: 500ms }
    stop: { at: crash.end, minus: 1ms }
    say: >-
      The relay has been down for {time from crash to crash.end}, and the shop has confirmed {count waiting} orders that
      the page does not show. Now the relay restarts.
    ask:
      question: How many of these orders will the page add?
      context: >-
        A relay publishes the events in a store's log to a topic, which feeds an order page. While the relay is down,
        the store confirms {count waiting} orders. The relay restarts from its saved position.
      choices:
        - { text: 0, feedback: "The orders are still in the shards' logs, where the relay reads them." }
        - { text: 1, feedback: "The relay publishes every event after its position, not only the latest." }
        - "{count waiting}"
        - { text: "{count waiting * 2}", feedback: "The relay had published none of them, so none is repeated." }
      answer: "{count recovered}"
      reveal: last-projected
      figures: { Delayed orders on the page: "{count recovered} of {count waiting}" }
      explanation: >-
        The events wait in the log, and the relay resumes from its saved position. The page ignores any older event that
        is published again. It was stale, but loses no order.
    notes: No request failed, so an alert on errors would have stayed silent. Monitor the lag.

  - title: The cost, and when not to build this
    run: quiet
    say: Start with one program and one database. Add a pattern when you have measured the problem that it solves.
    points:
      - This quiet shop exchanged {messages_delivered} messages for {operations of browser} orders, mostly to stay ready.
      - Each pattern adds something that can fail, and settings that must fit the others.
      - An order's events do not show its calls, retries and delays, so you need tracing and monitoring.
      - A small team with modest traffic is better served by a monolith.
    notes: Ask which pattern the class would add first to a growing shop, and what measurement would justify it.

  - title: The same shop with real systems
    table:
      - [Part, Could be]
      - [Sidecar and facade, "Envoy or nginx, with Flagger for the rollout"]
      - [Circuit breaker, resilience4j or Polly]
      - [Shards with elected leaders, "CockroachDB or TiKV, which run one Raft group for each range of keys"]
      - [Relay and topic, "Debezium or the store's own change feed, and Kafka"]
      - [Order page, Elasticsearch or Redis]
    notes: composed/shop is the full-size version, with a sale, a shard migration and random faults.

  - title: What to remember
    points:
      - Keep the path to the confirmation short, and do the rest afterwards.
      - Before the confirmation, a failure costs time or leaves the outcome unknown. After it, a failure costs freshness.
      - Patterns work only if their timeouts and retries fit together.

  - title: "Going further: a map of limits"
    say: >-
      One fault is only a sample. Here a backend that its caller retries pauses at 2 s, and the map shows the requests
      that succeed from 20 s on. At the higher load, a slightly longer pause starts a retry storm that never ends.
    table:
      - [Load, Pause of 500 ms, Pause of 1 s, Pause of 2 s]
      - [8 requests a second, "{busy-short: success_rate of app during 20s..24s}",
         "{busy-middle: success_rate of app during 20s..24s}", "{busy-long: success_rate of app during 20s..24s}"]
      - [4 requests a second, "{idle-short: success_rate of app during 20s..24s}",
         "{idle-middle: success_rate of app during 20s..24s}", "{idle-long: success_rate of app during 20s..24s}"]
    check:
      - "{busy-short: success_rate of app during 20s..24s} == 100%"
      - "{busy-middle: success_rate of app during 20s..24s} == 0%"
      - "{idle-long: success_rate of app during 20s..24s} == 100%"
    notes: >-
      `orrery explain ambassador/retry-storm --limits` draws such a map, and shows how far each remedy moves the cliff.
