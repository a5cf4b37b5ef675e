orrery: 1
title: "Gap timeout: the wrong clock makes a projection lose changes"
patterns: [cqrs]
terms: [gap timeout, sequence gap]
story: >
  A gap timeout limits how long a projection rechecks a sequence gap; this bug was reported for Axon Framework. The
  `clerk` clients write to `stock`, whose transactions get a number and timestamp at the start and commit over a
  second later. The read model `page` abandons gaps after one second. If it dates a gap by the next event's timestamp,
  the gap expires immediately and the late change is lost. If it measures from when it first saw the gap, every change
  arrives in time.
result: >
  The read model applied {writer: changes_shown of page} changes when it dated gaps by event timestamps and
  {reader: changes_shown of page} when it used its own clock.
run_for: 20s
network: { preset: lan }

system:
  clerk: { kind: client, count: 10, arrivals: poisson rate=10/s, keys: increasing, mix: { put: 100% }, calls: { stock: { timeout: 5s } } }
  stock: { kind: service, data: key-value, workers: 200, service_time: uniform 1100ms..1300ms, feed: { numbers: at-begin } }
  page: { kind: read-model, follows: stock, projection: { gaps: remember, gap_timeout: 1s } }

variants:
  - { id: writer, title: Event timestamp, set: { system.page.projection.gap_clock: writer } }
  - { id: reader, title: Reader's clock, set: { system.page.projection.gap_clock: reader } }

knobs:
  - { path: system.stock.service_time, label: Transaction duration, values: [uniform 10ms..30ms, uniform 500ms..700ms, uniform 1100ms..1300ms] }

expect:
  - { invariants: all-shown, is: violated, variant: writer }
  - { invariants: all, variant: reader }
  - { metric: changes_shown, of: page, variant: writer, at_most: 0.9 times reader }
