orrery: 1
title: Deleted rows return
patterns: [sharding]
story: >
  Three copies of each row, and nobody leads. Who deletes a row leaves a marker in its place, which is newer than the row and wins. Markers are
  dropped after a while, lest they pile up. One copy was away when rows were deleted, and comes back when the markers have gone: its rows are
  the only news there is, and the next repair brings them back everywhere. A marker has to outlive the slowest repair, and a node that was away
  for longer comes back empty (Cassandra).
result: >
  With markers that are kept for two seconds {short: stale_reads of user} of all reads found a row that had been deleted or written since,
  with markers that outlive the repair {long: stale_reads of user}.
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
  - { id: short, title: Markers are dropped early, set: { system.store.grace: 2s } }
  - { id: long, title: Markers outlive the repair, set: { system.store.grace: 60s } }

knobs:
  - { path: system.store.grace, label: A marker is kept for, values: [2s, 10s, 60s] }
  - { path: system.store.repair, label: Repairs every, values: [1s, 3s, 10s] }

show: { layout: ring }

expect:
  - { invariants: quorum-reads, is: violated, variant: short }
  - { invariants: all, variant: long }
  - { metric: stale_reads, of: user, is: 0%, variant: long }
