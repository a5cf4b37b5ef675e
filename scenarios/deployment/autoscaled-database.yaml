orrery: 2
title: "Autoscaling: more instances overwhelm the database"
patterns: [overload]
terms: [autoscaling, bottleneck]
story: >
  Autoscaling in Kubernetes helps only if the scaled service is the bottleneck. Each instance of a service (shop) has
  five workers, and rejects what they cannot take. At 10 s, the client (user) begins to ask for more than the database
  (db) can do. Workers that wait for the database look busy, so the autoscaler adds instances. These send more queries
  at once, until every query waits longer than its timeout. The database then works only for callers that have left.
  A maximum of three instances keeps its queue short.
result: >
  With up to eight instances, {uncapped: success_rate of user} of the requests succeed; with up to three,
  {capped: success_rate of user} do. The larger fleet also costs {uncapped: instance_seconds of shop} instance-seconds
  instead of {capped: instance_seconds of shop}.
run_for: 80s
network: { preset: lan }

system:
  user:
    kind: client
    arrivals: poisson rate=12/s
    mix: { get: 100% }
    calls:
      shop: { timeout: 2s }
  shop:
    kind: service
    count: 2
    workers: 5
    service_time: 2ms
    queue: { limit: 0 }
    calls:
      db: { timeout: 750ms }
    deployment:
      provision_time: 5s
      autoscale: { min: 2, max: 8, workers: 20% }
  db:
    kind: database
    workers: 2
    service_time: uniform 60ms..100ms

faults:
  - { at: 10s, overload: user, factor: 3 }

variants:
  - { id: uncapped, title: Up to eight instances, set: {} }
  - { id: capped, title: Up to three instances, set: { system.shop.deployment.autoscale.max: 3 } }

knobs:
  - { path: system.db.workers, label: Workers of the database, values: [2, 3, 4] }
  - { path: system.shop.workers, label: Workers of each instance, values: [2, 5, 10] }

expect:
  - { metric: success_rate, of: user, during: 0s..10s, at_least: 97% }
  - { metric: success_rate, of: user, during: 70s..80s, at_most: 1%, variant: uncapped }
  - { metric: success_rate, of: user, during: 60s..80s, at_least: 60%, variant: capped }
  - { metric: max_instances, of: shop, at_least: 8, variant: uncapped }
  - { metric: abandoned_work, of: db, at_least: 250, variant: uncapped }
accept: [failed requests at user]
