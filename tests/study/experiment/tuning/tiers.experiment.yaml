experiment: 1
scenario: tiers.yaml
vary:
  - system.web.count: [1, 2, 3]
  - system.web.workers: [2, 3, 5, 8]
  - system.app.count: [1, 2, 3]
  - system.app.workers: [1, 2, 3, 5]
  - system.db.workers: [2, 3, 4, 6]
target: [{ metric: latency, stat: mean, of: user, at_most: 35ms }]
