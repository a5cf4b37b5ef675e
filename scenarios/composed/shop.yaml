orrery: 2
title: "Microservices: one order in a shop crosses all eight patterns"
patterns: [ambassador, circuit-breaker, strangler-fig, sharding, leader-election, event-sourcing, publish-subscribe, cqrs]
terms: [microservice, circuit breaker, shard, event sourcing, read model]
story: >
  A browser sends each order through an ambassador with a circuit breaker (proxy) and a query router (front). A
  strangler fig facade is moving traffic from the monolith to a microservice (orders). Both ask a fraud check and write
  through a router to the order's shard. Each shard uses event sourcing, and Raft with an elected leader. A relay
  publishes the events to a Kafka topic (news), and a read model (page) shows them to the customers (viewer).
result: >
  {success_rate of browser} of the orders were confirmed, and the read model showed {changes_applied of page}.
  Every confirmed order was published, and was stored and shown exactly once.
run_for: 30s
network: { preset: lan, stream: { retransmit_limit: 1s } }

system:
  browser:
    kind: client
    arrivals: poisson rate=40/s
    operation: place
    value: 20
    keys: increasing
    calls:
      proxy: { deadline: 4s, timeout: 1500ms, retry: { max_attempts: 4, backoff: 50ms..500ms } }
  viewer:
    kind: client
    arrivals: poisson rate=40/s
    mix: { get: 100% }
    keys: uniform items=1000
    calls:
      proxy: { deadline: 4s, timeout: 1500ms, retry: { max_attempts: 4, backoff: 50ms..500ms } }
  proxy:
    kind: ambassador
    calls:
      front: { timeout: 1400ms, breaker: { window: { calls: 50 }, wait_open: 500ms } }
  front:
    kind: query-router
    primary: facade
    calls:
      facade: { timeout: 1350ms }
      page: { timeout: 200ms }
  facade:
    kind: facade
    calls:
      monolith: { timeout: 1300ms }
      orders: { timeout: 1300ms }
  migration:
    kind: migration
    plan: 10%, 50%, primary
    retry_after: 2s
    guards: { good: 2, requests: 10, errors: 5% }
  monolith:
    kind: service
    workers: 32
    service_time: 8ms
    calls:
      fraud: { timeout: 100ms, breaker: { window: { calls: 20 }, wait_open: 1s }, fallback: {} }
      router: { timeout: 1150ms }
  orders:
    kind: service
    count: 2
    workers: 16
    service_time: 2ms
    calls:
      fraud: { timeout: 100ms, breaker: { window: { calls: 20 }, wait_open: 1s }, fallback: {} }
      router: { timeout: 1150ms }
  fraud: { kind: service, workers: 8, service_time: 5ms }
  router:
    kind: shard-router
    directory: directory
    calls:
      shard: { deadline: 1100ms, timeout: 200ms, retry: { max_attempts: 15, backoff: 10ms..100ms } }
  directory: { kind: shard-directory, shards: shard, chunks: 12, items: 0 }
  shard: { kind: replica-shard, count: 6, replication_factor: 3, directory: directory, data: orders, deduplicate: true }
  relay: { kind: relay, subscribes_to: shard, reads: capture, publishes_to: news, request_timeout: 500ms }
  controller: { kind: controller }
  news:
    kind: broker
    count: 3
    partitions: 3
    replication_factor: 3
    min_in_sync: 2
    heartbeat: 200ms
    session: 1s
    calls:
      controller: { timeout: 200ms, balance: leader }
  page: { kind: read-model, subscribes_to: news, workers: 8, service_time: 1ms, projection: { idempotent: true } }

show: { hide: [viewer, migration, directory, controller], picture: nodes }

variants:
  - { id: quiet-day, title: A quiet day, set: {} }
  - id: sale
    title: A sale with a slow fraud check
    set:
      faults.sale: { at: 8s, overload: browser, factor: 5, for: 12s }
      faults.slow-fraud: { at: 10s, slow: fraud, factor: 100, for: 6s }
  - id: shard-move
    title: Chunks move to a new shard during the sale
    set:
      system.directory.members: 1
      faults.sale: { at: 8s, overload: browser, factor: 5, for: 12s }
      faults.move: { at: 12s, add-shard: shard-4 }
  - id: random-faults
    title: The migration under random faults
    set:
      nemesis:
        profile: rough
        rate: 60/min
        during: 2s..18s
        of: proxy and front and facade and migration and monolith and orders and router and directory and shard and relay and news and page

expect:
  - { invariants: all }
  - { invariants: no-lost-writes }
  - { invariants: no-duplicate-writes, of: relay and page, variant: quiet-day }
  - { metric: fallbacks, of: monolith and orders, variant: sale, at_least: 500 }
  - { metric: ranges_moved, of: directory, variant: shard-move, at_least: 2 }
  - { metric: new_share, of: facade, variant: quiet-day, at_least: 10% }
  - { metric: success_rate, of: browser, during: 25s..30s, at_least: 99% }
  - { metric: success_rate, of: viewer, during: 25s..30s, at_least: 99% }
accept: [leader outages at shard, failed requests at browser, failed requests at viewer]
