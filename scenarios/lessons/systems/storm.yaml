orrery: 2
title: "Retry storm: a short pause overloads a backend for good"
patterns: [retry, overload]
story: >
  An application calls a backend that is 40% busy, and makes up to three attempts. At 2 s the backend pauses.
run_for: 24s
network: { preset: lan }

system:
  app:
    kind: client
    arrivals: constant rate=6/s
    calls:
      backend: { timeout: 600ms, retry: { max_attempts: 3, backoff: 10ms..10ms, jitter: none } }
  backend: { kind: service, workers: 1, service_time: 66ms }

faults:
  - { id: pause, at: 2s, pause: backend, for: 1s }

expect:
  - { invariants: all }
accept: [failed requests at app]
