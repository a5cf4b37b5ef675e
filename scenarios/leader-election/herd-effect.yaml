orrery: 2
title: "Herd effect: one failover wakes every candidate"
patterns: [leader-election]
terms: [herd effect, ZooKeeper]
story: >
  In ZooKeeper's election recipe, each candidate creates a numbered node, and the lowest number leads. Here 30 workers
  wait in this queue, and at 3 s the leader shuts down. If every worker watches the whole queue, ZooKeeper notifies all
  of them, and all read the queue again, although only one can lead. This is the herd effect. If each worker watches
  only its predecessor, as the recipe recommends, one worker wakes up.
result: >
  Workers woken by the failover: {watch-all: candidate_wakeups of worker during deploy..3.5s} when all watch the queue,
  {watch-predecessor: candidate_wakeups of worker during deploy..3.5s} when each watches its predecessor.
run_for: 4s
network: { preset: lan }

system:
  zookeeper: { kind: zookeeper, count: 3 }
  worker:
    kind: scheduled-job
    count: 30
    election: { coordinator: zookeeper, lease_duration: 15s }

faults:
  - { id: deploy, at: 3s, stop: leader of worker }

variants:
  - { id: watch-all, title: All watch the queue, set: { system.worker.election.watch: all } }
  - { id: watch-predecessor, title: Each watches its predecessor, set: { system.worker.election.watch: predecessor } }

knobs:
  - { path: system.worker.election.watch, label: Watch, values: [all, predecessor] }
  - { path: system.worker.count, label: Workers, values: [10, 30, 100] }

expect:
  - { invariants: all }
  - { metric: elections, of: worker, during: deploy..3.5s, is: 1 }
  - { metric: candidate_wakeups, of: worker, during: deploy..3.5s, is: 29, variant: watch-all }
  - { metric: candidate_wakeups, of: worker, during: deploy..3.5s, is: 1, variant: watch-predecessor }
accept: [failed job runs at worker]

show: { hide: [heartbeat], slow_motion: [fault, leadership_acquired] }
