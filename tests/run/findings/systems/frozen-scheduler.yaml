orrery: 1
title: The billing leader freezes and the etcd disk stalls
run_for: 40s
system:
  etcd: { kind: etcd, count: 3, like: etcd-3.5 }
  biller:
    kind: scheduled-job
    count: 3
    every: 500ms
    election: { coordinator: etcd, recipe: kubernetes, lease_duration: 6s, renew_deadline: 4s, retry_period: 1s }
    calls: { invoices: { timeout: 400ms } }
  invoices: { kind: service, data: key-value, workers: 4, deduplicate: true }
  portal: { kind: service, count: 2, workers: 8, calls: { invoices: { timeout: 400ms } } }
  household: { kind: client, arrivals: poisson rate=20/s, mix: { get: 100% }, calls: { portal: { timeout: 1s } } }
faults:
  - { id: freeze, at: 10s, pause: leader of biller, for: 10s }
  - { at: 25s, stall: leader of etcd, for: 6s }
expect:
  - { invariants: all }
  - { event: job_completed, of: any biller, after: freeze, within: 9s }
