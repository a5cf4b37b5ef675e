orrery: 2
title: "Sharded store project: replicate one group"
patterns: [sharding, leader-election]
story: >
  Only store-a runs, and clients use only its shards. Each server in turn is cut off from its group, together with a
  router. Then the group loses power three times while two disks are stalled, and the server with the healthy disk
  returns last. The last time, the routers restart too and the controller fails.
run_for: 15500ms
network: { preset: lan, latency: 500us }

system:
  client1:
    kind: client
    count: 2
    keys: uniform items=2 first=10
    arrivals: &arrivals closed think=uniform 50ms..200ms
    mix: &mix { get: 30%, put: 15%, add: 55% }
    calls: &calls { router: { timeout: 300ms, retry: { max_attempts: 1000, backoff: 10ms..50ms, jitter: equal } } }
  client2: { kind: client, count: 2, keys: uniform items=2 first=20, arrivals: *arrivals, mix: *mix, calls: *calls }
  router: { kind: program, count: 2, storage: none, checks: [linearizability] }
  controller: { kind: program }
  store-a: { kind: program, count: 3 }
  store-b: { kind: program, count: 3 }
  store-c: { kind: program, count: 3 }

faults:
  - { at: 0s, crash: store-b and store-c }
  - { id: cut-1, during: 2s..4s, partition: store-a-1 and router-1 <-> store-a-2 and store-a-3 }
  - { id: cut-2, during: 4s..6s, partition: store-a-2 and router-2 <-> store-a-1 and store-a-3 }
  - { id: cut-3, during: 6s..8s, partition: store-a-3 and router-1 <-> store-a-1 and store-a-2 }
  - { during: 8200ms..8500ms, stall: store-a-2 and store-a-3 }
  - { at: 8499ms, crash: store-a-2 and store-a-3, for: 20ms }
  - { id: down-1, at: 8499ms, crash: store-a-1, for: 2s }
  - { during: 10700ms..11s, stall: store-a-1 and store-a-3 }
  - { at: 10999ms, crash: store-a-1 and store-a-3, for: 20ms }
  - { id: down-2, at: 10999ms, crash: store-a-2, for: 2s }
  - { during: 13200ms..13500ms, stall: store-a-1 and store-a-2 }
  - { at: 13499ms, crash: store-a-1 and store-a-2, for: 20ms }
  - { id: down-3, at: 13499ms, crash: store-a-3, for: 2s }
  - { at: 13499ms, crash: router, for: 20ms }
  - { at: 13499ms, crash: controller }

expect:
  - invariants: linearizability
  - { metric: goodput, of: client1, during: 100ms..2s, at_least: 0.5/s,
      hint: &hint-1 "Rule 2: store-a owns shards 1 and 2 from the start, and must serve them without the other groups."
        }
  - { metric: goodput, of: client2, during: 100ms..2s, at_least: 0.5/s, hint: *hint-1 }
  - { metric: goodput, of: client2, during: cut-1 + 100ms..cut-1.end, at_least: 0.5/s,
      hint: "Rule 2: store-a-1 is cut off, but the other two servers and one router reach each other." }
  - { metric: goodput, of: client1, during: cut-2 + 100ms..cut-2.end, at_least: 0.5/s,
      hint: "Rule 2: store-a-2 is cut off, but the other two servers and one router reach each other." }
  - { metric: goodput, of: client2, during: cut-3 + 100ms..cut-3.end, at_least: 0.5/s,
      hint: "Rule 2: store-a-3 is cut off, but the other two servers and one router reach each other." }
  - { metric: goodput, of: client2, during: down-1 + 100ms..down-1.end, at_least: 0.5/s,
      hint: "Rule 2: store-a-1 is down, but the other two servers have restarted." }
  - { metric: goodput, of: client1, during: down-2 + 100ms..down-2.end, at_least: 0.5/s,
      hint: "Rule 2: store-a-2 is down, but the other two servers have restarted." }
  - { metric: goodput, of: client2, during: down-3 + 100ms..down-3.end, at_least: 0.5/s,
      hint: "Rule 2: store-a-3 is down, but the other two servers have restarted." }

stage: true
