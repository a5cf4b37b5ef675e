orrery: 2
title: "Sharded store project: route to the owner"
patterns: [sharding, leader-election]
story: >
  No shard moves. store-c owns nothing and is down. After a surge of requests, store-a and then store-b must serve their
  shards alone, without the controller and through routers that have lost their memory.
run_for: 7s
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
  - { at: 0s, crash: store-c }
  - { id: surge, during: 2s..3s, overload: client1 and client2 and client3 and client4, factor: 4 }
  - { at: 3s, crash: controller }
  - { id: only-a, during: 3s..5s, isolate: store-b }
  - { at: 3s, crash: router-1, for: 20ms }
  - { during: 3s..5s, crash: router-2 }
  - { id: only-b, during: 5s..7s, isolate: store-a }
  - { at: 5s, crash: router-1 }

expect:
  - invariants: linearizability
  - { metric: goodput, of: client1, during: 100ms..2s, at_least: 0.5/s,
      hint: &hint-1 "Rule 2: store-a and store-b must serve their shards from the start." }
  - { metric: goodput, of: client2, during: 100ms..2s, at_least: 0.5/s, hint: *hint-1 }
  - { metric: goodput, of: client3, during: 100ms..2s, at_least: 0.5/s, hint: *hint-1 }
  - { metric: goodput, of: client4, during: 100ms..2s, at_least: 0.5/s, hint: *hint-1 }
  - { metric: messages_dropped, of: store-c, during: surge..surge.end, at_most: 100,
      hint: "Rule 3: store-c owns no shard. A router must remember the owner of each shard and send requests there." }
  - { metric: goodput, of: client1, during: only-a + 100ms..only-a.end, at_least: 0.5/s,
      hint: &hint-3 "Rule 2: a restarted router must find shards 1 and 2 in store-a, without the controller or store-b."
        }
  - { metric: goodput, of: client2, during: only-a + 100ms..only-a.end, at_least: 0.5/s, hint: *hint-3 }
  - { metric: goodput, of: client3, during: only-b + 100ms..only-b.end, at_least: 0.5/s,
      hint: &hint-4 "Rule 2: a restarted router must find shards 3 and 4 in store-b, without the controller or store-a."
        }
  - { metric: goodput, of: client4, during: only-b + 100ms..only-b.end, at_least: 0.5/s, hint: *hint-4 }

stage: true
