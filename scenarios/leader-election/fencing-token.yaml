orrery: 2
title: "Fencing token: a store rejects the write of a paused leader"
patterns: [leader-election]
terms: [fencing token, lease, process pause, split brain]
story: >
  A lease alone cannot stop a leader that does not know that it has been replaced. Two workers compete for a lease in
  etcd, and the leader writes a report to a database every second. At 3.2 s, in the middle of a run, it enters a 6 s
  process pause, such as a long garbage collection. Its lease expires and the other worker takes over, so both believe
  that they lead: split brain. The old leader resumes and finishes its run. Without fencing, its outdated report
  overwrites a newer one. With fencing, each write carries a fencing token, the etcd revision of its leadership. The
  database has seen a higher token and rejects the write.
result: >
  Both workers believed that they led for {without-fencing: split_brain_time of worker}. Stale writes accepted:
  {without-fencing: stale_writes of worker} without fencing, {with-fencing: stale_writes of worker} with fencing, where
  the database rejected {with-fencing: fenced_writes of worker}.
run_for: 12s
network: { preset: lan }

system:
  etcd: { kind: etcd, count: 3 }
  worker:
    kind: scheduled-job
    count: 2
    every: 1s
    service_time: 400ms
    election: { coordinator: etcd, lease_duration: 3s, fencing: true }
    calls:
      database: { timeout: 200ms }
  database: { kind: service, data: key-value, service_time: 2ms }

faults:
  - { id: gc, at: 3.2s, pause: leader of worker, for: 6s }

variants:
  - { id: without-fencing, title: Without fencing, set: { system.worker.election.fencing: false } }
  - { id: with-fencing, title: With fencing, set: { system.worker.election.fencing: true } }

knobs:
  - { path: system.worker.election.fencing, label: Fencing, values: [false, true] }
  - { path: faults.gc.for, label: Pause duration, values: [1s, 6s] }
  - { path: system.worker.election.lease_duration, label: Lease duration, values: [3s, 10s] }

expect:
  - { invariants: tokens-increase }
  - { metric: split_brain_time, of: worker, at_least: 2s }
  - { invariants: no-stale-writes, is: violated, variant: without-fencing }
  - { metric: stale_writes, of: worker, is: 1, variant: without-fencing }
  - { metric: fenced_writes, of: worker, is: 0, variant: without-fencing }
  - { invariants: all, variant: with-fencing }
  - { metric: stale_writes, of: worker, is: 0, variant: with-fencing }
  - { metric: fenced_writes, of: worker, is: 1, variant: with-fencing }
accept: [failed job runs at worker]

show: { hide: [heartbeat], slow_motion: [fault, leadership_acquired, late_write_accepted, write_fenced], claim: stale_writes of worker }
