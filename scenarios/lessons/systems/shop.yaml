orrery: 2
title: "Microservices: a quiet shop that uses all eight patterns"
patterns: [ambassador, circuit-breaker, strangler-fig, sharding, leader-election, event-sourcing, publish-subscribe, cqrs]
story: >
  A small version of composed/shop, with so few orders that each can be followed from the browser to the order page.
run_for: 14s
network: { preset: lan }

system:
  browser:
    kind: client
    arrivals: closed think=uniform 700ms..1300ms
    operation: place
    value: 20
    keys: increasing
    calls:
      proxy: { timeout: 4s, balance: own }
  proxy:
    kind: ambassador
    beside: browser
    calls:
      facade: { timeout: 1s, retry: { max_attempts: 3, backoff: 300ms..300ms, jitter: none } }
  facade:
    kind: facade
    calls:
      monolith: { timeout: 900ms }
      orders: { timeout: 900ms }
  migration: { kind: migration, plan: 50%, interval: 500ms, guards: { requests: 1000 } }
  monolith:
    kind: service
    workers: 4
    service_time: 8ms
    calls:
      router: { timeout: 500ms }
  orders:
    kind: service
    workers: 4
    service_time: 2ms
    calls:
      fraud:
        timeout: 300ms
        breaker: { window: { calls: 2 }, failure_rate: 100%, wait_open: 10s, half_open_calls: 1 }
        fallback: {}
      router: { timeout: 500ms }
  fraud: { kind: service, workers: 8, service_time: 5ms }
  router:
    kind: shard-router
    directory: directory
    calls:
      shard: { deadline: 160ms, timeout: 50ms, retry: { max_attempts: 3, backoff: 10ms..20ms } }
  directory: { kind: shard-directory, shards: shard, placement: modulo, chunks: 6, items: 0 }
  shard:
    kind: replica-shard
    count: 6
    deduplicate: true
    replication_factor: 3
    directory: directory
    data: orders
    election_timeout: 500ms..800ms
    heartbeat: 200ms
    disk: { sync: 100us }
  relay: { kind: relay, subscribes_to: shard, reads: capture, publishes_to: broker, request_timeout: 500ms }
  broker: { kind: broker, partitions: 1, initial_delay: 100ms }
  page: { kind: read-model, subscribes_to: broker, projection: { service_time: 300ms, idempotent: true } }

expect:
  - { invariants: all }

# The places are fixed, so that the map is the same in every step of the lesson.
show:
  picture: nodes
  places:
    browser: 9% 10%
    proxy: 9% 45%
    migration: 29% 10%
    facade: 29% 45%
    orders: 50% 10%
    monolith: 50% 45%
    fraud: 90% 8%
    router: 70% 30%
    directory: 70% 60%
    shard: 90% 58%
    relay: 70% 90%
    broker: 40% 90%
    page: 9% 90%
