orrery: 1
title: "A MongoDB replica set of three: the primary gets SIGSTOP"
# Predicted before the recording: median 24500 ms, p10 23191 ms, p90 25750 ms.
run_for: 80s
system:
  server: { kind: raft, count: 3, like: mongodb, electionTimeoutMillis: 16000, heartbeatIntervalMillis: 3000 }
  writer:
    kind: client
    arrivals: closed think=50ms
    keys: uniform items=1
    mix: { put: 100% }
    calls:
      server: { balance: leader, timeout: 200ms, retry: { max_attempts: 1000, backoff: 50ms..50ms, jitter: none } }
faults:
  - { at: 26s..29s, pause: leader of server }
