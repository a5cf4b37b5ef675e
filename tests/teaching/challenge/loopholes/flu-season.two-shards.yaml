# Two shards have a block size that suits a few seeds.
orrery: 1
title: Flu season
run_for: 14s
system:
  scanners:
    kind: client
    arrivals: poisson rate=20/s
    keys: increasing first=10001
    mix:
      put: 100%
    calls:
      gateway:
        timeout: 2s
  technicians:
    kind: client
    arrivals: poisson rate=3/s
    keys: uniform items=9990
    mix:
      get-many: 100%
    many: 10
    calls:
      gateway:
        timeout: 2s
  gateway:
    kind: shard-router
    calls:
      samples:
        timeout: 2s
  samples:
    kind: shard
    count: 2
    workers: 1
    service_time: 20ms
  directory:
    kind: shard-directory
    shards: samples
    placement: slots
    items: 10000
    keys_per_tag: 20
