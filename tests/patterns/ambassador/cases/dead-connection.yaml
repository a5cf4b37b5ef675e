# After temporalio/sdk-go #370.
orrery: 1
title: "Keepalive: a client keeps using a dead connection"
story: >
  A server disappears without closing its connection, and a gRPC client (worker) keeps using that connection for more
  than ten minutes although a replacement runs. Keepalive pings detect the dead connection sooner.
run_for: 11min
network: { preset: lan }
system:
  worker: { kind: client, arrivals: constant rate=1/s, calls: { server: { timeout: 900ms, balance: pick-first } } }
  server: { kind: service, count: 2 }
faults:
  - { at: 10s, crash: server-1 }
variants:
  # A keepalive time longer than the run stands for no keepalive.
  - { id: no-keepalive, title: No keepalive, set: { system.worker.calls.server.balance: pick-first keepalive=24h } }
  - { id: keepalive, title: Keepalive after 45 s, set: { system.worker.calls.server.balance: pick-first keepalive=45s } }
expect:
  - { invariants: all }
  - { metric: success_rate, of: worker, during: 12s..610s, is: 0%, variant: no-keepalive }
  - { metric: success_rate, of: worker, during: 60s..660s, is: 100%, variant: keepalive }
accept: [failed requests at worker]
