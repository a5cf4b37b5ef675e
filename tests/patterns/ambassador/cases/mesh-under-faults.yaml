orrery: 1
title: Mutual TLS in front of a Raft store recovers from faults and from an expired server certificate
run_for: 14s
system:
  app: { kind: client, count: 2, arrivals: poisson rate=40/s, mix: { get: 50%, put: 50% }, calls: { egress: { timeout: 2s } } }
  egress:
    kind: ambassador
    count: 2
    upstream_log: true
    tls: { version: 1.2 }
    connection_pool: { idle_timeout: 200ms, connect_timeout: 80ms, max_requests_per_connection: 5 }
    limits: { connections: 4 }
    calls:
      ingress:
        deadline: 1s
        timeout: 150ms
        hedge: { delay: 20ms }
        retry: { max_attempts: 3, backoff: 5ms..20ms }
        bulkhead: { max_concurrent: 6 }
  ingress:
    kind: ambassador
    count: 2
    certificate: { ttl: 10s }
    peer_authentication: strict
    authorization: { principals: egress }
    tls: { mode: simple }
    calls: { store: { timeout: 100ms, retry: { max_attempts: 2 } } }
  store: { kind: raft, count: 3, deduplicate: true }
faults:
  - { at: 0.5s, kill: ingress-1, for: 200ms }
  - { at: 1s, crash: ingress-2, for: 200ms }
  - { at: 2s, crash: leader of store, for: 1s }
  - { at: 2.1s, configure: egress, set: { calls.ingress.timeout: 200ms } }
  - { at: 3s, pause: egress-1, for: 300ms }
  - { at: 4s, partition: egress <-> ingress, for: 500ms }
  - { at: 5s, stop: egress-2, for: 200ms }
  - { at: 13s, rotate-certificate: ingress }
expect:
  - { invariants: all }
  - { metric: success_rate, of: app, during: 7s..10s, is: 100% }
  - { metric: requests_denied, of: ingress, is: 0 }
  - { metric: success_rate, of: app, during: 12.3s..12.9s, is: 0% }
  - { metric: endpoint_error_rate, of: ingress, during: 12.3s..12.9s, is: 100% }
  - { metric: success_rate, of: app, during: 13.2s..14s, is: 100% }
accept: [failed requests at app]
