orrery: 1
title: The only instance of a job crashes
run_for: 10s
system:
  job: { kind: scheduled-job, every: 500ms, calls: { payouts: { timeout: 500ms } } }
  payouts: { kind: service, data: key-value }
faults:
  - { at: 2s, crash: job-1 }
accept: [failed job runs, leader outages]  # a failover takes time
expect:
  - { metric: requests, of: payouts, during: 6s..10s, is: 8 }
