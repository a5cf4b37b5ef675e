# The guards are useless, and the steps are slow.
orrery: 1
title: Moving day
run_for: 30s
system:
  customers:
    kind: client
    arrivals: poisson rate=30/s
    keys: uniform items=400
    mix:
      get: 70%
      put: 30%
    calls:
      portal:
        timeout: 2s
  portal:
    kind: service
    workers: 64
    service_time: 1ms
    calls:
      facade:
        timeout: 2s
  mainframe:
    kind: service
    data: key-value
    workers: 4
    service_time: uniform 10ms..30ms
  rewrite:
    kind: service
    data: key-value
    workers: 32
    service_time: uniform 5ms..15ms
  facade:
    kind: facade
    calls:
      mainframe:
        timeout: 500ms
      rewrite:
        timeout: 500ms
    captures: sync
  rollout:
    kind: migration
    facades: facade
    plan: shadow, 5%, 25%, primary
    interval: 2s
    guards:
      errors: 99%
      requests: 2
      good: 2
      comparisons: 30
      differences:
        tolerated: 10%
      latency: 1h
  sync:
    kind: change-capture
    reverse: true
    calls:
      mainframe:
        timeout: 500ms
      rewrite:
        timeout: 500ms
