orrery: 1
title: A change capture goes on after the old store has lost its disk
run_for: 6s
system:
  user:
    kind: client
    arrivals: constant rate=50/s
    keys: uniform items=1000000
    mix: { put: 100% }
    calls: { facade: { timeout: 1s } }
  facade: { kind: facade, captures: capture, calls: { router: { timeout: 400ms }, new: { timeout: 400ms } } }
  capture: { kind: change-capture, calls: { router: { timeout: 400ms }, new: { timeout: 400ms } } }
  router:
    kind: shard-router
    directory: directory
    calls: { shard: { timeout: 200ms, deadline: 1s, retry: { max_attempts: 10, backoff: 10ms..100ms } } }
  directory: { kind: shard-directory, shards: shard, placement: slots, chunks: 6, items: 0 }
  shard: { kind: shard, count: 2, directory: directory }
  new: { kind: service, data: key-value, workers: 8, service_time: 1ms }
faults:
  - { at: 4s, crash: shard, disk: lose, for: 100ms }
accept: [lost writes]
expect:
  - { event: change_copied, of: capture, during: 5s..6s, at_least: 40 }
