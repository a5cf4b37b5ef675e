orrery: 1
title: A QUORUM setting pushed by mistake, then Europe is cut off
run_for: 70s
network: { preset: wan, regions: [us-east, eu-west] }
system:
  us-users: { kind: client, on: [us-east], arrivals: poisson rate=30/s, mix: { get: 75%, put: 25% }, keys: uniform items=2000, calls: { us-auth: { timeout: 2s } } }
  eu-users: { kind: client, on: [eu-west], arrivals: poisson rate=25/s, mix: { get: 75%, put: 25% }, keys: uniform items=2000 first=2001, calls: { eu-auth: { timeout: 2s } } }
  us-auth:
    kind: service
    count: 2
    on: [us-east]
    workers: 32
    service_time: exponential mean=4ms
    calls: { cassandra: { timeout: 700ms, consistency: LOCAL_QUORUM, retry: { max_attempts: 2 } } }
  eu-auth:
    kind: service
    count: 2
    on: [eu-west]
    workers: 32
    service_time: exponential mean=4ms
    calls: { cassandra: { timeout: 700ms, consistency: LOCAL_QUORUM, retry: { max_attempts: 2 } } }
  cassandra: { kind: quorum-store, like: cassandra, count: 6, on: [us-east, eu-west], replication: [us-east=3, eu-west=3] }
faults:
  - { id: config-push, at: 12s, configure: eu-auth, set: { calls.cassandra.consistency: QUORUM } }
  - { id: transatlantic-cut, during: 25s..45s, isolate: zone eu-west }
expect:
  - { metric: success_rate, of: us-users, at_least: 99% }
  - { metric: success_rate, of: eu-users, at_least: 99% }
