orrery: 2
title: "Ambassador: a sidecar calls three backends for an application"
patterns: [ambassador]
story: >
  An application sends one request a second to its sidecar, which takes turns among three backends.
run_for: 12900ms
network: { preset: lan }

system:
  app:
    kind: client
    arrivals: constant rate=1/s
    calls:
      sidecar: { timeout: 800ms, balance: own }
  sidecar:
    kind: ambassador
    beside: app
    calls:
      backend: { timeout: 200ms, retry: { max_attempts: 2, backoff: 10ms..10ms, jitter: none } }
  backend: { kind: service, count: 3, workers: 8, service_time: 40ms }

expect:
  - { invariants: all }

show: { layout: layers }
