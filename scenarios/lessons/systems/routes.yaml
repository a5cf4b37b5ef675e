orrery: 2
title: "Strangler fig: three routes leave a monolith"
patterns: [strangler-fig]
story: >
  A facade stands in front of a monolith. A controller moves the routes catalog, search and checkout to new services, one
  at a time.
run_for: 12s
network: { preset: lan }

system:
  client:
    kind: client
    arrivals: constant rate=10/s
    keys: uniform items=24
    calls:
      facade: { timeout: 1s }
  facade:
    kind: facade
    calls:
      monolith: { timeout: 500ms }
      catalog: { timeout: 500ms }
      search: { timeout: 500ms }
      checkout: { timeout: 500ms }
  migration:
    kind: migration
    plan: shadow, 50%, primary, retired
    interval: 1s
    guards: { good: 1, requests: 1, comparisons: 1, differences: { tolerated: 100% } }
  monolith: { kind: service, workers: 4, service_time: 20ms }
  catalog: { kind: service, workers: 4, service_time: 10ms }
  search: { kind: service, workers: 4, service_time: 10ms }
  checkout: { kind: service, workers: 4, service_time: 10ms }

expect:
  - { invariants: all }

show: { layout: layers }
