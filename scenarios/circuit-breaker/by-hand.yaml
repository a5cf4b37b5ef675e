orrery: 1
title: A breaker that an operator sets by hand
patterns: [circuit-breaker, operation]
story: >
  A migration makes the database five times as slow for ten seconds, and it should be left in peace meanwhile. Left to itself the breaker
  must see ten slow calls before it opens, and then sends probes into the middle of the migration every two seconds. The operator, who
  knows what is coming, forces it open beforehand and closes it afterwards: not one call meets the migration, and nobody waits. The
  third variant is a dry run of the breaker: it counts and never opens, every shopper waits for the slow database, and nobody is refused.
result: >
  During the migration, {by-itself: requests of database during migration} calls reached the database where the breaker decided
  alone, {by-hand: requests of database during migration} where the operator had forced it open, and {dry-run: requests of
  database during migration} where it only counted.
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
  - { id: migration, during: 10s..20s, slow: database, what: service, factor: 5 }
  - { id: afterwards, at: 20500ms, set-breaker: payments, call: database, state: closed }

variants:
  - { id: by-itself, title: The breaker decides alone, set: { faults.before.state: closed } }
  - { id: by-hand, title: Forced open for the migration, set: {} }
  - { id: dry-run, title: The breaker counts and never opens, set: { faults.before.state: metrics-only } }

knobs:
  - { path: faults.before.state, label: What the operator does, values: [closed, forced-open, metrics-only, disabled] }
  - { path: system.payments.calls.database.breaker.wait_open, label: Breaker stays open for, range: 500ms..10s }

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
