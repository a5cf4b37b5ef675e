orrery: 2
title: "Sequence gaps: a projection skips slow transactions"
patterns: [cqrs]
terms: [sequence gap, projection, transaction]
story: >
  PostgreSQL assigns sequence numbers before transactions commit, so change 8 can become visible while change 7 is
  still missing: a sequence gap. Clients (clerk) write concurrently to a database (stock). A projection copies the
  changes, by number, into a read model (page). If the projection skips the gap and continues after change 8, it never
  applies change 7 and reports no error. If it waits at each gap until the missing transaction ends, it loses nothing.
  Compare the number of changes applied.
result: >
  The read model applied {skips: changes_applied of page} changes when it skipped gaps and
  {waits: changes_applied of page} when it waited for them.
run_for: 10s
network: { preset: lan }

system:
  clerk:
    kind: client
    count: 10
    arrivals: poisson rate=20/s
    keys: uniform items=100
    mix: { add: 100% }
    calls:
      stock: { timeout: 1s }
  stock:
    kind: service
    data: key-value
    workers: 16
    service_time: exponential mean=10ms
    feed: { numbers: at-begin }
  page: { kind: read-model, subscribes_to: stock }

variants:
  - { id: skips, title: Skip gaps, set: { system.page.projection.gaps: skip } }
  - { id: waits, title: Wait at gaps, set: { system.page.projection.gaps: wait } }

knobs:
  - { path: system.stock.service_time, label: Transaction duration, values: [1ms, exponential mean=1ms, exponential mean=10ms] }

expect:
  - { invariants: view-matches-source, is: violated, variant: skips }
  - { invariants: no-lost-writes, of: page, is: violated, variant: skips }
  - { invariants: all, variant: waits }
  - { metric: changes_applied, of: page, variant: skips, at_most: 0.95 times waits }
