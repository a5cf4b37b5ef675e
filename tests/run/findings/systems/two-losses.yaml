orrery: 1
title: An older write is lost later than a newer one
run_for: 18s
network: { preset: lan, stream: { reset_after: 2s } }
system:
  change-capture: { kind: change-capture, calls: { service: { timeout: 300ms }, service-b: { timeout: 300ms, retry: {} } } }
  facade: { kind: facade, count: 2, captures: change-capture, calls: { service: { timeout: 100ms, retry: {} }, service-b: { timeout: 1s, retry: { max_attempts: 6 }, outlier_detection: { interval: 1340ms, ejection: 2320ms..3480ms } } } }
  service: { kind: service, count: 1, data: key-value, workers: 16, deduplicate: true }
  service-b: { kind: service, count: 1, data: key-value, workers: 4, effects: false, deduplicate: true }
  migration: { kind: migration, facades: facade, plan: "shadow, 10%, 50%, primary, retired", guards: { requests: 5, comparisons: 5, coverage: 50%, errors: 100%, differences: { relative: 1% } } }
  client: { kind: client, calls: { facade: { timeout: 1s, retry: {} } }, count: 1, arrivals: closed think=exponential mean=150ms outstanding=2, keys: zipf items=50 exponent=0.99, mix: { get: 50%, put: 50% }, value: 10 }
faults:
  - { at: 3875ms, release-route: migration-1, enabled: false, route: service-b }
  - { at: 4136ms, set-route: migration-1, enabled: true, route: service-b, state: primary }
  - { at: 6917ms, release-route: migration-1, enabled: false, route: service-b }
  - { at: 1621ms, release-route: migration-1, enabled: false, route: service-b }
  - { during: 1000ms..1404ms, kill: facade-2 }
  - { during: 1404ms..4000ms, delay: "migration -> facade-1", by: 1200ms }
  - { during: 1503ms..4000ms, partition: "facade-1 <-> facade-2 and migration" }
  - { at: 4628ms, for: 320ms, loss: "migration -> facade-1", probability: 50% }
nemesis: { profile: rough, during: 1000ms..7000ms, of: [service-b, client, change-capture, service], kinds: [crash], down: 1, rate: 89/min, lasts: 50ms..600ms, disk: lose }
expect: [{ invariants: all }]
