orrery: 2
title: "Direct calls: an application without retries meets a slow backend"
patterns: [timeout]
story: >
  An application takes turns among three backends. It has a timeout, but no retries.
run_for: 12900ms
network: { preset: lan }

system:
  app:
    kind: client
    arrivals: constant rate=1/s
    calls:
      backend: { timeout: 800ms }
  backend: { kind: service, count: 3, workers: 8, service_time: 40ms }

expect:
  - { invariants: all }

show: { layout: layers }
