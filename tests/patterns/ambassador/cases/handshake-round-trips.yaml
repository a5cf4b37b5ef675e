orrery: 1
title: A connection costs one round trip for TCP, and one or two for TLS
run_for: 3s
system:
  app: { kind: client, arrivals: constant rate=1/s, calls: { proxy: { timeout: 900ms } } }
  proxy:
    kind: ambassador
    connection_pool: { idle_timeout: 100ms }
    tls: { handshake_time: 10ms }
    calls: { backend: { timeout: 800ms } }
  backend: { kind: service, service_time: 1ms }
faults:
  - { at: 0s, delay: proxy <-> backend, by: 50ms }
variants:
  - { id: tcp, set: { system.proxy.tls: none } }
  - { id: new, set: {} }
  - { id: old, set: { system.proxy.tls.version: 1.2 } }
  - { id: impatient, set: { system.proxy.connection_pool.connect_timeout: 150ms } }
expect:
  - { invariants: all }
  - { metric: connect_time, stat: max, of: proxy, at_least: 100ms, at_most: 102ms, variant: tcp }
  - { metric: connect_time, stat: max, of: proxy, at_least: 210ms, at_most: 213ms, variant: new }
  - { metric: connect_time, stat: max, of: proxy, at_least: 310ms, at_most: 314ms, variant: old }
  - { metric: connections_opened, of: proxy, at_least: 2, variant: new }
  - { metric: connect_failures, of: proxy, at_least: 2, variant: impatient }
  - { metric: requests, of: backend, is: 0, variant: impatient }
accept: [failed requests at app]
