orrery: 1
title: client-go accepts timers with which a leader outlasts its lease
story: >
  The record holds a lease of 1.9 s as 1 s, and the deadline starts one retry period after the last renewal.
run_for: 10s
system:
  etcd: { kind: etcd }
  controller:
    kind: scheduled-job
    count: 2
    election: { coordinator: etcd, like: client-go, LeaseDuration: 1.9s, RenewDeadline: 1.8s, RetryPeriod: 100ms }
faults:
  - { at: 5s, isolate: leader of controller }
expect:
  - { invariants: single-leader, is: violated }
  - { metric: split_brain_time, of: controller, at_least: 400ms, at_most: 900ms }
