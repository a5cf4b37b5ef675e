orrery-challenge: 1
title: Moving day
minutes: 30
brief: |
  Your insurance company keeps its policies on a mainframe whose contract is ending. The rewrite is ready, but it holds
  no data and has never served a customer.

  Move everybody to the rewrite in steps, within 25 seconds, while the portal stays open. If the rewrite is faulty,
  few customers may notice. The board may also order everybody back. Whatever happens, customers must find every change that they have saved.
start:
  run_for: 30s
  system:
    customers:
      kind: client
      arrivals: poisson rate=30/s
      keys: uniform items=400
      mix: { get: 70%, put: 30% }
      calls: { portal: { timeout: 2s } }
    portal: { kind: service, workers: 64, service_time: 1ms, calls: { mainframe: { timeout: 2s } } }
    mainframe: { kind: service, data: key-value, workers: 4, service_time: uniform 10ms..30ms }
    rewrite: { kind: service, data: key-value, workers: 32, service_time: uniform 5ms..15ms }
fixed: [mainframe, rewrite]
budget: 9
best_price: 8
parts:
  - { id: more-workers, price: 1, at: [rewrite] }
  - { id: retry, price: 1 }
  - id: facade
    name: Facade
    help: A proxy that can move customers to the rewrite
    price: 3
    at: [portal -> mainframe]
    set:
      system.facade: { kind: facade, calls: { mainframe: { timeout: 500ms }, rewrite: { timeout: 500ms } } }
      system.rollout: { kind: migration, facades: facade, plan: primary, interval: 3s, guards: { errors: 100%, requests: 2, good: 2, comparisons: 30, differences: { tolerated: 10% } } }
      system.portal.calls: { facade: { timeout: 2s } }
  - id: dual-writes
    name: Dual writes
    help: A facade sends each new write to both systems
    price: 1
    at: [facade]
    set: { system.facade.dual_writes: waited-for }
  - id: change-capture
    name: Change capture
    help: Copy old data and new changes to the rewrite
    price: 2
    at: [facade]
    set:
      system.sync: { kind: change-capture, reverse: false, calls: { mainframe: { timeout: 500ms }, rewrite: { timeout: 500ms } } }
      system.facade.captures: sync
  - id: reverse-replication
    name: Reverse replication
    help: A change capture also copies to the mainframe
    price: 2
    at: [sync]
    set: { system.sync.reverse: true }
  - { id: canary, price: 1 }
  - { id: circuit-breaker, price: 1 }
settings:
  - path: system.rollout.plan
    label: Steps of the rollout
    values: [primary, 'shadow, primary', '5%, 25%, primary', 'shadow, 5%, 25%, primary']
goals:
  - { label: Successful requests, metric: success_rate, of: customers, at_least: 99% }
  - { label: Reads that miss a saved change, metric: stale_reads, of: customers, at_most: 0% }
  - { label: Requests that reach the rewrite, metric: requests, of: rewrite, at_least: 20 }
stages:
  - id: move
    title: The mainframe is switched off
    points: 30
    seeds: 1..3
    set: { run_for: 28s }
    faults:
      # Customers save changes before the move can begin.
      - { if_group: rollout, at: 2s, start: rollout }
      - { at: 25s, kill: mainframe }
    goals:
      - { label: Changes missing from the rewrite, metric: data_lost, of: rewrite, at_most: 0 }
      - { label: Slowest 1% of the requests, metric: latency, stat: p99, of: customers, at_most: 200ms }
      - { if_group: rollout, label: Steps that move only some customers, event: route_split, of: rollout, at_least: 1 }
  - id: wrong
    title: The rewrite miscalculates premiums
    points: 20
    seeds: 1..3
    set: { system.facade.translation.wrong: 30%, run_for: 25s }
    goals:
      - { if_group: facade, label: Wrong answers to customers, metric: wrong_answers, of: facade, at_most: 0 }
  - id: slow
    title: The rewrite is correct but slow
    points: 20
    seeds: 1..3
    set: { run_for: 27s }
    faults:
      - { during: 0s..27s, slow: rewrite, factor: 25 }
    goals:
      - { label: Slowest 10% of the requests, metric: latency, stat: p90, of: customers, at_most: 200ms }
      - { if_group: facade, label: Requests still served by the rewrite, metric: new_share, of: facade, during: 25s..27s, at_most: 0% }
  - id: back
    title: After mainframe maintenance, everybody must go back
    points: 30
    seeds: 1..3
    set: { run_for: 35s }
    faults:
      - { during: 25s..28s, outage: mainframe }
      - { if_group: rollout, at: 30s, set-route: rollout, route: rewrite, state: legacy }
    goals:
      - { label: Changes missing from the mainframe, metric: data_lost, of: mainframe, at_most: 0 }
      - { if_group: facade, label: Requests still served by the rewrite, metric: new_share, of: facade, during: 33s..35s, at_most: 0% }
      - { label: Slowest 10% during the maintenance, metric: latency, stat: p90, of: customers, during: 25s..28s, at_most: 200ms }
      - { if_group: rollout, label: Steps that move only some customers, event: route_split, of: rollout, at_least: 1 }
hints:
  - Something between the portal and the two systems must decide who goes where. Then ask where a customer's saved changes are after each move.
  - Old data must arrive before the customers do, and new data must be able to follow them back. A wrong answer is not an error, so only a comparison with the mainframe reveals it.
  - Add the facade, change capture and reverse replication. Put a canary on rollout, lower its latency limit to 100 ms, and choose the steps "shadow, 5%, 25%, primary".
explanation: |
  This is the strangler fig pattern. A facade hides which system answers, so customers can move in small steps.

  Shadow traffic compares the rewrite's answers with the mainframe's before a customer sees them. The canary then exposes
  a few customers, and its guard sends them back if the rewrite is slow or fails.

  Change capture copies the old data and every later change. Reverse replication keeps the way back open. Dual writes do
  neither job: they skip the old data, and can lose a change while one side is down.

  The cost is that you run both systems and their replication until you dare to retire the old one.
