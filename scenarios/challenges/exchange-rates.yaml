orrery-challenge: 2
x-copy: fb82d6c37ba5629c of 6af286cc746bbdd7  # keeps the digest that stored grades cite
title: Exchange rates
minutes: 12
brief: |
  Every second, your updater buys the latest exchange rate from a market feed, and stores it for travellers. Last week
  its machine died, and you sold currency at an old rate all night.

  Updates must resume within about ten seconds, without an operator. The feed charges for each call, so no update may
  run twice. An old rate must never overwrite a newer one.
start:
  run_for: 25s
  system:
    travellers: { kind: client, operation: get, keys: uniform items=2, arrivals: poisson rate=5/s, calls: { rates: { timeout: 1s } } }
    updater:
      kind: scheduled-job
      every: 1s
      service_time: 400ms
      calls:
        feed: { timeout: 300ms, operation: quote }
        rates: { timeout: 300ms }
    feed: { kind: service, workers: 4, service_time: uniform 10ms..30ms }
    rates: { kind: service, data: key-value, workers: 4 }
fixed: [feed, rates]
budget: 7
best_price: 5
parts:
  - id: second-instance
    name: Second instance
    help: Run the same job on another machine
    price: 2
    at: [updater]
    set: { system.updater.count: 2 }
  - { id: retry, price: 1, at: [updater -> feed, updater -> rates] }
  - { id: timeout, price: 1, at: [updater -> rates] }
  - id: lock-server
    name: Lock server
    help: Two instances share a lock on one server
    price: 3
    at: [updater]
    set:
      system.etcd: { kind: etcd, count: 1 }
      system.updater.count: 2
      system.updater.election: { coordinator: etcd, lease_duration: 2s, fencing: false }
  - id: fencing
    name: Fencing tokens
    help: The store refuses a former holder of the lock
    price: 1
    at: [etcd]
    set: { system.updater.election.fencing: true }
  - { id: leader-election, price: 5 }
settings:
  - { path: system.updater.election.lease_duration, label: Lease duration, range: 2s..30s }
goals:
  - { label: Updates that ran twice, metric: duplicate_job_runs, of: updater, at_most: 0 }
  - { if_group: etcd, label: Old rates that overwrote newer ones, metric: stale_writes, of: updater, at_most: 0 }
stages:
  - id: calm
    title: An ordinary night
    points: 10
    seeds: 1..3
    goals:
      - { label: Completed updates, metric: job_runs, of: updater, during: 5s..25s, at_least: 20 }
  - id: crash
    title: The working machine dies
    points: 35
    seeds: 1..3
    faults:
      - { unless_group: etcd, at: 5700ms, crash: updater }
      - { if_group: etcd, at: 5700ms, crash: leader of updater }
    goals:
      - { label: Updates from ten seconds after the crash, metric: job_runs, of: updater, during: 16s..25s, at_least: 9 }
  - id: pause
    title: It freezes in the middle of an update
    points: 35
    seeds: 1..3
    faults:
      - { unless_group: etcd, at: 5200ms, pause: updater, for: 15s }
      - { if_group: etcd, at: 5200ms, pause: leader of updater, for: 15s }
    goals:
      - { label: Updates from ten seconds after the freeze, metric: job_runs, of: updater, during: 16s..25s, at_least: 9 }
  - id: support
    title: Supporting servers drop out briefly, then one dies
    points: 20
    seeds: 1..3
    # The run outlasts the longest lease.
    set: { run_for: 50s }
    faults:
      - { if_group: etcd, during: 6s..8s, partition: updater <-> etcd }
      - { if_group: etcd, at: 14s, crash: etcd-1 }
    goals:
      - { label: Completed updates, metric: job_runs, of: updater, during: 5s..50s, at_least: 45 }
hints:
  - Try a second instance, and count the calls to the feed. What would the two instances have to agree on?
  - One instance should hold a lease while the other waits. A frozen holder does not know that its lease has expired, so the store must refuse its write. A short lease also expires when only the network stumbles.
  - >-
    Put leader election with fencing on updater. Open the leader election, and set "Lease duration" to 8 s.
explanation: |
  This is leader election. The instances compete for a lease in etcd, and only its holder works. When the holder stops
  renewing the lease, the other instance takes over.

  A lock alone is not enough. A frozen leader wakes up and finishes its update with an old rate. With fencing, each write
  carries a number that grows with every new leader, and the store refuses an outdated number.

  The lease duration is a trade-off. A long lease delays the takeover, and a short one deposes a healthy leader at every
  network hiccup. A single lock server only moves the point of failure, so you now operate three etcd servers.
