orrery: 2
title: "Sharded store project: partitions and random faults"
patterns: [sharding, leader-election]
story: >
  One move waits for its destination and another for its source, while the other shards must be served and a third
  move must finish. Then shards keep moving under random faults. Finally the routers restart, and each server of
  store-b is down in turn.
run_for: 21s
network: { preset: lan, latency: 500us }

system:
  client1:
    kind: client
    count: 2
    keys: uniform items=2 first=10
    arrivals: &arrivals closed think=uniform 100ms..300ms
    mix: &mix { get: 30%, put: 15%, add: 55% }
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
  - { during: 900ms..5200ms, isolate: store-c }
  - { at: 1s, order: controller, name: store-c, value: 1 }
  - { at: 1200ms, order: controller, name: store-a, value: 3 }
  - { id: no-b, during: 3200ms..5200ms, isolate: store-b }
  - { at: 3200ms, order: controller, name: store-a, value: 4 }
  - { at: 5500ms..6s, order: controller, name: store-b, value: 2 }
  - { at: 6s..6500ms, order: controller, name: store-c, value: 3 }
  - { at: 6500ms..7s, order: controller, name: store-a, value: 1 }
  - { at: 7s..7500ms, order: controller, name: store-c, value: 4 }
  - { at: 7500ms..8s, order: controller, name: store-a, value: 2 }
  - { at: 8s..8500ms, order: controller, name: store-b, value: 3 }
  - { at: 8500ms..9s, order: controller, name: store-b, value: 1 }
  - { at: 9s..9500ms, order: controller, name: store-a, value: 3 }
  - { at: 9500ms..10s, order: controller, name: store-b, value: 4 }
  - { at: 10s..10500ms, order: controller, name: store-b, value: 2 }
  - { at: 10s..10500ms, order: controller, name: store-b, value: 3 }
  - { id: only-b, during: 13s..15s, isolate: store-a and store-c and controller }
  - { at: 15s, crash: client2 and client3 and client4 }
  - { at: 15s, crash: store-a and store-c and controller }
  - { at: 15s, crash: router, for: 20ms }
  - { id: down-1, during: 15s..17s, crash: store-b-1 }
  - { id: down-2, during: 17s..19s, crash: store-b-2 }
  - { id: down-3, during: 19s..21s, crash: store-b-3 }

nemesis:
  profile: hostile
  during: 5500ms..10500ms
  of: store-a and store-b and store-c
  kinds: [crash, pause, partition, isolate, stall, loss, duplicate, reorder]
  leaders: 0%
  rate: 4/s
  lasts: 100ms..1s

expect:
  - invariants: linearizability
  - { metric: goodput, of: client2, during: 1300ms..3200ms, at_least: 0.5/s,
      hint: &hint-1 "Rule 2: shard 1 waits for store-c. The shards that do not move must be served meanwhile." }
  - { metric: goodput, of: client4, during: 1300ms..3200ms, at_least: 0.5/s, hint: *hint-1 }
  - { metric: goodput, of: client2, during: no-b + 100ms..no-b.end, at_least: 0.5/s,
      hint: "Rule 2: store-a waits to give shard 1 away and to receive shard 4. It must serve shard 2 meanwhile." }
  - { metric: goodput, of: client3, during: no-b + 100ms..no-b.end, at_least: 0.5/s,
      hint: "Rules 2 and 4: shard 3 must have moved to store-a, although an earlier move of shard 1 still waits for
        store-c." }
  - { metric: goodput, of: client1, during: only-b + 100ms..only-b.end, at_least: 0.5/s,
      hint: &hint-4 "Rules 2 and 4: the random faults have ended, and all shards were ordered to store-b, which must
        serve them alone." }
  - { metric: goodput, of: client2, during: only-b + 100ms..only-b.end, at_least: 0.5/s, hint: *hint-4 }
  - { metric: goodput, of: client3, during: only-b + 100ms..only-b.end, at_least: 0.5/s, hint: *hint-4 }
  - { metric: goodput, of: client4, during: only-b + 100ms..only-b.end, at_least: 0.5/s, hint: *hint-4 }
  - { metric: goodput, of: client1, during: down-1 + 100ms..down-1.end, at_least: 0.5/s,
      hint: "Rule 2: store-b owns shard 1, and must serve it while store-b-1 is down." }
  - { metric: goodput, of: client1, during: down-2 + 100ms..down-2.end, at_least: 0.5/s,
      hint: "Rule 2: store-b owns shard 1, and must serve it while store-b-2 is down." }
  - { metric: goodput, of: client1, during: down-3 + 100ms..down-3.end, at_least: 0.5/s,
      hint: "Rule 2: store-b owns shard 1, and must serve it while store-b-3 is down." }

stage: true
