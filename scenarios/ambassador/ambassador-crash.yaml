orrery: 2
title: "Sidecar failure: a proxy crash disconnects one application"
patterns: [ambassador]
terms: [sidecar, single point of failure, blast radius]
story: >
  A sidecar proxy, such as Envoy in Istio, is a single point of failure for its own application. Each of three
  applications (app) reaches the backend service only through the proxy on its host (ambassador). At 8 s ambassador-2
  crashes for five seconds, and requests from app-2 fail although every backend is healthy. The other two applications
  are unaffected. Giving each application its own proxy limits the blast radius: how much of the system one crash
  affects.
result: >
  While ambassador-2 was down, {success_rate of app-2 during proxy-dies} of the requests from app-2 succeeded,
  compared with {success_rate of app-1 and app-3 during proxy-dies} of those from app-1 and app-3.
run_for: 20s
network: { preset: lan }

system:
  app:
    kind: client
    count: 3
    arrivals: poisson rate=100/s
    calls:
      ambassador: { timeout: 1s, balance: own }
  ambassador:
    kind: ambassador
    count: 3
    beside: app
    calls:
      backend: { deadline: 500ms, timeout: 200ms, retry: { max_attempts: 2, backoff: 10ms..100ms } }
  backend:
    kind: service
    count: 3
    workers: 8
    service_time: exponential mean=5ms

faults:
  - { id: proxy-dies, at: 8s, crash: ambassador-2, for: 5s }

knobs:
  - { path: system.app.calls.ambassador.timeout, label: Application timeout, range: 100ms..5s }

expect:
  - { invariants: all }
  - { metric: success_rate, of: app-2, during: 9100ms..13s, is: 0% }
  - { metric: success_rate, of: [app-1, app-3], at_least: 99.9% }
  - { metric: success_rate, of: app-2, during: 16s..20s, at_least: 99.9% }
