orrery: 1
title: "A MongoDB replica set of three: the primary gets SIGSTOP"
# Predicted before the recording, without activation_time or any wait for the silent primary:
# median 4253 ms, p10 4004 ms, p90 4504 ms.
run_for: 50s
system:
  server: { kind: raft, count: 3, like: mongodb, electionTimeoutMillis: 4000, heartbeatIntervalMillis: 1000 }
  writer:
    kind: client
    arrivals: closed think=50ms
    keys: uniform items=1
    mix: { put: 100% }
    calls:
      server: { balance: leader, timeout: 200ms, retry: { max_attempts: 1000, backoff: 50ms..50ms, jitter: none } }
faults:
  - { at: 26s..28s, pause: leader of server }
