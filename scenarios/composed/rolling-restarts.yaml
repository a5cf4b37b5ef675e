orrery: 2
title: "Rolling restart: a silent crash costs more requests than a kill or a graceful shutdown"
patterns: [ambassador, retry]
terms: [rolling restart, graceful shutdown, connection reset]
story: >
  A rolling restart replaces the instances of a service one at a time, as a Kubernetes deployment does. An application
  (app) calls three backend replicas through a proxy (ambassador). The calls are not idempotent, so the proxy retries
  only those that the backend certainly did not start. Each backend is down for two seconds. After a crash the machine
  is silent, and every request to it times out. After a kill the proxy sees a connection reset for the requests in
  flight, and new connections are refused and retried. With a graceful shutdown the backend first finishes its
  requests, so almost none fails.
result: >
  During the rolling restart {crash: success_rate of app during 2s..10s} of the requests succeeded with crashes,
  {kill: success_rate of app during 2s..10s} with kills, and {stop: success_rate of app during 2s..10s} with graceful
  shutdowns.
run_for: 14s
network: { preset: lan }

system:
  app:
    kind: client
    arrivals: poisson rate=150/s
    calls:
      ambassador: { timeout: 3s }
  ambassador:
    kind: ambassador
    beside: app
    calls:
      backend:
        timeout: 1s
        idempotent: false
        retry: { max_attempts: 3, on: connect-failure refused, non_idempotent: unstarted }
        retry_budget: limit max=100
  backend:
    kind: service
    count: 3
    workers: 64
    service_time: uniform 200ms..400ms

faults:
  - { id: deploy, at: 2s, rolling-restart: backend, down: 2s, gap: 1s }

variants:
  - { id: crash, title: Machine crash, set: {} }
  - { id: kill, title: Process kill, set: { faults.deploy.how: kill } }
  - { id: stop, title: Graceful shutdown, set: { faults.deploy.how: stop } }

knobs:
  - { path: faults.deploy.down, label: Downtime of each backend, range: 100ms..3s }

expect:
  - { invariants: all }
  - { metric: success_rate, of: app, during: 2s..10s, at_most: 85%, variant: crash }
  - { metric: success_rate, of: app, during: 2s..10s, at_least: 92%, at_most: 99%, variant: kill }
  - { metric: success_rate, of: app, during: 2s..10s, at_least: 99.5%, variant: stop }
  - { metric: success_rate, of: app, during: 11s..14s, at_least: 100% }
