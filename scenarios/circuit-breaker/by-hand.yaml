orrery: 2
title: "Manual override: an automatic breaker still sends probes, one forced open sends nothing"
patterns: [circuit-breaker, operation]
terms: [manual override, circuit breaker, metrics-only]
story: >
  A manual override sets a circuit breaker's state by admin command, as the resilience4j library allows. An open
  breaker blocks calls. Clients (shopper) call the payments service, whose breaker protects a database. Maintenance
  work (a data migration) makes the database five times slower for ten seconds. Left alone, the breaker opens after
  ten slow calls and then sends a few test calls every two seconds. If forced open before the migration, the breaker
  blocks every call, and the payments service returns a default response. In metrics-only mode the breaker counts slow
  and failed calls but never opens, so every request waits for the slow database.
result: >
  During the migration the database received {by-itself: requests of database during migration} requests with the
  automatic breaker and {by-hand: requests of database during migration} with the breaker forced open. In metrics-only
  mode it received {dry-run: requests of database during migration}.
run_for: 30s
network: { preset: lan }

system:
  shopper:
    kind: client
    count: 4
    arrivals: poisson rate=25/s
    calls:
      payments: { timeout: 2s }
  payments:
    kind: service
    workers: 64
    service_time: 1ms
    calls:
      database:
        timeout: 1s
        breaker: { window: { calls: 20 }, slow_call: 60ms, slow_rate: 50%, wait_open: 2s, half_open_calls: 5 }
        fallback: { answer: static }
  database:
    kind: service
    workers: 32
    service_time: uniform 15ms..25ms

faults:
  - { id: before, at: 9900ms, set-breaker: payments, call: database, state: forced-open }
  - { id: migration, during: 10s..20s, slow: database, what: service, factor: 5, optional: true }
  - { id: afterwards, at: 20500ms, set-breaker: payments, call: database, state: closed }

variants:
  - { id: by-itself, title: automatic, set: { faults.before.state: closed } }
  - { id: by-hand, title: forced open, set: {} }
  - { id: dry-run, title: metrics-only, set: { faults.before.state: metrics-only } }

knobs:
  - { path: faults.before.state, label: State set by the operator, values: [closed, forced-open, metrics-only, disabled] }
  - { path: system.payments.calls.database.breaker.wait_open, label: Open duration, range: 500ms..10s }

expect:
  - { invariants: all }
  - { metric: full_answer_rate, of: shopper, during: 0s..9s, at_least: 99.9% }
  - { metric: success_rate, of: shopper, at_least: 99.9% }
  - { metric: full_answer_rate, of: shopper, during: 23s..30s, at_least: 99.9% }
  - { metric: trips, of: payments, at_least: 1, variant: by-itself }
  - { event: breaker_reopened, of: payments, at_least: 3, variant: by-itself }
  - { metric: requests, of: database, during: 10s..20s, at_least: 30, at_most: 150, variant: by-itself }
  - { state: breaker, of: payments, is: forced_open, during: 10s..20s, variant: by-hand }
  - { metric: requests, of: database, during: 10s..20s, is: 0, variant: by-hand }
  - { metric: latency, of: shopper, stat: max, during: 10s..20s, at_most: 10ms, variant: by-hand }
  - { state: breaker, of: payments, is: metrics_only, during: 10s..20s, variant: dry-run }
  - { metric: full_answer_rate, of: shopper, during: 10s..20s, at_least: 99.9%, variant: dry-run }
  - { metric: latency, of: shopper, stat: p50, during: 11s..20s, at_least: 90ms, variant: dry-run }
  - { metric: trips, of: payments, is: 0, variant: dry-run }

show: { layout: layers, slow_motion: [fault, breaker_opened, breaker_forced_open, breaker_reset] }
