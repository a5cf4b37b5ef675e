orrery: 2
title: "Circuit breaker: a shop calls a reviews service that fails for a while"
patterns: [circuit-breaker]
story: >
  A shop calls a reviews service five times a second, through a circuit breaker. The service fails for a random time.
run_for: 12s
network: { preset: lan }

system:
  shop:
    kind: client
    arrivals: constant rate=5/s
    calls:
      reviews:
        timeout: 150ms
        breaker: { window: { calls: 10 }, failure_rate: 50%, wait_open: 2s, half_open_calls: 3 }
  reviews: { kind: service, service_time: 5ms }

expect:
  - { invariants: all }

show: { picture: circuit-breaker }
