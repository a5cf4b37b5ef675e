orrery: 1
title: Package bookings while the hotel supplier is slow
run_for: 30s
system:
  traveller: { kind: client, arrivals: poisson rate=50/s, keys: uniform items=100000, mix: { search: 75%, book: 25% }, calls: { booking: { timeout: 3s } } }
  booking:
    kind: service
    count: 3
    workers: 12
    calls:
      fares: { timeout: 500ms }
      flights: { timeout: 500ms }
      hotels: { timeout: 700ms, breaker: { window: { calls: 10 }, failure_rate: 50%, wait_open: 3s } }
      confirmations: { timeout: 300ms }
    handles:
      search: { steps: [{ call: fares, times: 1..2 }] }
      book:
        steps:
          - { call: flights, operation: put, undo: delete }
          - { call: hotels, operation: put, undo: delete }
          - { call: confirmations, operation: booked, on_failure: ignore }
  fares: { kind: service, count: 2, workers: 6, service_time: lognormal median=40ms sigma=0.5 }
  flights: { kind: service, data: key-value, workers: 8, service_time: 45ms, deduplicate: true }
  hotels: { kind: service, data: key-value, workers: 8, service_time: lognormal median=80ms sigma=0.5, deduplicate: true }
  confirmations: { kind: topic }
  mailer: { kind: subscriber, count: 2, subscribes_to: confirmations, service_time: 50ms }
faults:
  - { at: 9s, slow: hotels, factor: 12, for: 9s }
