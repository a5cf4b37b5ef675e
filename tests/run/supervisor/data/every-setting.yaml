orrery: 1
title: A short run in which each setting of a deployment matters
run_for: 14s
system:
  user: { kind: client, arrivals: constant rate=10/s, calls: { web: { timeout: 1s } } }
  web:
    kind: service
    count: 2
    workers: 2
    service_time: 40ms
    deployment:
      start_time: 300ms
      sync_period: 0s
      endpoint_delay: 100ms
      pre_stop: 200ms
      restart: { backoff: 200ms }
      liveness_probe: { period: 500ms, timeout: 300ms }
      readiness_probe: { period: 300ms, timeout: 300ms }
      startup_probe: { period: 200ms, failure_threshold: 10 }
      resources: { requests: { cpu: 400m, memory: 128Mi }, limits: { cpu: 800m, memory: 256Mi } }
      memory: { base: 100Mi, per_request: 1Mi }
      autoscale:
        max: 6
        cpu: 60%
        period: 500ms
        scale_up: { instances: 1, instances_period: 1s, percent: 100%, percent_period: 2s }
        scale_down: { stabilization: 1s, instances: 1, instances_period: 1s, percent: 50%, percent_period: 2s }
  proxy: { kind: service, count: 2, beside: web, deployment: { sync_period: 0s } }
faults:
  - { id: burst, at: 1s, for: 3s, overload: user, factor: 6 }
  - { id: hang, at: 4s, for: 2s, pause: any web, optional: true }
  - { id: release, at: 10s, rolling-update: web }
