orrery: 1
title: A mistyped timeout opens the breakers
run_for: 12s
system:
  rider: { kind: client, arrivals: poisson rate=30/s, calls: { dispatch: { timeout: 2s } } }
  dispatch:
    kind: service
    count: 2
    workers: 16
    config: { from: store }
    calls: { maps: { timeout: 500ms, breaker: { window: { calls: 10 }, wait_open: 2s, half_open_calls: 3 } } }
  maps: { kind: service, workers: 16, service_time: 40ms }
  store: { kind: etcd, count: 3 }
faults:
  - { at: 4s, publish-config: store, key: dispatch, set: { calls.maps.timeout: 5ms } }
  - { at: 8s, publish-config: store, key: dispatch, set: { calls.maps.timeout: 500ms } }
