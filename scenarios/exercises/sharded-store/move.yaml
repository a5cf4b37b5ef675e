orrery: 2
title: "Sharded store project: move shards"
patterns: [sharding, leader-election]
story: >
  Shards move while nothing fails: to an empty group, in opposite directions, twice in a row, and back. To show where
  a shard is, the other groups and the controller are cut off 2 s after the orders. Finally the routers restart, and
  each server of store-b is down in turn.
run_for: 17900ms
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
  # No client asks for shard 1 while it moves.
  - { during: 900ms..3s, pause: client1 }
  - { at: 1s, order: controller, name: store-c, value: 1 }
  - { at: 1s, order: controller, name: store-b, value: 2 }
  - { at: 1s, order: controller, name: store-a, value: 3 }
  - { id: only-c, during: 3s..5s, isolate: store-a and store-b and controller }
  - { at: 5s, order: controller, name: store-a, value: 1 }
  - { at: 5001ms, order: controller, name: store-b, value: 1 }
  - { at: 5001ms, order: controller, name: store-b, value: 4 }
  # Requests for shard 2 arrive while its owner is still committing the move.
  - { during: 5400ms..5900ms, overload: client2, factor: 30 }
  - { during: 5600ms..5900ms, delay: store-b -> store-b, by: 25ms }
  - { at: 5700ms, order: controller, name: store-a, value: 2 }
  - { id: only-a, during: 7900ms..9900ms, isolate: store-b and store-c and controller }
  - { id: only-b, during: 9900ms..11900ms, isolate: store-a and store-c and controller }
  - { at: 11900ms, crash: client2 and client3 and client4 }
  - { at: 11900ms, crash: store-a and store-c and controller }
  - { at: 11900ms, crash: router, for: 20ms }
  - { id: down-1, during: 11900ms..13900ms, crash: store-b-1 }
  - { id: down-2, during: 13900ms..15900ms, crash: store-b-2 }
  - { id: down-3, during: 15900ms..17900ms, crash: store-b-3 }

expect:
  - invariants: linearizability
  - { metric: goodput, of: client1, during: only-c + 100ms..only-c.end, at_least: 0.5/s,
      hint: "Rules 2 and 4: store-c must have shard 1 by now, although no client asked for it during the move." }
  - { metric: goodput, of: client2, during: only-a + 100ms..only-a.end, at_least: 0.5/s,
      hint: &hint-2 "Rules 2 and 4: shard 2 has returned to store-a, and shard 3 has moved there. It must serve them
        alone." }
  - { metric: goodput, of: client3, during: only-a + 100ms..only-a.end, at_least: 0.5/s, hint: *hint-2 }
  - { metric: goodput, of: client1, during: only-b + 100ms..only-b.end, at_least: 0.5/s,
      hint: "Rules 2 and 4: shard 1 was ordered to store-a and at once to store-b, which must serve it alone." }
  - { metric: goodput, of: client4, during: only-b + 100ms..only-b.end, at_least: 0.5/s,
      hint: "Rules 2 and 4: shard 4 was ordered to store-b, which already owned it and must still serve it." }
  - { metric: goodput, of: client1, during: down-1 + 100ms..down-1.end, at_least: 0.5/s,
      hint: "Rule 2: store-b owns shard 1, and must serve it while store-b-1 is down." }
  - { metric: goodput, of: client1, during: down-2 + 100ms..down-2.end, at_least: 0.5/s,
      hint: "Rule 2: store-b owns shard 1, and must serve it while store-b-2 is down." }
  - { metric: goodput, of: client1, during: down-3 + 100ms..down-3.end, at_least: 0.5/s,
      hint: "Rule 2: store-b owns shard 1, and must serve it while store-b-3 is down." }

stage: true
