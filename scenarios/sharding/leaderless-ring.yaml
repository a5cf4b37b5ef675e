orrery: 1
title: A node joins the ring
patterns: [sharding]
story: >
  Five nodes keep three copies of each row, and nobody leads: a write is done when two copies have it, a read asks two and takes the newer, so
  that it meets every write. A sixth node takes its places on the ring. From then on writes go to the old owners and the new, the rows that it
  gains are copied, and only when they are there reads go to it. One of the old nodes dies meanwhile: the copy waits for it, and every
  request is still answered.
result: >
  While the node joined {success_rate of user during joins..10s} of the requests were answered, and {stale_reads of user} of the reads were
  out of date.
run_for: 12s
network: { preset: lan, bandwidth: 1Gbit/s }

system:
  user:
    kind: client
    count: 40
    arrivals: poisson rate=20/s
    keys: uniform items=1000
    mix: { get: 60%, put: 40% }
    calls:
      store: { deadline: 2s, timeout: 200ms, balance: random, retry: { max_attempts: 6, backoff: 5ms..50ms } }
  store:
    kind: quorum-store
    count: 6
    members: 5
    timeout: 100ms
    value_size: 512KiB

faults:
  - { id: joins, at: 2s, add-shard: store-6 }
  - { id: dies, at: 4s, crash: store-2, for: 2s }

knobs:
  - { path: system.store.reads, label: R, values: [1, 2, 3] }
  - { path: system.store.writes, label: W, values: [1, 2, 3] }

show: { layout: ring }

expect:
  - { invariants: all }
  - { event: ring_changed, of: store, after: dies.end, within: 5s }
  - { metric: stale_reads, of: user, is: 0% }
  - { metric: success_rate, of: user, at_least: 99.9% }
