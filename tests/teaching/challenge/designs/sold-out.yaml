orrery: 1
title: Sold out
run_for: 20s
system:
  fans:
    kind: client
    operation: put
    keys: increasing
    arrivals: constant rate=20/s
    calls:
      checkout: { timeout: 2s }
  checkout:
    kind: service
    workers: 8
    calls:
      orders: { timeout: 1s }
      sales: { timeout: 1s }
  orders:
    kind: database
  mail:
    kind: service
    workers: 8
    service_time: uniform 60ms..100ms
    effects: true
  loyalty:
    kind: service
    workers: 8
    service_time: uniform 20ms..40ms
    effects: true
    idempotent: true
  sales: { kind: topic }
  mailer:
    kind: subscriber
    subscribes_to: sales
    workers: 8
    retry_backoff: 500ms..2s
    calls: { mail: { timeout: 1s } }
  crediter:
    kind: subscriber
    subscribes_to: sales
    workers: 8
    retry_backoff: 500ms..2s
    calls: { loyalty: { timeout: 1s } }
