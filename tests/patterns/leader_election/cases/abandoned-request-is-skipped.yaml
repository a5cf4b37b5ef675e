orrery: 1
title: "Raft skips a request that its client has given up"
story: >
  Two paused proxies deliver a client's requests out of order. The session discards those that the client has given up,
  which is no violation of exactly-once.
run_for: 2s
system:
  client: { kind: client, arrivals: constant rate=30/s, mix: { put: 100% }, calls: { proxy: { timeout: 100ms } } }
  proxy: { kind: ambassador, count: 2, calls: { server: { timeout: 1s, balance: leader, retry: {} } } }
  server: { kind: raft, count: 1, deduplicate: true }
faults:
  - { at: 400ms, pause: proxy, for: 900ms }
expect:
  - { invariants: all }
accept: [failed requests at client]
