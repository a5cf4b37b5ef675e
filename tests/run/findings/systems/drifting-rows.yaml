orrery: 1
x-generated: true
title: Rows drift apart during pauses
run_for: 18s
network: { preset: lan, stream: { reset_after: 2s } }
system:
  reconciler: { kind: reconciler, count: 1, entities: 40, every: 200ms, calls: { service: { timeout: 100ms, retry: {} }, service-b: { timeout: 1s } } }
  facade: { kind: facade, count: 2, calls: { service: { timeout: 300ms, retry: {} }, service-b: { timeout: 300ms } }, overhead: 400us, users: { first: 5 } }
  service: { kind: service, count: 1, data: key-value, workers: 16, service_time: 20ms, queue: { drop_expired: false }, feed: { delay: 200ms }, deduplicate: true }
  service-b: { kind: service, count: 1, data: key-value, workers: 4, queue: { target: 10ms }, calling: by-key, deduplicate: true }
  migration: { kind: migration, facades: facade, plan: "shadow, 10%, 50%, primary, retired", guards: { requests: 5, comparisons: 5 }, together: false }
  client: { kind: client, calls: { facade: { timeout: 100ms, retry: { previous_hosts: exclude }, adaptive_throttle: {} } }, count: 1, arrivals: poisson rate=10/s, keys: hot-spot items=40 hot=10% load=50%, mix: { get: 50%, put: 50% }, value: 10 }
faults:
  - { at: 6232ms, set-route: migration-1, route: service-b, state: shadow }
  - { at: 1469ms, kill: client-1, for: 1ms }
  - { at: 1469ms, pause: reconciler, for: 300ms }
  - { at: 569ms, pause: facade, for: 902ms }
  - { at: 569ms, pause: service, for: 902ms }
  - { at: 2407ms, crash: migration-1, for: 1ms }
  - { at: 2387ms, pause: reconciler, for: 22ms }
  - { at: 2387ms, pause: service, for: 22ms }
  - { at: 3515ms, kill: reconciler-1, for: 1ms }
  - { at: 3495ms, pause: service-b, for: 22ms }
  - { at: 3515ms, pause: migration, for: 300ms }
  - { at: 3515ms, pause: client, for: 300ms }
  - { at: 4578ms, crash: reconciler, for: 1ms }
  - { at: 4578ms, pause: facade, for: 300ms }
  - { at: 3678ms, pause: migration, for: 902ms }
  - { at: 4578ms, pause: client, for: 300ms }
  - { at: 5255ms, kill: reconciler, for: 1ms }
  - { at: 4955ms, pause: facade, for: 302ms }
  - { at: 4955ms, pause: service, for: 302ms }
  - { at: 4955ms, pause: service-b, for: 302ms }
  - { at: 5255ms, pause: migration, for: 300ms }
  - { at: 6457ms, kill: reconciler-1, for: 1ms }
  - { at: 5557ms, pause: facade, for: 902ms }
  - { at: 6457ms, pause: service, for: 300ms }
  - { at: 5557ms, pause: service-b, for: 902ms }
  - { at: 6457ms, pause: migration, for: 300ms }
expect: [{ invariants: all }]
