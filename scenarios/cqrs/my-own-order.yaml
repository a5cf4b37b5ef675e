orrery: 2
title: "Read-your-writes: a customer cannot see their own order"
patterns: [cqrs]
terms: [read-your-writes, CQRS, eventual consistency, monotonic reads, session token, read model, write model]
story: >
  Read-your-writes means that a client always sees its own updates. In CQRS, writes go to a write model (orders), and
  queries go to replicas called read models (page). Like PostgreSQL replicas, these catch up after a delay (eventual
  consistency). Clients (customer) send writes and queries through routers (front). Always reading a key from the same
  replica gives monotonic reads: data never goes back in time. But clients still miss their own writes. A session
  token fixes this: each query carries the latest data version that the client has seen. If the replica is behind that
  version, the query waits, goes to another replica, or goes to the write model. Compare missed writes and latency.
result: >
  Reads missed the client's own write in {first-that-comes: own_writes_missed of customer} of the cases with random
  routing and {same-copy: own_writes_missed of customer} with a fixed replica. With session tokens none did; p99
  latency was {wait: p99 latency of customer} when replicas waited and {another: p99 latency of customer} when the
  router tried another.
run_for: 10s
network: { preset: lan }

system:
  customer:
    kind: client
    count: 20
    session: true
    arrivals: closed think=exponential mean=20ms
    keys: uniform items=2
    mix: { get: 80%, add: 20% }
    calls:
      front: { timeout: 500ms, retry: { max_attempts: 3, backoff: 20ms..200ms } }
  front:
    kind: query-router
    count: 2
    primary: orders
    calls:
      orders: { timeout: 200ms }
      page: { timeout: 200ms, balance: random }
  orders: { kind: service, data: key-value, workers: 8, service_time: 2ms }
  page: { kind: read-model, count: 3, subscribes_to: orders, workers: 8, service_time: 500us, projection: { service_time: exponential mean=2ms, batch: 10 } }

variants:
  - id: first-that-comes
    title: Any replica
    set: { system.customer.session: false, system.front.on_stale: any }
  - id: same-copy
    title: Fixed replica per key
    set: { system.customer.session: false, system.front.on_stale: any, system.front.calls.page.balance: ring-hash }
  - { id: wait, title: Wait for the replica, set: { system.front.on_stale: wait } }
  - { id: another, title: Try another replica, set: { system.front.on_stale: another } }
  - { id: primary, title: Fall back to the primary, set: { system.front.on_stale: primary } }

knobs:
  - { path: system.page.projection.service_time, label: Projection time per change, values: [100us, exponential mean=1ms, exponential mean=2ms] }
  - { path: system.page.count, label: Read model replicas, values: [1, 3, 6] }

expect:
  - { invariants: all }
  - { metric: own_writes_missed, of: customer, at_least: 2%, variant: first-that-comes }
  - { metric: non_monotonic_reads, of: customer, at_least: 0.1%, variant: first-that-comes }
  - { metric: own_writes_missed, of: customer, at_least: 2%, variant: same-copy }
  - { metric: non_monotonic_reads, of: customer, is: 0%, variant: same-copy }
  - { metric: own_writes_missed, of: customer, is: 0%, variant: wait }
  - { metric: own_writes_missed, of: customer, is: 0%, variant: another }
  - { metric: own_writes_missed, of: customer, is: 0%, variant: primary }
  - { metric: success_rate, of: customer, at_least: 99.9% }
