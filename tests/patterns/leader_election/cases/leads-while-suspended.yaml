# After CURATOR-460. The client notices the silence after two thirds of the session timeout. If it then tolerates the
# suspension for a whole timeout, it leads for 67 s after its last renewal.
orrery: 1
title: A leader that acts until its session is lost overlaps with its successor
run_for: 85s
system:
  zk: { kind: zookeeper, count: 3, like: zookeeper }
  job: { kind: scheduled-job, count: 2, election: { coordinator: zk, lease_duration: 40s, renew_deadline: 67s } }
faults:
  - { at: 20s, partition: leader of job <-> zk }
variants:
  - { id: reported }
  - { id: fixed, set: { system.job.election.renew_deadline: none } }
expect:
  - { invariants: single-leader, is: violated, variant: reported }
  - { metric: split_brain_time, of: job, at_least: 24s, at_most: 27s, variant: reported }
  - { event: lease_outlived, of: job, is: 1, variant: reported }
  - { invariants: all, variant: fixed }
  - { metric: split_brain_time, of: job, is: 0s, variant: fixed }
accept: [failed job runs at job]
