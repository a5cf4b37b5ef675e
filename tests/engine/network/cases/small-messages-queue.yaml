orrery: 1
title: "Small messages must queue on a full link"
story: >
  500 requests of 1000 B a second are 4 Mbit/s. The path carries 1 Mbit/s, so at most 125 requests a second can arrive,
  and the rest must wait. Each variant puts the limit in another place.
run_for: 5s
network:
  zones: { office: {}, cloud: {} }
  links: [{ between: office <-> cloud, latency: 1ms, bandwidth: 10Gbit/s }]
system:
  user: { kind: client, on: [office], arrivals: constant rate=500/s, request_size: 1000B, calls: { api: { timeout: 1min } } }
  api: { kind: service, on: [cloud], workers: 100, service_time: 100us }
variants:
  - { id: link, set: { network.links: [{ between: office <-> cloud, latency: 1ms, bandwidth: 1Mbit/s }] } }
  - { id: uplink, set: { network.zones.office.bandwidth: 1Mbit/s } }
  - { id: fault, set: { faults.thin: { at: 0s, bandwidth: user -> api, limit: 1Mbit/s } } }
expect:
  - { metric: arrival_rate, of: api, at_most: 130/s }
  - { metric: arrival_rate, of: api, at_least: 120/s }
