orrery-challenge: 2
x-copy: c58e16f80b2b9400 of 2b2d8e1eea8bea73  # keeps the digest that stored grades cite
title: Flu season
minutes: 25
brief: |
  Your laboratory registers each new sample under the next number. Technicians look up racks of 10 consecutive
  samples. One database machine holds it all, and the flu season will bring five times as many samples.

  Scanning must stay quick, and the morning shift needs its racks. Last year, a broken machine stopped the whole
  laboratory. This year, at least 60% of the scans must succeed if that happens.
start:
  run_for: 14s
  system:
    scanners:
      kind: client
      arrivals: poisson rate=20/s
      keys: increasing first=10001
      mix: { put: 100% }
      calls: { gateway: { timeout: 2s } }
    technicians:
      kind: client
      arrivals: poisson rate=3/s
      keys: uniform items=9990
      mix: { get-many: 100% }
      many: 10
      calls: { gateway: { timeout: 2s } }
    gateway: { kind: shard-router, calls: { samples: { timeout: 2s } } }
    samples: { kind: shard, count: 1, workers: 1, service_time: 20ms }
    directory: { kind: shard-directory, shards: samples, placement: ranges, items: 10000 }
fixed: [samples, directory]
budget: 5
best_price: 4
parts:
  - id: largest-server
    name: Largest server
    help: Each query takes a fifth less time
    price: 3
    at: [samples]
    set: { system.samples.service_time: 16ms }
  - { id: more-instances, price: 1, at: [gateway] }
  - { id: retry, price: 1 }
  - { id: shards, price: 2, at: [samples], help: Divide the keys among twice as many machines }
  - { id: timeout, price: 1 }
settings:
  - { path: system.directory.placement, label: Placement by number (ranges) or by hash (slots), values: [ranges, slots] }
  - { path: system.directory.keys_per_tag, label: Consecutive samples that share a hash, range: 1..1000 }
goals:
  - { label: Lost scans, metric: data_lost, of: samples, at_most: 0 }
stages:
  - id: calm
    title: A day in June
    points: 10
    seeds: 1..3
    goals:
      - { label: Registered samples, metric: success_rate, of: scanners, at_least: 99% }
      - { label: Racks shown, metric: success_rate, of: technicians, at_least: 99% }
  - id: peak
    title: The samples pour in
    points: 30
    seeds: 1..3
    set: { system.scanners.arrivals: poisson rate=100/s }
    goals:
      - { label: Registered samples, metric: success_rate, of: scanners, at_least: 99% }
      - { label: Slowest 10% of the scans, metric: latency, stat: p90, of: scanners, at_most: 500ms }
  - id: morning
    title: The morning shift looks up its racks
    points: 35
    seeds: 1..3
    set: { system.technicians.arrivals: poisson rate=90/s }
    goals:
      - { label: Racks shown, metric: success_rate, of: technicians, at_least: 99% }
      - { label: Registered samples, metric: success_rate, of: scanners, at_least: 99% }
  - id: broken
    title: A database machine breaks at the peak
    points: 25
    seeds: 1..3
    set: { system.scanners.arrivals: poisson rate=100/s }
    faults:
      - { during: 2s..14s, kill: samples-1 }
    goals:
      - { label: Samples registered meanwhile, metric: success_rate, of: scanners, during: 2s..14s, at_least: 60% }
hints:
  - Watch the second stage. One machine handles 50 queries a second. If you add machines, which of them gets the new samples?
  - Hashing spreads consecutive numbers over all machines. Now watch the third stage. How many machines work on one rack?
  - >-
    Put shards on samples twice, to get four machines. Open Settings, and set "Placement" to slots and "Consecutive
    samples that share a hash" to 15.
explanation: |
  Each shard owns some of the keys. Shards therefore share the writes, and a broken one affects only its own samples.

  The placement decides whether this helps. With ranges, all new samples go to the last shard (a hot spot). If each
  number is hashed separately, a rack needs nearly every shard (scatter-gather). Hashing short blocks avoids both: a
  rack needs one or two shards, and the writes move on before a long queue forms.

  The costs are more machines, and a placement that suits only some queries. Shards are not replicas, so the samples
  of a broken shard are unavailable until it returns.
