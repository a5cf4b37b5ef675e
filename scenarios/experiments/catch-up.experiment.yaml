experiment: 2
title: "Projection catch-up: a read model clears its backlog"
story: >
  A CQRS read model restarts with a backlog of 800 changes. It applies 100 changes per second while 80 new ones
  arrive, so only its spare capacity reduces the backlog.
scenario: experiments/catch-up
seeds: 1..100
measures: [mean catch_up_time of page as catch-up time]
judged: false
source: >
  Queueing theory: catch-up time = backlog / (service rate - arrival rate)
published:
  - { is: 40s, within: 5% }
