orrery: 2
title: "Autoscaling: two waves of customers, and a quiet time between them"
patterns: [overload]
story: >
  A Kubernetes autoscaler keeps the CPUs of a service (shop) at most half busy. Each instance serves five requests a
  second, and a new one needs 10 s to start. Its client (user) begins with a wave of requests. After a quiet time comes
  a second wave.
run_for: 70s
network: { preset: lan }

system:
  user:
    kind: client
    arrivals: constant rate=2/s
    calls:
      shop: { timeout: 2s }
  shop:
    kind: service
    count: 4
    workers: 1
    service_time: 200ms
    queue: { limit: 2 }
    deployment:
      start_time: 10s
      endpoint_delay: 2s
      readiness_probe: { period: 1s, queued: false }
      resources:
        requests: { cpu: 1 }
      autoscale: { min: 1, max: 4, period: 5s, cpu: 50%, scale_down: { stabilization: 0s } }

faults:
  - { id: first-wave, during: 0s..10s, overload: user, factor: 4.5 }
  - { id: second-wave, during: 25s..37s, overload: user, factor: 4.5 }

accept: [failed requests at user]
show: { layout: layers }
