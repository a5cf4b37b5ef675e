orrery: 1
title: A paused leader writes after its successor
run_for: 10s
system:
  etcd: { kind: etcd }
  job: { kind: scheduled-job, count: 2, service_time: 400ms, election: { lease_duration: 2s, fencing: false }, calls: { payouts: { timeout: 500ms } } }
  payouts: { kind: service, data: key-value }
faults:
  - { at: 2200ms, pause: leader of job, for: 6s }
accept: [failed job runs, leader outages]  # a failover takes time
expect:
  - { event: late_write_accepted, of: job, at_most: 0 }
