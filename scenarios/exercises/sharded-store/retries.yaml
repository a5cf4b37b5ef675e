orrery: 2
title: "Sharded store project: retries and late messages"
patterns: [sharding, leader-election]
story: >
  Twice, shards move while all replies to the routers are lost, so clients repeat at the new owner what the old one
  has done. Then all shards move back and forth while the network duplicates messages and delivers some much later.
  Finally a shard moves to store-c, the routers restart, and each server of store-c is down in turn.
run_for: 20s
network: { preset: lan, latency: 500us }

system:
  client1:
    kind: client
    count: 2
    keys: uniform items=2 first=10
    arrivals: &arrivals closed think=uniform 100ms..300ms
    mix: &mix { get: 25%, put: 30%, add: 45% }
    calls: &calls { router: { timeout: 300ms, retry: { max_attempts: 1000, backoff: 10ms..50ms, jitter: equal } } }
  client2: { kind: client, count: 2, keys: uniform items=2 first=20, arrivals: *arrivals, mix: *mix, calls: *calls }
  client3: { kind: client, count: 2, keys: uniform items=2 first=30, arrivals: *arrivals, mix: *mix, calls: *calls }
  client4: { kind: client, count: 2, keys: uniform items=2 first=40, arrivals: *arrivals, mix: *mix, calls: *calls }
  router: { kind: program, count: 2, storage: none, checks: [linearizability] }
  controller: { kind: program }
  store-a: { kind: program, count: 3 }
  store-b: { kind: program, count: 3 }
  store-c: { kind: program, count: 3 }

faults:
  - { during: 1s..1700ms, partition: store-a and store-b and store-c -> router }
  - { at: 1300ms, order: controller, name: store-c, value: 1 }
  - { at: 1300ms, order: controller, name: store-b, value: 2 }
  - { at: 1300ms, order: controller, name: store-a, value: 3 }
  - { at: 1300ms, order: controller, name: store-c, value: 4 }
  - { during: 2500ms..3200ms, partition: store-a and store-b and store-c -> router }
  - { at: 2800ms, order: controller, name: store-a, value: 1 }
  - { at: 2800ms, order: controller, name: store-c, value: 2 }
  - { at: 2800ms, order: controller, name: store-b, value: 3 }
  - { at: 2800ms, order: controller, name: store-a, value: 4 }
  - during: &late 4s..6500ms
    duplicate: &links router and controller and store-a and store-b and store-c <-> router and controller and store-a and store-b and store-c
    probability: 50%
  - { during: *late, reorder: *links, probability: 25%, by: uniform 500ms..1500ms }
  - { at: 4200ms, order: controller, name: store-b, value: 1 }
  - { at: 4200ms, order: controller, name: store-c, value: 2 }
  - { at: 4200ms, order: controller, name: store-b, value: 3 }
  - { at: 4200ms, order: controller, name: store-c, value: 4 }
  - { at: 4400ms, order: controller, name: store-a, value: 1 }
  - { at: 4400ms, order: controller, name: store-a, value: 2 }
  - { at: 4400ms, order: controller, name: store-a, value: 3 }
  - { at: 4400ms, order: controller, name: store-a, value: 4 }
  - { at: 4600ms, order: controller, name: store-b, value: 1 }
  - { at: 4600ms, order: controller, name: store-c, value: 2 }
  - { at: 4600ms, order: controller, name: store-b, value: 3 }
  - { at: 4600ms, order: controller, name: store-c, value: 4 }
  - { at: 4800ms, order: controller, name: store-a, value: 1 }
  - { at: 4800ms, order: controller, name: store-a, value: 2 }
  - { at: 4800ms, order: controller, name: store-a, value: 3 }
  - { at: 4800ms, order: controller, name: store-a, value: 4 }
  - { id: only-a, during: 10s..12s, isolate: store-b and store-c and controller }
  - { at: 12s, order: controller, name: store-c, value: 1 }
  - { at: 14s, crash: client2 and client3 and client4 }
  - { at: 14s, crash: store-a and store-b and controller }
  - { at: 14s, crash: router, for: 20ms }
  - { id: down-1, during: 14s..16s, crash: store-c-1 }
  - { id: down-2, during: 16s..18s, crash: store-c-2 }
  - { id: down-3, during: 18s..20s, crash: store-c-3 }

expect:
  - invariants: linearizability
  - { metric: goodput, of: client1-1, during: only-a + 100ms..only-a.end, at_least: 0.5/s,
      hint: &hint-1 "Rules 2 and 4: all shards were last ordered to store-a, which must answer every client. That
        includes a retry of an operation that has already taken effect." }
  - { metric: goodput, of: client1-2, during: only-a + 100ms..only-a.end, at_least: 0.5/s, hint: *hint-1 }
  - { metric: goodput, of: client2-1, during: only-a + 100ms..only-a.end, at_least: 0.5/s, hint: *hint-1 }
  - { metric: goodput, of: client2-2, during: only-a + 100ms..only-a.end, at_least: 0.5/s, hint: *hint-1 }
  - { metric: goodput, of: client3-1, during: only-a + 100ms..only-a.end, at_least: 0.5/s, hint: *hint-1 }
  - { metric: goodput, of: client3-2, during: only-a + 100ms..only-a.end, at_least: 0.5/s, hint: *hint-1 }
  - { metric: goodput, of: client4-1, during: only-a + 100ms..only-a.end, at_least: 0.5/s, hint: *hint-1 }
  - { metric: goodput, of: client4-2, during: only-a + 100ms..only-a.end, at_least: 0.5/s, hint: *hint-1 }
  - { metric: goodput, of: client1, during: down-1 + 100ms..down-1.end, at_least: 0.5/s,
      hint: "Rule 2: store-c owns shard 1, and must serve it while store-c-1 is down." }
  - { metric: goodput, of: client1, during: down-2 + 100ms..down-2.end, at_least: 0.5/s,
      hint: "Rule 2: store-c owns shard 1, and must serve it while store-c-2 is down." }
  - { metric: goodput, of: client1, during: down-3 + 100ms..down-3.end, at_least: 0.5/s,
      hint: "Rule 2: store-c owns shard 1, and must serve it while store-c-3 is down." }

stage: true
