orrery: 1
title: Lunch rush
run_for: 20s
system:
  diners:
    kind: client
    arrivals: poisson rate=40/s
    calls:
      app: { timeout: 2s }
  app:
    kind: service
    workers: 20
    calls:
      ratings: { timeout: 1s, fallback: { answer: static },
                 breaker: { window: { calls: 20 }, wait_open: 3s, half_open_calls: 3 } }
      menus: { timeout: 1s }
  menus:
    kind: service
    workers: 4
    service_time: 10ms
  ratings:
    kind: service
    workers: 11
    service_time: uniform 100ms..250ms
