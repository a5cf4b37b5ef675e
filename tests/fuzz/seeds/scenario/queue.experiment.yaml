experiment: 1
scenario: queue.yaml
seeds: 1..3
vary:
  - system.server.workers: [1, 2]
measures: [mean latency of user as delay, success_rate of user]
published:
  - { is: 5ms, because: an example }
