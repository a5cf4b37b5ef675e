orrery: 1
x-generated: true
title: A violation is confirmed only when the cutover ends
run_for: 18s
network: { preset: lan, stream: { reset_after: 2s } }
system:
  change-capture: { kind: change-capture, calls: { service: { timeout: 100ms, retry: { jitter: none }, cache: {}, bulkhead: {} }, service-b: { timeout: 300ms, retry: {}, host_limit: {}, max_fails: 0 } }, counter_lead: 10 }
  facade: { kind: facade, count: 2, captures: change-capture, calls: { service: { timeout: 300ms, retry: { backoff: 100ms..200ms } }, service-b: { timeout: 1s } }, shadow: { copies: next-waits }, fencing: false }
  service: { kind: service, count: 1, data: key-value, workers: 16, error_rate: 1%, idempotency_ttl: 4000ms, deduplicate: true }
  service-b: { kind: service, count: 1, data: key-value, workers: 16, idempotency_ttl: 4000ms, lock: { max_holders: 3 }, deduplicate: true }
  migration: { kind: migration, facades: facade, plan: "50%, primary", guards: { requests: 5, comparisons: 5, coverage: 50% } }
  client: { kind: client, calls: { facade: { timeout: 300ms, retry: {}, propagate_deadline: true } }, count: 1, arrivals: closed think=exponential mean=150ms outstanding=2, keys: zipf items=50 exponent=0.99, mix: { get: 20%, add: 80% }, value: 10, many: 20 }
faults:
  - { at: 4733ms, set-route: migration-1, route: service-b, state: legacy, share: 1% }
  - { at: 2507ms, release-route: migration-1, route: service-b }
  - { at: 2347ms, release-route: migration-1, enabled: false, route: service-b }
  - { at: 1493ms, for: 1139ms, delay: "change-capture -> migration", by: 2500ms }
  - { at: 4834ms, for: 1183ms, delay: "migration -> facade", by: 1200ms }
nemesis: { profile: hostile, during: 1000ms..7000ms, of: [facade, client, service-b], kinds: [crash, kill, stop, pause, slow, stall, skew, drift, isolate, bridge, partition, loss, delay, duplicate, reorder, bandwidth], down: 1, rate: 97/min, lasts: 100ms..4s }
expect: [{ invariants: all }]
