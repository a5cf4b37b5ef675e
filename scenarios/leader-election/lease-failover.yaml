orrery: 2
title: "Lease failover: a standby takes over a scheduled job"
patterns: [leader-election]
terms: [lease, failover, scheduled job, etcd, ZooKeeper, Kubernetes]
story: >
  Most applications elect a leader by competing for a lease in etcd or ZooKeeper. Three workers share a scheduled job
  that writes a report to a database twice a second, and only the lease holder runs it. At 5 s the leader crashes.
  Nobody else may lead until its 4 s lease has expired, so the failover takes seconds and runs are missed. At 14 s the
  new leader shuts down gracefully and releases the lease, which is much faster. With etcd and ZooKeeper, the workers
  wait in a queue and the next one is notified. With a Kubernetes lease, they poll, and by default a leader that shuts
  down does not release it.
result: >
  After the crash there was no leader for {etcd: leaderless_time of worker during crash..14s} with etcd and
  {zookeeper: leaderless_time of worker during crash..14s} with ZooKeeper. A Kubernetes lease needed
  {kubernetes: leaderless_time of worker during crash..14s}. After the graceful shutdown, etcd's recipe needed
  {etcd: leaderless_time of worker during deploy..22s}, and the Kubernetes lease
  {kubernetes: leaderless_time of worker during deploy..22s}.
run_for: 22s
network: { preset: lan }

system:
  coordinator: { kind: etcd, count: 3 }
  worker:
    kind: scheduled-job
    count: 3
    every: 500ms
    service_time: 100ms
    election: { coordinator: coordinator, lease_duration: 4s }
    calls:
      database: { timeout: 200ms }
  database: { kind: service, data: key-value, service_time: 2ms }

faults:
  - { id: crash, at: 5s, crash: leader of worker, for: 7s }
  - { id: deploy, at: 14s, stop: leader of worker, optional: true }

variants:
  - { id: etcd, title: etcd election, set: { system.worker.election.recipe: etcd } }
  - { id: zookeeper, title: ZooKeeper election, set: { system.coordinator.kind: zookeeper } }
  - id: kubernetes
    title: Kubernetes lease
    set: { system.worker.election.recipe: kubernetes, system.worker.election.release_on_stop: false }

knobs:
  - { path: system.worker.election.lease_duration, label: Lease duration, values: [4s, 6s, 15s] }
  - { path: system.worker.count, label: Workers, values: [2, 3, 8] }

expect:
  - { invariants: all }
  - { metric: elections, of: worker, is: 3 }
  - { metric: leaderless_time, of: worker, during: crash..14s, at_least: 2.5s }
  - { metric: leaderless_time, of: worker, during: crash..14s, at_most: 6.5s }
  - { metric: leaderless_time, of: worker, during: deploy..22s, at_most: 1.3s, variant: zookeeper }
  - { metric: leaderless_time, of: worker, during: deploy..22s, at_least: 3s, variant: kubernetes }
  - { metric: leaderless_time, of: worker, during: deploy..22s, at_most: 50ms, variant: etcd }
  - { metric: missed_job_runs, of: worker, during: crash..14s, at_least: 5 }
  - { metric: duplicate_job_runs, of: worker, is: 0 }
accept: [failed job runs at worker]

show: { hide: [heartbeat], slow_motion: [fault, lease_ended, leadership_acquired] }
