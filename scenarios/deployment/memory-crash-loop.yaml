orrery: 2
title: "Out of memory: retries kill a service again after each restart"
patterns: [retry, overload]
terms: [out of memory]
story: >
  Kubernetes kills an instance that runs out of memory, and waits longer before each further restart. A service (api)
  needs 100 MiB, and 4 MiB more for each request that it holds, so its limit of 256 MiB has room for 39 requests. At
  5 s its client (user) sends four times the usual load for two seconds. The queue grows until the service is killed.
  While the service is down, the requests that wait for a retry pile up at the client. They all arrive after the
  restart, and fill the memory again. With a bounded queue, the service rejects what it cannot hold, and the retries
  succeed a little later.
result: >
  With an unbounded queue, {unbounded: success_rate of user} of the requests succeed; with a bounded queue,
  {bounded: success_rate of user} do. One short surge caused {unbounded: oom_kills of api} out-of-memory kills.
run_for: 70s
network: { preset: lan }

system:
  user:
    kind: client
    arrivals: poisson rate=20/s
    calls:
      api:
        timeout: 2s
        retry: { max_attempts: 10, backoff: 1s..1s, jitter: none }
  api:
    kind: service
    workers: 2
    service_time: 50ms
    deployment:
      start_time: 4s
      readiness_probe: { period: 1s, queued: false }
      resources:
        limits: { memory: 256Mi }
      memory: { base: 100Mi, per_request: 4Mi }

faults:
  - { id: surge, at: 5s, overload: user, factor: 4, for: 2s }

variants:
  - { id: unbounded, title: Unbounded queue, set: {} }
  - { id: bounded, title: Queue of at most 30 requests, set: { system.api.queue.limit: 30 } }

knobs:
  - { path: system.user.calls.api.retry.max_attempts, label: Maximum attempts, values: [1, 3, 10] }
  - { path: system.api.deployment.resources.limits.memory, label: Memory limit, values: [256Mi, 384Mi, 1Gi] }

expect:
  - { metric: oom_kills, of: api, during: 0s..5s, is: 0 }
  - { metric: oom_kills, of: api, during: 9s..70s, at_least: 3, variant: unbounded }
  - { metric: success_rate, of: user, at_most: 30%, variant: unbounded }
  - { metric: oom_kills, of: api, is: 0, variant: bounded }
  - { metric: memory_peak, of: api, is: 228MiB, variant: bounded }
  - { metric: success_rate, of: user, at_least: 99.9%, variant: bounded }
