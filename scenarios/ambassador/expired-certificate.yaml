orrery: 2
title: "Certificate expiry: the outage starts with the next handshake"
patterns: [ambassador]
terms: [certificate expiry, mutual TLS, handshake, connection pool, sidecar]
story: >
  Certificate expiry is a common cause of outages in systems that use mutual TLS, such as Istio. An application (app)
  calls a backend through its sidecar proxy (ambassador), whose certificate is valid for 10 s. The backend checks the
  certificate only during the handshake, so open connections in the connection pool keep working after it expires. At
  12 s the backend is restarted, which closes them. Every new connection is now rejected, until an operator rotates
  the certificate at 16 s. In the second variant the rotation comes at 9 s, before the expiry.
result: >
  Between the expiry and the restart, {expired: success_rate of app during 10s..12s} of the requests succeeded. In the
  period from 13 s to 16 s, {expired: success_rate of app during 13s..16s} of them succeeded with the expired
  certificate, and {rotated: success_rate of app during 13s..16s} of them with a rotated one.
run_for: 18s
network: { preset: lan }

system:
  app:
    kind: client
    arrivals: constant rate=20/s
    calls:
      ambassador: { timeout: 2s }
  ambassador:
    kind: ambassador
    beside: app
    tls: { mode: mutual }
    certificate: { ttl: 10s }
    calls:
      backend: { timeout: 500ms }
  backend:
    kind: service
    workers: 8
    service_time: uniform 2ms..8ms

faults:
  - { id: restart, at: 12s, stop: backend, for: 500ms }
  - { id: rotation, at: 16s, rotate-certificate: ambassador }

variants:
  - { id: expired, title: Rotated too late, set: {} }
  - { id: rotated, title: Rotated in time, set: { faults.rotation.at: 9s } }

knobs:
  - { path: system.ambassador.certificate.ttl, label: Certificate lifetime, values: [3s, 10s, 1h] }

expect:
  - { invariants: all }
  - { metric: success_rate, of: app, during: 0s..12s, is: 100% }
  - { event: certificate_expired, of: ambassador, during: 0s..12s, is: 1, variant: expired }
  - { metric: success_rate, of: app, during: 13s..16s, is: 0%, variant: expired }
  - { metric: connect_failures, of: ambassador, during: 13s..16s, at_least: 58, variant: expired }
  - { metric: success_rate, of: app, during: 13s..16s, is: 100%, variant: rotated }
  - { metric: success_rate, of: app, during: 16.1s..18s, is: 100% }
accept: [failed requests at app]

show: { slow_motion: [fault, certificate_expired] }
