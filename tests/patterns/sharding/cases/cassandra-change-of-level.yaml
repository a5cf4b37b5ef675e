orrery: 1
title: A service behind a proxy switches to LOCAL_QUORUM after a region is lost
run_for: 12s
network: { preset: wan, regions: [us-east, eu-west] }
system:
  user: { kind: client, on: [us-east], arrivals: poisson rate=30/s, keys: uniform items=20, mix: { get: 50%, put: 50% }, calls: { app: { timeout: 2s } } }
  app: { kind: service, on: [us-east], workers: 64, calls: { proxy: { timeout: 1s } } }
  proxy: { kind: ambassador, on: [us-east], calls: { store: { timeout: 800ms, consistency: QUORUM } } }
  store: { kind: quorum-store, like: cassandra, count: 6, replication: [us-east=3, eu-west=3], timeout: 500ms }
faults:
  - { at: 3s, stop: store in eu-west }
  - { at: 7s, configure: proxy, set: { calls.store.consistency: LOCAL_QUORUM } }
expect:
  - { invariants: all }
  - { metric: success_rate, of: user, during: 4s..6.5s, is: 0% }
  - { metric: unavailable_errors, of: store, at_least: 50 }
  - { metric: success_rate, of: user, during: 8s..12s, is: 100% }
accept: [failed requests at user]
