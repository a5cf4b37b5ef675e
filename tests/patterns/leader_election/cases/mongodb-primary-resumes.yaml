orrery: 1
title: The waits for a silent MongoDB primary end as soon as it answers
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
  - { during: 30s..43s, pause: leader of server }
expect:
  - { invariants: all }
  - { event: sync_source_silent, of: server, is: 1 }
  - { event: sync_source_timed_out, of: server, is: 0 }
  - { metric: latency, stat: max, of: writer, during: 29s..44s, at_least: 12.7s, at_most: 13.5s }
  - { metric: latency, stat: max, of: writer, during: 44s..70s, at_most: 20ms }
