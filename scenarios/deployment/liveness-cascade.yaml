orrery: 2
title: "Liveness probes: restarts turn a short overload into a lasting outage"
patterns: [overload]
terms: [liveness probe]
story: >
  Kubernetes restarts an instance that fails its liveness probe three times in a row. Here the probes wait in the same
  queue as the requests. The load on three instances (web) doubles for 15 seconds, so the probes time out, and healthy
  instances are restarted. While one starts, the others get its traffic. It then returns with cold caches, falls behind
  and is restarted again. The outage outlasts its cause. A probe that bypasses the queue restarts nothing, and the
  instances work off their backlog.
result: >
  Queued probes cause {queued: restarts of web} restarts, and {queued: success_rate of user} of the requests succeed.
  With probes that bypass the queue, {direct: success_rate of user} succeed.
run_for: 120s
network: { preset: lan }

system:
  user:
    kind: client
    arrivals: poisson rate=40/s
    calls:
      web: { timeout: 10s }
  web:
    kind: service
    count: 3
    workers: 2
    service_time: uniform 80ms..120ms
    cold_start: { factor: 3, for: 20s }
    deployment:
      start_time: 8s
      liveness_probe: { period: 3s, timeout: 1s, initial_delay: 10s, queued: true }
      readiness_probe: { period: 1s, queued: false }

faults:
  - { id: spike, at: 10s, overload: user, factor: 2, for: 15s }

variants:
  - { id: queued, title: Probes wait in the queue, set: {} }
  - { id: direct, title: Probes bypass the queue, set: { system.web.deployment.liveness_probe.queued: false } }

knobs:
  - { path: system.web.deployment.liveness_probe.timeout, label: Probe timeout, values: [1s, 3s, 10s] }
  - { path: system.web.deployment.liveness_probe.failure_threshold, label: Failures before a restart, values: [1, 3, 15] }

expect:
  - { metric: success_rate, of: user, during: 0s..10s, at_least: 100% }
  - { metric: restarts, of: web, during: 60s..120s, at_least: 3, variant: queued }
  - { metric: success_rate, of: user, during: 60s..120s, at_most: 60%, variant: queued }
  - { metric: restarts, of: web, at_most: 0, variant: direct }
  - { metric: success_rate, of: user, at_least: 99.9%, variant: direct }
accept: [failed requests at user]
