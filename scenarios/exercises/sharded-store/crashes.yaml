orrery: 2
title: "Sharded store project: crashes during moves"
patterns: [sharding, leader-election]
story: >
  The destination of a move loses power while it can neither sync nor replicate, and then the source of another. The
  controller loses power in the middle of these and of slow moves, and again when a former owner is unreachable. At
  last every node loses power. Each server of store-a is then down in turn.
run_for: 19s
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
  - { during: 1s..1500ms, stall: store-c }
  - { during: 1s..1500ms, loss: store-c -> store-c, probability: 100% }
  - { at: 1s, order: controller, name: store-c, value: 1 }
  - { at: 1100ms, crash: controller, for: 20ms }
  - { at: 1499ms, crash: store-c, for: 20ms }
  - { during: 2300ms..2800ms, stall: store-b }
  - { during: 2300ms..2800ms, loss: store-b -> store-b, probability: 100% }
  - { at: 2300ms, order: controller, name: store-a, value: 3 }
  - { at: 2400ms, crash: controller, for: 20ms }
  - { at: 2799ms, crash: store-b, for: 20ms }
  - { during: 3800ms..4500ms, delay: controller <-> store-a and store-b and store-c, by: 40ms }
  - { at: 3800ms, order: controller, name: store-c, value: 2 }
  - { at: 3860ms, order: controller, name: store-c, value: 4 }
  - { at: 3860ms, order: controller, name: store-b, value: 2 }
  - { at: 3910ms..3950ms, crash: controller, for: 300ms }
  - { at: 4100ms, order: controller, name: store-a, value: 4 }
  - { during: 6500ms..11s, isolate: store-a }
  - { at: 6500ms, crash: controller, for: 20ms }
  - { at: 6600ms, order: controller, name: store-b, value: 1 }
  - { id: only-b, during: 9s..11s, isolate: store-c and controller }
  - { at: 11s, crash: store-a and router, for: 20ms }
  - { id: only-a, at: 11s, crash: store-b and store-c and controller }
  - { at: 13s, crash: client1 and client2 and client4 }
  - { id: down-1, during: 13s..15s, crash: store-a-1 }
  - { id: down-2, during: 15s..17s, crash: store-a-2 }
  - { id: down-3, during: 17s..19s, crash: store-a-3 }

expect:
  - invariants: linearizability
  - { metric: goodput, of: client1, during: only-b + 100ms..only-b.end, at_least: 0.5/s,
      hint: "Rules 2, 4 and 5: shard 1 was ordered to store-c, which lost power during the move like the controller, and later to store-b.
        The second move does not involve store-a, so it must finish without it." }
  - { metric: goodput, of: client2, during: only-b + 100ms..only-b.end, at_least: 0.5/s,
      hint: "Rules 2, 4 and 5: shard 2 was ordered to store-c and then to store-b, shortly before the controller lost
        power." }
  - { metric: goodput, of: client3, during: only-a + 100ms..13s, at_least: 0.5/s,
      hint: "Rules 2, 4 and 5: shard 3 was ordered to store-a while the disks of store-b were stalled. Both groups and
        the controller have lost power since." }
  - { metric: goodput, of: client4, during: only-a + 100ms..13s, at_least: 0.5/s,
      hint: "Rules 2, 4 and 5: shard 4 was ordered to store-c before the controller lost power, and to store-a while it
        was down." }
  - { metric: goodput, of: client3, during: down-1 + 100ms..down-1.end, at_least: 0.5/s,
      hint: "Rule 2: store-a owns shard 3, and must serve it while store-a-1 is down." }
  - { metric: goodput, of: client3, during: down-2 + 100ms..down-2.end, at_least: 0.5/s,
      hint: "Rule 2: store-a owns shard 3, and must serve it while store-a-2 is down." }
  - { metric: goodput, of: client3, during: down-3 + 100ms..down-3.end, at_least: 0.5/s,
      hint: "Rule 2: store-a owns shard 3, and must serve it while store-a-3 is down." }

stage: true
