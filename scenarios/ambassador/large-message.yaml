orrery: 2
title: "Head-of-line blocking: small requests wait behind a large upload"
patterns: [ambassador]
terms: [head-of-line blocking, link saturation]
story: >
  A TCP connection delivers its data in order, so a large message delays all messages behind it. This is head-of-line
  blocking, as with pipelined HTTP/1.1 or Redis requests. In an office, an application (app) sends small requests and a
  backup job (backup) uploads 2 MB every three seconds. Both use a proxy (ambassador) with one connection to a service
  in the cloud (backend). Each upload fills the link of 20 Mbit/s for 0.8 s, and the small requests wait. If the backup
  has its own connection, the link saturation is the same, but the two connections take turns and the small requests
  stay fast.
result: >
  On a shared connection, the small requests' p99 latency was {shared: p99 latency of app}, against
  {separate: p99 latency of app} on a separate one. The link was {shared: link_utilization of office -> cloud} and
  {separate: link_utilization of office -> cloud} utilised.
run_for: 12s
network:
  zones: { office: {}, cloud: {} }
  links:
    - { between: office <-> cloud, latency: 5ms, bandwidth: 20Mbit/s }

system:
  app:
    kind: client
    on: office
    arrivals: poisson rate=50/s
    calls:
      ambassador: { timeout: 5s }
  backup:
    kind: client
    on: office
    arrivals: constant rate=20/min
    request_size: 2MB
    calls:
      ambassador: { timeout: 5s }
  ambassador:
    kind: ambassador
    on: office
    calls:
      backend: { timeout: 4s }
  backend:
    kind: service
    on: cloud
    workers: 8
    service_time: 2ms

variants:
  - { id: shared, title: Shared connection, set: {} }
  - { id: separate, title: Separate connections, set: { system.backup.calls: { backend: { timeout: 5s } } } }

knobs:
  - { path: system.backup.request_size, label: Size of an upload, values: [20kB, 200kB, 2MB, 5MB] }

expect:
  - { invariants: all }
  - { metric: success_rate, is: 100% }
  - { metric: link_utilization, of: office -> cloud, at_least: 19%, at_most: 28% }
  - { metric: latency, stat: p99, of: app, variant: shared, at_least: 600ms }
  - { metric: latency, stat: p99, of: app, variant: separate, at_most: 20ms }
  - { metric: link_queueing_delay, stat: p99, of: office -> cloud, variant: shared, at_least: 600ms }
