experiment: 2
title: "Stale load information: the shortest queue becomes the worst choice"
story: >
  A balancer picks among 100 servers by queue lengths that it refreshes periodically. Run it with
  --node balancer=board.py.
scenario: old-information.yaml
vary:
  - variant: [random, two-choices, shortest]
  - system.balancer.settings.update_interval: [100ms, 2s, 5s, 10s]
seeds: 1..5
measures: [mean latency of user as response time]
judged: false
source: >
  Mitzenmacher, How Useful Is Old Information?, 2000. The values come from formulas, not from its figure:
  M/M/1, and the limit of two choices with fresh information.
published:
  - { level: "random, 100ms", is: 2s, within: 5% }
  - { level: "two-choices, 100ms", is: 1.266s, within: 5% }
