orrery-challenge: 2
x-copy: ae44a47510bc92c4 of 053183bb6220fd38  # keeps the digest that stored grades cite
title: Friday night
minutes: 40
brief: |
  You run a ride service. Each booking gets an arrival time from eta, and trips then stores it. The map provider is
  unreliable, and wants less traffic while it is in trouble.

  Riders can briefly do without an arrival time, but 99% of the bookings must succeed, and none may be lost. In a rush,
  book as many rides as you can, and recover quickly.
start:
  run_for: 20s
  system:
    riders:
      kind: client
      arrivals: poisson rate=25/s
      keys: increasing
      operation: book
      calls: { gateway: { timeout: 3s, retry: { max_attempts: 2, backoff: 50ms..50ms } } }
    gateway:
      kind: service
      count: 2
      workers: 32
      calls: { eta: { timeout: 10s }, trips: { timeout: 10s } }
      handles:
        book: { steps: [{ call: eta, operation: get }, { call: trips, operation: put }] }
    eta: { kind: service, workers: 32, calls: { maps: { timeout: 10s } } }
    maps: { kind: service, workers: 100, service_time: uniform 40ms..60ms }
    trips: { kind: service, count: 2, workers: 8, calls: { database: { timeout: 10s } } }
    database: { kind: database, count: 1, workers: 2, service_time: 30ms }
fixed: [maps]
budget: 12
best_price: 8
parts:
  - { id: timeout, price: 1 }
  - { id: retry, price: 1, at: [gateway -> eta, gateway -> trips, trips -> database] }
  - { id: circuit-breaker, price: 1 }
  - { id: bulkhead, price: 1 }
  - { id: fallback, price: 1 }
  - { id: queue-limit, price: 1 }
  - { id: load-shedding, price: 2 }
  - { id: more-instances, price: 2, at: [gateway, eta, trips] }
  - { id: cache, price: 2, at: [maps] }
  - { id: standby, price: 4 }
goals:
  - { label: Lost bookings, metric: data_lost, is: 0 }
stages:
  - id: ordinary
    title: An ordinary evening
    points: 10
    seeds: 1..3
    set: { run_for: 10s }
    goals:
      - { label: Bookings with an arrival time, metric: full_answer_rate, of: riders, at_least: 99% }
      - { label: Slowest 1% of the bookings, metric: latency, stat: p99, of: riders, at_most: 500ms }
  - id: maps
    title: Maps becomes slow
    points: 30
    seeds: 1..3
    faults:
      - { during: 2s..12s, slow: maps, factor: 40 }
    goals:
      - { label: Successful bookings, metric: success_rate, of: riders, at_least: 99% }
      - { label: Slowest 10% of the bookings, metric: latency, stat: p90, of: riders, at_most: 1s }
      - { label: Requests to maps while it is slow, metric: requests, of: maps, during: 4s..12s, at_most: 100 }
      - { label: Bookings with an arrival time after 16 s, metric: full_answer_rate, of: riders, during: 16s..20s, at_least: 95% }
  - id: crash
    title: The database crashes
    points: 30
    # The length of the failover varies, and a timeout must not fit only the short ones.
    seeds: 1..12
    set: { run_for: 16s }
    faults:
      - { during: 3700ms..4s, partition: database-1 <-> standby of database, optional: true }
      - { at: 4s, crash: database }
    goals:
      - { label: Successful bookings, metric: success_rate, of: riders, at_least: 99% }
      - { label: Successful bookings around the crash, metric: success_rate, of: riders, during: 3s..8s, at_least: 99% }
  - id: concert
    title: The concert ends
    points: 30
    seeds: 1..3
    faults:
      - { during: 2s..10s, overload: riders, factor: 6 }
    goals:
      - { label: Bookings late in the rush, metric: goodput, of: riders, during: 7s..10s, at_least: 45/s }
      - { label: Successful bookings after 16 s, metric: success_rate, of: riders, during: 16s..20s, at_least: 99% }
hints:
  - Watch one failed stage at a time. Find the service whose workers are all busy, and ask what they are waiting for.
  - >-
    A call to a dead server waits for its whole timeout, even if another server has taken over. In the rush, the
    database works on bookings whose riders have already given up.
  - >-
    Put a circuit breaker and a fallback on the line from eta to maps. Put a standby on database, and choose synchronous
    commit. Put a timeout and a retry on the line from trips to database. Then put load shedding on gateway.
explanation: |
  An arrival time is optional, so a fallback can replace it. A circuit breaker or a bulkhead also keeps most calls away
  from maps while it is slow. Some riders get no arrival time.

  A booking has no substitute. Synchronous standbys hold each confirmed booking, and elect a new primary. A timeout and
  retries carry the requests across that gap. Each write now waits for a second server.

  The database stores about 66 rides a second, however many servers stand in front of it. A long queue wastes that
  capacity on riders who have left, and retries make the queue longer. A short queue, or serving the newest request
  first, turns some riders away so that the others get a ride.
