orrery: 2
title: "Autoscaling: new instances arrive after the harm"
patterns: [overload]
terms: [autoscaling, headroom]
story: >
  With autoscaling, Kubernetes compares the CPU use with a target every 15 s, and adds instances in proportion. A
  service (shop) has two instances with one core each, and a target of 70%. At 20 s, its client (user) begins to send
  three times as many requests. The measurements are 15 s old, and a full core shows only 100%, however large the
  overload is. So the autoscaler grows late and in small steps. Each new instance then needs 20 s to start. A target of
  30% keeps spare capacity, or headroom, which carries the surge until help arrives.
result: >
  With a target of 70%, {late: success_rate of user} of the requests succeed; with headroom,
  {headroom: success_rate of user} do. Headroom raises the cost from {late: instance_seconds of shop} to
  {headroom: instance_seconds of shop} instance-seconds.
run_for: 150s
network: { preset: lan }

system:
  user:
    kind: client
    arrivals: poisson rate=11/s
    calls:
      shop: { timeout: 2s }
  shop:
    kind: service
    count: 2
    workers: 1
    service_time: uniform 80ms..120ms
    queue: { limit: 10 }
    deployment:
      provision_time: 15s
      start_time: 5s
      readiness_probe: { period: 2s, queued: false }
      resources:
        requests: { cpu: 1 }
      autoscale: { min: 2, max: 6, cpu: 70% }

faults:
  - { at: 20s, overload: user, factor: 3 }

variants:
  - { id: late, title: Target of 70%, set: {} }
  - id: headroom
    title: Target of 30%
    set: { system.shop.count: 4, system.shop.deployment.autoscale.cpu: 30% }

knobs:
  - { path: system.shop.deployment.provision_time, label: Time to get a machine, values: [0s, 15s, 60s] }
  - { path: system.shop.deployment.autoscale.period, label: Period of the autoscaler, values: [5s, 15s, 60s] }

expect:
  - { metric: success_rate, of: user, during: 25s..50s, at_most: 75%, variant: late }
  - { metric: success_rate, of: user, during: 140s..150s, at_least: 97%, variant: late }
  - { metric: success_rate, of: user, at_least: 99.5%, variant: headroom }
  - { metric: instance_seconds, of: shop, at_most: 600, variant: late }
  - { metric: instance_seconds, of: shop, at_least: 750, variant: headroom }
accept: [failed requests at user]
