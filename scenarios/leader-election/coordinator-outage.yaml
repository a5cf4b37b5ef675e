orrery: 2
title: "Lease duration: a long lease survives an outage but delays failover"
patterns: [leader-election]
terms: [lease, renew deadline, Kubernetes, failover]
story: >
  A leader must renew its lease, so it depends on the coordinator. Three workers use a Kubernetes lease, which is stored
  in etcd. At 5 s all etcd servers go down for 4 s. With a 3 s lease, the healthy leader reaches its renew deadline and
  steps down, and the job stops until etcd is back. With the Kubernetes default of 15 s, it works through the outage.
  At 16 s the leader crashes, and now the long lease is the drawback: the failover must wait for it to expire.
result: >
  Around the outage, no worker led for {short-lease: leaderless_time of worker during outage..16s} with the short lease
  and {long-lease: leaderless_time of worker during outage..16s} with the long one. The failover after the crash took
  {short-lease: leaderless_time of worker during crash..42s} and
  {long-lease: leaderless_time of worker during crash..42s}.
run_for: 42s
network: { preset: lan }

system:
  etcd: { kind: etcd, count: 3, heartbeat: 100ms, election_timeout: 300ms..600ms }
  worker:
    kind: scheduled-job
    count: 3
    every: 500ms
    election: { coordinator: etcd, recipe: kubernetes, lease_duration: 15s, renew_deadline: 10s, retry_period: 2s }

faults:
  - { id: outage, at: 5s, kill: etcd, for: 4s }
  - { id: crash, at: 16s, crash: leader of worker, optional: true }

variants:
  - id: short-lease
    title: Lease of 3 s
    set:
      system.worker.election.lease_duration: 3s
      system.worker.election.renew_deadline: 2s
      system.worker.election.retry_period: 400ms
  - { id: long-lease, title: Lease of 15 s, set: { system.worker.election.lease_duration: 15s } }

knobs:
  - { path: faults.outage.for, label: Outage duration, values: [500ms, 4s, 10s] }

expect:
  - { invariants: all }
  - { metric: leaderless_time, of: worker, during: outage..16s, at_least: 2s, variant: short-lease }
  - { metric: missed_job_runs, of: worker, during: outage..16s, at_least: 4, variant: short-lease }
  - { metric: leaderless_time, of: worker, during: crash..42s, at_most: 5s, variant: short-lease }
  - { metric: leaderless_time, of: worker, during: outage..16s, is: 0s, variant: long-lease }
  - { metric: missed_job_runs, of: worker, during: outage..16s, is: 0, variant: long-lease }
  - { metric: leaderless_time, of: worker, during: crash..42s, at_least: 13s, variant: long-lease }
  - { metric: elections, of: worker, during: crash..42s, is: 1 }
accept: [failed job runs at worker, leader outages at etcd]

show: { hide: [heartbeat], slow_motion: [fault, leadership_lost, leadership_acquired] }
