orrery: 2
title: "CPU throttling: a limit slows requests although the mean use is low"
patterns: [overload]
terms: [CPU throttling, CPU limit]
story: >
  In Kubernetes, a CPU limit of 500m gives an instance 50 ms of CPU time in every 100 ms. An instance that has used
  this quota stands still until the next period, which is called CPU throttling. A service (api) has four cores, and
  on average it needs less than half of its limit. One client (user) sends steady traffic, and another (report) sends
  40 requests at once every three seconds. In such a burst, four cores use up the quota in 13 ms, so the user's
  requests wait for several periods. A limit of two cores lets the same work finish without a stop.
result: >
  The tight CPU limit raises the p99 latency from {generous: p99 latency of user} to {tight: p99 latency of user}.
  Yet the service uses only {tight: cpu_utilization of api} of that limit on average.
run_for: 40s
network: { preset: lan }

system:
  user:
    kind: client
    arrivals: poisson rate=40/s
    calls:
      api: { timeout: 2s }
  report:
    kind: client
    arrivals: burst rate=2000/s size=40 every=3s
    calls:
      api: { timeout: 2s }
  api:
    kind: service
    workers: 16
    service_time: uniform 3ms..5ms
    deployment:
      resources:
        cores: 4
        limits: { cpu: 500m }

variants:
  - { id: tight, title: Limit of half a core, set: {} }
  - { id: generous, title: Limit of two cores, set: { system.api.deployment.resources.limits.cpu: 2 } }

knobs:
  - { path: system.api.deployment.resources.limits.cpu, label: CPU limit, values: [300m, 500m, 1, 2] }
  - { path: system.api.deployment.resources.cores, label: Cores, values: [1, 4, 16] }

expect:
  - { metric: success_rate, of: user, at_least: 100% }
  - { metric: latency, stat: p50, of: user, at_most: 6ms }
  - { metric: latency, stat: p99, of: user, at_least: 150ms, variant: tight }
  - { metric: latency, stat: p99, of: user, at_most: 30ms, variant: generous }
  - { metric: cpu_usage, of: api, at_least: 0.18, at_most: 0.24 }
  - { metric: cpu_throttled_share, of: api, at_least: 10%, variant: tight }
  - { metric: cpu_throttled_share, of: api, at_most: 1%, variant: generous }
