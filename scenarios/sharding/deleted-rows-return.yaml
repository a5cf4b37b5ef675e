orrery: 2
title: "Tombstones: deleted rows return after an early purge"
patterns: [sharding]
terms: [tombstone, anti-entropy repair]
story: >
  Cassandra records a delete with a marker, called a tombstone, which it purges after a grace period. Clients (user)
  read, write and delete rows on three replicas (store). From 3 s to 9 s one replica is down and misses the deletes;
  it stays away too long for hints, the writes that Cassandra saves for an absent replica.
  With a grace period of two seconds, many tombstones are gone before that replica restarts, so nothing shows that its
  old rows were deleted. Reads that reach it return those rows, and a periodic comparison called anti-entropy
  repair copies them back to the other replicas. A grace period
  longer than the outage plus the time between repairs prevents this.
result: >
  In the short-grace variant {short: stale_reads of user} of the reads were stale; in the long-grace variant
  {long: stale_reads of user} of the reads were.
run_for: 16s
network: { preset: lan }

system:
  user:
    kind: client
    count: 4
    arrivals: poisson rate=100/s
    keys: uniform items=400
    mix: { get: 60%, put: 20%, delete: 20% }
    calls:
      store: { timeout: 1s, balance: random, retry: { max_attempts: 4, backoff: 5ms..50ms } }
  store:
    kind: quorum-store
    count: 3
    repair: 3s

faults:
  - { id: away, at: 3s, crash: store-3, for: 6s }

variants:
  - { id: short, title: Short grace period, set: { system.store.grace: 2s } }
  - { id: long, title: Long grace period, set: { system.store.grace: 60s } }

knobs:
  - { path: system.store.grace, label: Tombstone grace period, values: [2s, 10s, 60s] }
  - { path: system.store.repair, label: Repair interval, values: [1s, 3s, 10s] }

show: { layout: ring }

expect:
  - { invariants: quorum-reads, is: violated, variant: short }
  - { invariants: all, variant: long }
  - { metric: stale_reads, of: user, during: 9s..16s, is: 0%, variant: long }
