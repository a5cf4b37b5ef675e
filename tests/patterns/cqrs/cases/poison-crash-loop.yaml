orrery: 1
title: A read model that exits on a poison event meets it again after each restart
run_for: 6s
system:
  user: { kind: client, arrivals: constant rate=40/s, keys: uniform items=5, mix: { put: 100% }, calls: { orders: { timeout: 300ms } } }
  orders: { kind: service, data: key-value, service_time: 1ms }
  page: { kind: read-model, subscribes_to: orders, projection: { poison_key: 3, on_failure: crash, restart_after: 1s } }
expect:
  - { event: change_failed, of: page, at_least: 5 }
  - { metric: changes_applied, of: page, at_most: 40 }
  - { invariants: no-lost-writes, is: violated }
