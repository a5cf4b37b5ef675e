orrery: 2
title: "Read-write splitting: reads survive a database outage"
patterns: [cqrs]
terms: [read-write splitting, read model, stale read]
story: >
  With read-write splitting, as in Rails or ProxySQL, an application sends its writes to the primary database and its
  reads to a copy. Here a service (shop) handles the requests of a client (user), of which 80% are reads. It writes to
  the database (orders), and reads from a read model (catalog) that applies each change a little later. The database is
  down from 4 s to 7 s. Watch the writes fail while the reads go on. The price is an occasional stale read.
result: >
  While the database was down, {success_rate of get of user during 4s..7s} of the reads succeeded. Before that,
  {stale_reads of user during 0s..4s} were stale.
run_for: 10s
network: { preset: lan }

system:
  user:
    kind: client
    arrivals: poisson rate=100/s
    keys: uniform items=10
    mix: { get: 80%, put: 20% }
    calls: { shop: { timeout: 1s } }
  shop:
    kind: service
    workers: 64
    calls:
      orders: { timeout: 200ms, carries: writes }
      catalog: { timeout: 200ms, carries: reads }
  orders: { kind: database }
  catalog: { kind: read-model, subscribes_to: orders, workers: 8, projection: { service_time: 20ms } }

faults:
  - { id: outage, at: 4s, crash: orders, for: 3s }

variants:
  - { id: split, title: Reads go to the read model, set: {} }
  - { id: one-database, title: Reads go to the database, set: { system.shop.calls: { orders: { timeout: 200ms } } } }

expect:
  - { metric: success_rate, of: get of user, is: 100%, variant: split }
  - { metric: stale_reads, of: user, during: 0s..4s, at_least: 0.1%, at_most: 20%, variant: split }
  - { metric: success_rate, of: get of user, during: 4s..6500ms, is: 0%, variant: one-database }
  - { metric: stale_reads, of: user, is: 0%, variant: one-database }
accept: [failed requests at user]
