orrery: 1
title: Package holiday sagas during a hard restart of the booking service
run_for: 40s
system:
  travellers: { kind: client, arrivals: poisson rate=40/s, keys: uniform items=100000, mix: { book: 100% }, calls: { api: { timeout: 4s } } }
  api: { kind: ambassador, like: envoy, calls: { booking: {} } }
  booking:
    kind: service
    count: 3
    workers: 32
    calls: { flights: { timeout: 1s }, hotels: { timeout: 1s }, cars: { timeout: 1s }, email: { timeout: 300ms } }
    handles:
      book:
        steps:
          - { call: flights, operation: put, undo: delete }
          - { call: hotels, operation: put, undo: delete }
          - { call: cars, operation: put, undo: delete, chance: 40% }
          - { call: email, on_failure: ignore }
  flights: { kind: service, data: key-value, workers: 32, service_time: lognormal median=90ms sigma=0.4, deduplicate: true }
  hotels: { kind: service, data: key-value, workers: 32, service_time: lognormal median=200ms sigma=0.4, deduplicate: true }
  cars: { kind: service, data: key-value, workers: 16, service_time: lognormal median=60ms sigma=0.4, deduplicate: true }
  email: { kind: service, count: 2, service_time: 10ms }
faults:
  - { at: 12s, rolling-restart: booking, how: kill, down: 3s, gap: 2s }
expect:
  - { invariants: all-or-undone }
