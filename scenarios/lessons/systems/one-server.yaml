orrery: 2
title: "One server: more requests than it can serve"
patterns: [sharding]
story: >
  A client sends 25 requests a second. The server handles 10 a second, and rejects a request when its queue is full.
run_for: 6s
network: { preset: lan }

system:
  client:
    kind: client
    arrivals: constant rate=25/s
    mix: { get: 100% }
    calls:
      server: { timeout: 2s }
  server: { kind: service, data: key-value, service_time: 100ms, queue: { limit: 8 } }

expect:
  - { invariants: all }

accept: [failed requests at client]
show: { layout: layers }
