orrery: 1
title: Two instances run the same job
run_for: 6s
system:
  job: { kind: scheduled-job, count: 2, every: 500ms, calls: { payouts: { timeout: 500ms } } }
  payouts: { kind: service, data: key-value }
expect:
  - { metric: requests, of: payouts, at_least: 9, at_most: 13 }
