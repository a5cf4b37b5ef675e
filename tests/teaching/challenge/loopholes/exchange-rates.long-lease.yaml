# A long lease is meant to outlast the loss of the only lock server.
orrery: 1
title: Exchange rates
run_for: 25s
system:
  travellers:
    kind: client
    operation: get
    keys: uniform items=2
    arrivals: poisson rate=5/s
    calls:
      rates:
        timeout: 1s
  updater:
    kind: scheduled-job
    every: 1s
    service_time: 400ms
    calls:
      feed:
        timeout: 300ms
        operation: quote
      rates:
        timeout: 300ms
    count: 2
    election:
      coordinator: etcd
      lease_duration: 11500ms
      fencing: true
  feed:
    kind: service
    workers: 4
    service_time: uniform 10ms..30ms
  rates:
    kind: service
    data: key-value
    workers: 4
  etcd:
    kind: etcd
    count: 1
