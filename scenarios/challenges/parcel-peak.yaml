orrery-challenge: 2
x-copy: 7740627e08f10852 of 57ca0f267f0e0999  # keeps the digest that stored grades cite
title: Parcel peak
minutes: 60
brief: |
  It is December at a parcel carrier. For each scan, the depot looks up the address, stores the parcel's position and
  texts the recipient. The belts stop if scans are slow. Customers track their parcels in the same database, which
  already has the largest machine.

  Keep scans fast, and show customers real, recent positions. Texts may be late, but each must be sent once.
start:
  run_for: 10s
  system:
    scanners:
      kind: client
      arrivals: constant rate=15/s
      keys: uniform items=5000
      operation: scan
      calls: { depot: { timeout: 1s } }
    customers:
      kind: client
      arrivals: poisson rate=10/s
      keys: uniform items=5000
      mix: { get: 100% }
      calls: { tracking: { timeout: 1s } }
    depot:
      kind: service
      workers: 16
      calls: { addresses: { timeout: 2s }, parcels: { timeout: 2s }, texts: { timeout: 2s } }
      handles:
        scan:
          steps:
            - { call: addresses, operation: get }
            - { call: parcels, operation: put }
            - { call: texts, operation: send }
    tracking: { kind: service, workers: 64, calls: { parcels: { timeout: 2s } } }
    addresses: { kind: service, count: 3, workers: 4, service_time: uniform 10ms..20ms }
    parcels: { kind: database, count: 1, workers: 1, service_time: 20ms }
    texts: { kind: service, workers: 4, service_time: 30ms, effects: true }
fixed: [addresses, texts]
budget: 13
best_price: 10
parts:
  - { id: timeout, price: 1 }
  - { id: circuit-breaker, price: 1 }
  - { id: fallback, price: 1 }
  - { id: rate-limit, price: 1 }
  - { id: hedging, price: 2 }
  - { id: ambassador, price: 2 }
  - { id: cache, price: 2 }
  - { id: topic, price: 3 }
  - { id: shards, price: 4 }
  - { id: read-model, price: 5 }
  - { id: more-workers, price: 1, at: [depot, tracking] }
  - id: local-cache
    name: Local cache
    help: Reuse each answer for a minute
    price: 1
    at: [tracking -> parcels]
    set: { system.tracking.calls.parcels.cache: { ttl: 60s } }
settings:
  - { path: system.addresses-proxy.calls.addresses.timeout, label: Timeout of the ambassador, range: 20ms..2s }
  - { path: system.texts-consumer.workers, label: Workers of the consumer of texts, range: 1..200 }
goals:
  - { label: Complete scans, metric: full_answer_rate, of: scanners, at_least: 99.5% }
  - { label: Customers who see a real position, metric: full_answer_rate, of: customers, at_least: 99% }
  - { label: Slowest 1% of the scans, metric: latency, stat: p99, of: scanners, at_most: 700ms }
  - { label: Lost scans and texts, metric: data_lost, is: 0 }
  - { label: Texts sent twice, metric: double_effects, of: texts, is: 0 }
stages:
  - { id: ordinary, title: A day in November, points: 10, seeds: 1..3 }
  - id: tracking
    title: Everyone tracks a parcel
    points: 20
    seeds: 1..3
    set: { system.customers.arrivals: poisson rate=115/s }
  - id: famous
    title: One parcel is in the news
    points: 20
    seeds: 1..3
    set:
      system.customers.arrivals: poisson rate=115/s
      system.customers.keys: hot-spot items=5000 hot=0.02% load=90%
      system.scanners.keys: hot-spot items=5000 hot=0.02% load=10%
    goals:
      - { label: Longest time that a position is outdated, metric: staleness, stat: max, of: customers, at_most: 1s }
  - id: texts
    title: The text provider is down
    points: 20
    seeds: 1..3
    set: { run_for: 16s }
    faults:
      - { during: 2s..7s, outage: texts }
    goals:
      - { label: Texts sent, metric: effects, of: texts, at_least: 230 }
  - id: server
    title: An address server hangs
    points: 20
    seeds: 1..3
    faults:
      - { during: 2s..9s, pause: any addresses }
  - id: update
    title: All address servers slow down
    points: 10
    seeds: 1..3
    faults:
      - { during: 2s..9s, slow: addresses, factor: 12 }
    goals:
      - { label: Requests to the address servers, metric: requests, of: addresses, at_most: 170 }
hints:
  - A scan waits for three services. Which answers does it need at once, and who else uses those services?
  - >-
    Many reads of different parcels and many reads of one parcel are different problems. A second attempt helps when
    one server hangs, but only adds load when all of them are slow.
  - >-
    Put a topic on the line from depot to texts. Put a read model on parcels, and choose 4 instances. Put hedging on the
    line from depot to addresses. Open the hedging, and set "Hedge delay" to 300 ms.
explanation: |
  Shards spread different parcels over several machines, but one famous parcel still loads one shard. A shared cache
  does the opposite: it helps only with repeated reads. A read model handles both, because each instance holds every
  parcel. It lags slightly, and adds no capacity for writes. A local cache never sees the scans, so it shows old positions.

  A scan does not need the text provider's answer. A topic keeps the texts through an outage, and they arrive late.

  A scan does need the address. An ambassador or a hedged request asks another server. It must wait longer than a slow
  but working server takes, or it adds load when the servers can least afford it.
