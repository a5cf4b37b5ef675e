orrery: 1
title: Without an election, every worker runs the job
run_for: 10.5s
system:
  worker: { kind: scheduled-job, count: 3, calls: { mail: { timeout: 1s } } }
  mail: { kind: service }
faults:
  - { at: 4.5s, kill: worker, for: 2s }
expect:
  - { invariants: all }
  - { metric: job_runs, of: worker, is: 24 }
  - { metric: duplicate_job_runs, of: worker, is: 16 }
  - { metric: missed_job_runs, of: worker, is: 2 }
