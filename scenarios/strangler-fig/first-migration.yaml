orrery: 2
title: "Strangler fig: one route leaves the monolith, another is rolled back"
patterns: [strangler-fig]
terms: [strangler fig, monolith, facade, shadow traffic, canary, rollback]
story: >
  A strangler fig migration replaces a monolith one route at a time, behind a proxy such as nginx (the facade). A client
  uses two routes, catalog and checkout. A controller (migration) first tests the new service of a route with shadow
  traffic: copies of requests, whose responses no user sees. The service then gets half of the users as a canary, and
  finally the monolith's route is retired. The catalog service completes these steps. The checkout service starts to
  fail during its canary step, so the controller performs a rollback: the monolith serves that route again.
result: >
  The catalog route left the monolith and the checkout route was rolled back; {success_rate of client} of the requests
  succeeded.
run_for: 20s
network: { preset: lan }

system:
  client:
    kind: client
    arrivals: constant rate=4/s
    keys: increasing
    calls:
      facade: { timeout: 1s }
  facade:
    kind: facade
    calls:
      monolith: { timeout: 500ms }
      catalog: { timeout: 500ms }
      checkout: { timeout: 500ms }
  migration:
    kind: migration
    plan: shadow, 50%, retired
    interval: 1s
    guards: { good: 3, requests: 1, comparisons: 1, differences: { tolerated: 100% } }
  monolith: { kind: service, service_time: 20ms }
  catalog: { kind: service, service_time: 10ms }
  checkout: { kind: service, service_time: 10ms }

faults:
  - { id: checkout-fails, during: 14500ms..20s, outage: checkout }

expect:
  - { invariants: all }
  - { event: route_retired, of: migration }
  - { event: route_rolled_back, of: migration, after: checkout-fails, within: 3s }
  - { metric: rollbacks, of: migration, is: 1 }
  - { metric: success_rate, of: client, during: 17s..20s, is: 100% }

show: { layout: layers, slow_motion: [route_shadowed, route_retired, route_rolled_back], claim: new_share of facade }
