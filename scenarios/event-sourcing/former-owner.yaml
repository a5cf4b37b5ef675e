orrery: 2
title: "Zombie writer: a paused handler appends after failover"
patterns: [event-sourcing]
terms: [zombie writer, expected version, event id]
story: >
  A zombie writer is a node that resumes writing after another has taken over its work, as reported for the event
  sourcing library Akka Persistence. A client (buyer) places orders through two command handlers (shop). Every three
  seconds shop-1 pauses for a second, often just before appending an order to the event store (journal). The client
  times out and retries on shop-2, which stores the order. Then shop-1 resumes and appends it too. Unconditional
  appends store the order twice. The store detects the duplicate if both appends carry the same event id and an
  expected version: the number of events that the handler found for that order before appending.
result: >
  Unconditional appends stored some orders twice. With versions and stable ids, the store detected
  {version: appends_repeated of journal} duplicate appends and stored no order twice.
run_for: 30s
network: { preset: lan }

system:
  buyer:
    kind: client
    operation: place
    value: 20
    keys: increasing
    arrivals: poisson rate=10/s
    calls: { shop: { timeout: 500ms, retry: { max_attempts: 4, backoff: 1ms..10ms } } }
  shop: { kind: command-handler, count: 2, store: journal, data: orders, decide_time: 200ms }
  journal: { kind: event-store }

variants:
  - { id: any, title: Unconditional append, set: { system.shop.expects: nothing, system.shop.event_ids: fresh } }
  - { id: version, title: Expected version and stable ids, set: {} }

faults:
  - { id: stands-still, every: 3s, pause: shop-1, for: 1s }

expect:
  - { invariants: no-duplicate-writes, is: violated, variant: any }
  - { invariants: all, variant: version }

