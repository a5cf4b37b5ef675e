experiment: 2
title: "Projection lag: a read model behaves as an M/M/1 queue"
story: >
  A CQRS read model can apply 100 changes per second and receives 80. The projection lag is the time from a write
  until the read model shows it.
scenario: experiments/projector
set: { run_for: 781s }
seeds: 1..16
measures: [mean projection_lag of page during 100s..781s as projection lag]
judged: false
source: >
  Queueing theory: M/M/1 response time = 1 / (service rate - arrival rate)
published:
  - { is: 50ms, within: 5% }
