orrery: 2
title: "Traffic mirroring: a slow shadow service throttles only users who wait for it"
patterns: [strangler-fig]
terms: [traffic mirroring]
story: >
  Traffic mirroring tests a new service, the shadow service, by sending it copies of real requests. A client (shopper)
  calls the legacy system (shop) through a proxy (facade). A controller (migration) tells the proxy to copy requests
  to a new service (new-shop), which has half the legacy system's capacity. The variants imitate three tools. The
  Envoy proxy never waits for the new service, so users are unaffected. The nginx proxy responds without waiting, but
  holds the next request on the same client connection until the new service has responded. GitHub's Scientist library
  calls both systems in turn before responding. In the last two cases, throughput falls to the capacity of the new
  service.
result: >
  Goodput was {beside: goodput of shopper} with asynchronous mirroring and {next-waits: goodput of shopper} when the
  next request waited. When the response waited, it was {in-line: goodput of shopper}.
run_for: 30s
network: { preset: lan }

system:
  shopper: { kind: client, arrivals: 'closed outstanding=50 think=0ms', operation: page, calls: { facade: { timeout: 20s } } }
  facade:
    kind: facade
    shadow: { control: 0%, max_in_flight: 100 }
    calls: { shop: { timeout: 10s }, new-shop: { timeout: 10s } }
  migration: { kind: migration, plan: shadow, interval: 500ms }
  shop: { kind: service, workers: 12, service_time: uniform 15ms..25ms }
  new-shop: { kind: service, workers: 6, service_time: uniform 15ms..25ms }

variants:
  - { id: beside, title: Asynchronous (Envoy), set: {} }
  - { id: next-waits, title: Next request waits (nginx), set: { system.facade.shadow.copies: next-waits } }
  - { id: in-line, title: Response waits (Scientist), set: { system.facade.shadow.copies: in-line } }

knobs:
  - { path: system.new-shop.workers, label: Shadow service workers, values: [3, 6, 12, 24] }
  - { path: system.facade.shadow.max_in_flight, label: Maximum shadow requests in flight, values: [10, 100, 1000] }

expect:
  - { invariants: all }
  - { metric: success_rate, of: shopper, at_least: 99.9% }
  - { metric: goodput, of: shopper, at_least: 550/s, variant: beside }
  - { metric: goodput, of: shopper, at_most: 330/s, variant: next-waits }
  - { metric: goodput, of: shopper, at_most: 330/s, variant: in-line }
