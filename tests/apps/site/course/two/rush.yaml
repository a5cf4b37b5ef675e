# Private seeds: 918273645
orrery-challenge: 1
title: A <b>rush</b>
minutes: 3
brief: |
  The till is
  too slow. Customers say: "We leave!"

  Serve them all.
start:
  run_for: 5s
  system:
    customers: { kind: client, arrivals: constant rate=15/s, calls: { till: { timeout: 500ms } } }
    till: { kind: service, workers: 1, service_time: 100ms }  # a second cashier is enough
budget: 1
best_price: 1
parts: [{ id: cashier, name: Cashier, help: One more worker, price: 1, at: [till], set: { system.till.workers: 2 } }]
goals: [{ label: Customers served, metric: success_rate, of: customers, at_least: 99% }]
stages: [{ id: noon, title: At noon, points: 10, seeds: 1..2 }]
hints: [Watch the queue.]
explanation: The load was above the capacity.
