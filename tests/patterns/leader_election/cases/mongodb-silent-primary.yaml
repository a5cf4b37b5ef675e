orrery: 1
title: After a MongoDB primary hangs, writes stop until a fetch times out, and are slow until a report does
run_for: 70s
system:
  server: { kind: raft, count: 3, like: mongodb }
  writer:
    kind: client
    arrivals: closed think=200ms
    mix: { put: 100% }
    calls:
      server: { balance: leader, timeout: 200ms, retry: { max_attempts: 1000, backoff: 50ms..50ms, jitter: none } }
faults:
  - { at: 30s, pause: leader of server }
variants:
  - { id: defaults }
  - { id: catch-up-only, set: { system.server.election_timeout: 4s..4.6s, system.server.sync_source.fetch_timeout: 0s, system.server.sync_source.report_timeout: 0s } }
expect:
  - { invariants: all }
  - { event: sync_source_timed_out, of: server, during: 46.7s..47s, is: 1, variant: defaults }
  - { event: entries_committed, of: server, during: 30.1s..46.7s, is: 0, variant: defaults }
  - { metric: latency, stat: p50, of: writer, during: 54s..64s, at_least: 1.5s, at_most: 2.2s, variant: defaults }
  - { metric: latency, stat: max, of: writer, during: 66s..70s, at_most: 20ms }
  - { metric: latency, stat: max, of: writer, during: 29s..50s, at_least: 7.7s, at_most: 9.2s, variant: catch-up-only }
