orrery: 1
title: Without speculative retry, a QUORUM read that chose a hung replica times out (ScyllaDB issue 2756)
run_for: 25s
system:
  app: { kind: client, arrivals: poisson rate=100/s, mix: { get: 100% }, calls: { store: { timeout: 12s, consistency: QUORUM, balance: pick-first } } }
  store: { kind: quorum-store, like: cassandra-4.1, count: 3 }
faults:
  - { at: 10s, pause: store-3 }
variants:
  - { id: never, set: { system.store.speculative_retry: NEVER } }
  - { id: fixed, set: { system.store.speculative_retry: 50ms } }
  - { id: percentile }
  - { id: later-of-both, set: { system.store.speculative_retry: "max(50ms, 99percentile)" } }
  - { id: each-quorum, set: { system.app.calls.store.consistency: EACH_QUORUM } }
expect:
  - { metric: latency, stat: p90, of: app, during: 10s..15s, at_least: 50ms, at_most: 52ms, variant: later-of-both }
  # The delayed reads raise the percentile by one bucket of its histogram every 5 s.
  - { metric: latency, stat: p90, of: app, during: 21s..25s, at_least: 61ms, at_most: 63ms, variant: later-of-both }
  - { metric: success_rate, of: app, during: 16s..25s, at_least: 25%, at_most: 75%, variant: each-quorum }
  - { metric: success_rate, of: app, during: 16s..25s, at_least: 25%, at_most: 75%, variant: never }
  - { metric: success_rate, of: app, is: 100%, variant: fixed }
  - { metric: latency, stat: p90, of: app, during: 10s..25s, at_least: 50ms, at_most: 52ms, variant: fixed }
  - { metric: success_rate, of: app, is: 100%, variant: percentile }
  - { metric: latency, stat: p99, of: app, during: 10s..25s, at_most: 5ms, variant: percentile }
accept: [failed requests at app]
