orrery: 2
title: "Gap timeout: measured from an old timestamp, it skips changes that commit late"
patterns: [cqrs]
terms: [gap timeout, sequence gap]
story: >
  If change 8 commits before change 7, a reader sees a missing number: a sequence gap. A gap timeout limits how long
  the reader keeps checking for change 7. Clients (clerk) write to a database (stock). Each change is numbered and
  timestamped when its transaction begins, but commits over a second later. A read model (page) copies the changes,
  with a one-second gap timeout. Measured from the timestamp of change 8, the timeout has already expired when the gap
  appears, so change 7 is lost, a bug reported for the Java framework Axon. Measured from when the read model first
  sees the gap, the timeout is long enough.
result: >
  The read model applied {writer: changes_applied of page} changes when it dated gaps by event timestamps, and
  {reader: changes_applied of page} by its own clock.
run_for: 20s
network: { preset: lan }

system:
  clerk: { kind: client, count: 10, arrivals: poisson rate=10/s, keys: increasing, mix: { put: 100% }, calls: { stock: { timeout: 5s } } }
  stock: { kind: service, data: key-value, workers: 200, service_time: uniform 1100ms..1300ms, feed: { numbers: at-begin } }
  page: { kind: read-model, subscribes_to: stock, projection: { gaps: remember, gap_timeout: 1s } }

variants:
  - { id: writer, title: Timed from the event's timestamp, set: { system.page.projection.gap_clock: writer } }
  - { id: reader, title: Timed by the reader, set: { system.page.projection.gap_clock: reader } }

knobs:
  - { path: system.stock.service_time, label: Transaction duration, values: [uniform 10ms..30ms, uniform 500ms..700ms, uniform 1100ms..1300ms] }

expect:
  - { invariants: no-lost-writes, of: page, is: violated, variant: writer }
  - { invariants: all, variant: reader }
  - { metric: changes_applied, of: page, variant: writer, at_most: 0.9 times reader }
