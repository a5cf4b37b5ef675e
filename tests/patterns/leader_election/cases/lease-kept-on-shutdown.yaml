orrery: 1
title: "Kubernetes lease: a graceful shutdown does not release it by default"
story: >
  client-go releases a lease on shutdown only with ReleaseOnCancel, which is off by default (kubernetes/kubernetes
  PR #71490). A rolling update therefore leaves no leader for about the lease duration of 15 s. With the option it
  takes about one retry period (kubernetes-sigs/agent-sandbox PR #1249).
run_for: 60s
system:
  etcd: { kind: etcd, count: 3 }
  controller:
    kind: scheduled-job
    count: 2
    election: { coordinator: etcd, like: client-go }
faults:
  - { at: 20s, stop: leader of controller }
variants:
  - { id: default }
  - { id: released, set: { system.controller.election.ReleaseOnCancel: true } }
expect:
  - { invariants: all }
  - { metric: leaderless_time, of: controller, during: 20s..60s, at_most: 4.5s, variant: released }
  - { metric: leaderless_time, of: controller, during: 20s..60s, at_least: 13s, at_most: 24s, variant: default }
accept: [failed job runs at controller]
