orrery: 2
title: "Mutual TLS: a connection pool hides the cost of the handshake"
patterns: [ambassador]
terms: [mutual TLS, handshake, connection pool, idle timeout, sidecar]
story: >
  With mutual TLS, as in Istio, a sidecar proxy encrypts an application's calls, and both ends present a certificate.
  An application (app) in Virginia calls a backend in Oregon through its proxy (ambassador), twice per second.
  Each new connection needs a handshake: one round trip for TCP and one for TLS 1.3. Without reuse, every request
  therefore takes three round trips instead of one. A connection pool keeps connections open, so only the first
  request pays. The pool closes a connection after the idle timeout, and a timeout shorter than the pause between
  requests brings the handshakes back.
result: >
  Median latency was {no-reuse: p50 latency of app} without reuse, {pooled: p50 latency of app} with a pool, and
  {short-idle: p50 latency of app} with a short idle timeout. The proxy opened
  {no-reuse: connections_opened of ambassador}, {pooled: connections_opened of ambassador} and
  {short-idle: connections_opened of ambassador} connections respectively.
run_for: 30s
network: { preset: wan, regions: [us-east, us-west] }

system:
  app:
    kind: client
    on: [us-east]
    arrivals: constant rate=2/s
    calls:
      ambassador: { timeout: 2s }
  ambassador:
    kind: ambassador
    beside: app
    tls: { mode: mutual, version: 1.3, handshake_time: 2ms }
    connection_pool: { idle_timeout: 1h }
    calls:
      backend: { timeout: 1s }
  backend:
    kind: service
    on: [us-west]
    workers: 8
    service_time: exponential mean=2ms

variants:
  - { id: no-reuse, title: A connection per request, set: { system.ambassador.connection_pool.max_requests_per_connection: 1 } }
  - { id: pooled, title: Connection pool, set: {} }
  - { id: short-idle, title: Idle timeout of 100 ms, set: { system.ambassador.connection_pool.idle_timeout: 100ms } }

knobs:
  - { path: system.ambassador.tls.version, label: TLS version, values: [1.2, 1.3] }
  - { path: system.ambassador.tls.handshake_time, label: Handshake computation, values: [2ms, 20ms] }

expect:
  - { invariants: all }
  - { metric: success_rate, of: app, is: 100% }
  - { metric: connections_opened, of: ambassador, is: 1, variant: pooled }
  - { metric: connections_opened, of: ambassador, at_least: 58, variant: no-reuse }
  - { metric: connections_opened, of: ambassador, at_least: 58, variant: short-idle }
  - { metric: latency, stat: p50, of: app, at_least: 2.7 times pooled, variant: no-reuse }
  - { metric: latency, stat: p50, of: app, at_least: 2.7 times pooled, variant: short-idle }

show: { layout: map }
