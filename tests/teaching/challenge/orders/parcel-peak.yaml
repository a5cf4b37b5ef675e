orrery: 1
title: Parcel peak
run_for: 10s
system:
  scanners:
    kind: client
    arrivals: constant rate=15/s
    keys: uniform items=5000
    operation: scan
    calls:
      depot: { timeout: 1s }
  customers:
    kind: client
    arrivals: poisson rate=10/s
    keys: uniform items=5000
    mix: { get: 100% }
    calls:
      tracking: { timeout: 1s }
  depot:
    kind: service
    workers: 16
    calls:
      addresses: { timeout: 200ms, fallback: { answer: static } }
      parcels-cache: { timeout: 2s }
      texts: { timeout: 300ms }
    handles:
      scan: { steps: [{ call: addresses, operation: get }, { call: parcels-cache, operation: put }, { call: texts, operation: send }] }
  tracking:
    kind: service
    workers: 64
    calls:
      parcels-cache: { timeout: 300ms, fallback: { answer: static } }
  addresses:
    kind: service
    count: 3
    workers: 4
    service_time: uniform 10ms..20ms
  parcels:
    kind: shard
    count: 2
    workers: 1
    service_time: 20ms
    directory: parcels-directory
  texts:
    kind: service
    workers: 4
    service_time: 30ms
    effects: true
  parcels-cache:
    kind: shared-cache
    workers: 1
    service_time: 100us
    ttl: 30s
    coalesce: true
    calls: { parcels-router: { timeout: 2s } }
  parcels-directory: { kind: shard-directory, shards: parcels }
  parcels-router: { kind: shard-router, count: 2, directory: parcels-directory, calls: { parcels: { timeout: 2s } } }
