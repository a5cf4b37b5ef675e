orrery: 1
title: "A MongoDB replica set of three: the primary gets SIGSTOP"
# Predicted before the recording: median 13689 ms, p10 13500 ms, p90 13806 ms.
run_for: 80s
system:
  server: { kind: raft, count: 3, like: mongodb, electionTimeoutMillis: 3000, heartbeatIntervalMillis: 700 }
  writer:
    kind: client
    arrivals: closed think=50ms
    keys: uniform items=1
    mix: { put: 100% }
    calls:
      server: { balance: leader, timeout: 200ms, retry: { max_attempts: 1000, backoff: 50ms..50ms, jitter: none } }
faults:
  - { at: 26s..29s, pause: leader of server }
