orrery-challenge: 2
x-copy: 11137a7da7b2d1bb of 967d603a7eccc13a  # keeps the digest that stored grades cite
title: Election night
minutes: 25
brief: |
  Your news site draws a map from the official feed of results. An instance draws ten maps per second, and a new one
  needs 25 s to start. You pay for each second of each instance.

  Your editor says: "Just autoscale." Serve the readers all night, and keep the bill low.
start:
  run_for: 40s
  system:
    readers: { kind: client, arrivals: constant rate=8/s, calls: { site: { timeout: 3s } } }
    site:
      kind: service
      count: 2
      workers: 2
      service_time: uniform 90ms..110ms
      calls: { feed: { timeout: 2s } }
      deployment:
        provision_time: 20s
        start_time: 5s
        endpoint_delay: 2s
        resources: { cores: 1, requests: { cpu: 1 } }
    feed: { kind: service, workers: 50, service_time: 10ms }
fixed: [feed]
budget: 7
best_price: 6
parts:
  - { id: more-instances, price: 2 }
  - id: worker-autoscaler
    name: Autoscaler on busy workers
    help: Grow while the workers are busy
    price: 1
    at: [site]
    set:
      system.site.deployment.autoscale: { min: 2, max: 8, period: 5s, workers: 80%, scale_down: { stabilization: 5min } }
  - id: cpu-autoscaler
    name: Autoscaler on CPU
    help: Grow while the CPU is busy
    price: 2
    at: [site]
    set:
      system.site.deployment.autoscale: { min: 2, max: 8, period: 5s, cpu: 80%, scale_down: { stabilization: 5min } }
  - id: small-image
    name: Smaller image
    help: A new instance needs 6 s instead of 25 s
    price: 2
    at: [site]
    set: { system.site.deployment.provision_time: 1s }
  - id: ready-check
    name: Readiness probe
    help: Call only instances that answer
    price: 1
    at: [site]
    set: { system.site.deployment.readiness_probe: { period: 1s, queued: false } }
  - id: liveness-check
    name: Liveness probe
    help: Restart a silent instance
    price: 1
    at: [site]
    set: { system.site.deployment.liveness_probe: { period: 3s } }
  - id: late-stop
    name: Delayed shutdown
    help: Serve 3 s after removal (preStop)
    price: 1
    at: [site]
    set: { system.site.deployment.pre_stop: 3s }
settings:
  - { path: system.site.deployment.autoscale.cpu, label: Target for the CPU, range: 10%..95% }
  - { path: system.site.deployment.autoscale.workers, label: Target for busy workers, range: 10%..95% }
  - { path: system.site.deployment.autoscale.scale_down.stabilization, label: Wait before scaling down, range: 0s..10min }
goals:
  - { label: Maps shown, metric: success_rate, of: readers, at_least: 99.9% }
stages:
  - id: afternoon
    title: A quiet afternoon
    points: 10
    seeds: 1..3
    goals: [{ label: Instance-seconds, metric: instance_seconds, of: site, at_most: 125 }]
  - id: polls
    title: The polls close
    points: 30
    seeds: 1..3
    set: { run_for: 50s, system.readers.arrivals: ramp from=8/s to=50/s over=50s }
    goals: [{ label: Instance-seconds, metric: instance_seconds, of: site, at_most: 320 }]
  - id: waves
    title: Two results, then bedtime
    points: 40
    seeds: 1..3
    set: { run_for: 130s }
    faults:
      - { during: 5s..25s, overload: readers, factor: 2.6 }
      - { during: 45s..60s, overload: readers, factor: 4.5 }
    goals: [{ label: Instance-seconds at bedtime, metric: instance_seconds, of: site, during: 110s..130s, at_most: 65 }]
  - id: feed
    title: The feed becomes slow
    points: 20
    seeds: 1..3
    faults: [{ during: 2s..40s, slow: feed, factor: 35 }]
    goals: [{ label: Instance-seconds, metric: instance_seconds, of: site, at_most: 125 }]
hints:
  - Add an autoscaler, and watch when requests fail. Is an instance missing, starting or leaving at that moment?
  - The spare capacity must last until a new instance is ready. Which signal rises only if more instances would help?
  - >-
    Add the autoscaler on CPU. Open the autoscaler, and set "Target for the CPU" to 35% and "Wait before scaling down"
    to 30 s. Add the smaller image, the readiness probe and the delayed shutdown.
explanation: |
  An autoscaler reacts to load that has already arrived. The headroom below its target must carry the growth until new
  instances are ready, so a fast start saves money all night.

  Each change of size can lose requests. A readiness probe keeps them from an instance that is still starting. A delayed
  shutdown serves those that callers send before they learn of a removal.

  Scaling down at once leaves too little for the next wave, and waiting five minutes pays for idle instances. Workers
  that wait for a slow feed look busy, so scaling on them buys instances that make nothing faster.
