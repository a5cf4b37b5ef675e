orrery: 1
title: Raft under faults
result: "No leader for {leaderless_time of server}."
run_for: 900ms
system:
  server: { kind: raft, count: 3, heartbeat: 100ms }
  client: { kind: kv-client, arrivals: poisson rate=8/s, calls: { server: { timeout: 200ms } } }
faults:
  - { id: leader-dies, at: 400ms, crash: leader of server, for: 100ms }
  - { at: 750ms, pause: server-2, for: 50ms }
expect:
  - { invariants: all }
