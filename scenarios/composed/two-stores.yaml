orrery: 2
title: "Multi-Raft: a leader crash affects only one shard"
patterns: [sharding, leader-election]
terms: [Multi-Raft, blast radius]
story: >
  Multi-Raft, as in CockroachDB and TiKV, splits the keys into shards. Each shard is stored by its own Raft group, a
  set of servers that elect a leader. Clients (browser) call a service (shop), which routes each request by key to one
  of two three-node Raft groups (even, odd). One holds the even-numbered keys, the other the odd-numbered keys. At 2 s
  the leader for the even keys crashes. Watch requests for even keys wait for an election while the odd group keeps
  its leader and remains available. Sharding limits the blast radius (the extent of the damage) to half of the keys.
result: >
  After the crash, shard even had no leader for {leaderless_time of even during leader-dies..10s} and shard odd for
  {leaderless_time of odd during leader-dies..10s}. Overall, {success_rate of browser} of the requests succeeded, and
  no write was applied twice.
run_for: 10s
network: { preset: lan }

system:
  browser:
    kind: client
    count: 3
    arrivals: poisson rate=60/s
    keys: uniform items=200
    mix: { get: 60%, put: 25%, add: 15% }
    calls:
      shop: { deadline: 3s, timeout: 1500ms, retry: { max_attempts: 3, backoff: 50ms..500ms, jitter: full } }
  shop:
    kind: service
    count: 2
    workers: 16
    service_time: 1ms
    calling: by-key
    calls:
      even: { deadline: 1400ms, timeout: 200ms, balance: leader, retry: { max_attempts: 10, backoff: 10ms..80ms, jitter: full } }
      odd: { deadline: 1400ms, timeout: 200ms, balance: leader, retry: { max_attempts: 10, backoff: 10ms..80ms, jitter: full } }
  even: { kind: raft, count: 3, deduplicate: true }
  odd: { kind: raft, count: 3, deduplicate: true }

faults:
  - { id: leader-dies, at: 2s, crash: leader of even, for: 3s }

expect:
  - { invariants: all }
  - { event: became_leader, of: any even, after: leader-dies, within: 1s }
  - { metric: elections, of: odd, is: 1 }
  - { metric: success_rate, of: browser, during: 4s..10s, at_least: 99.9% }
