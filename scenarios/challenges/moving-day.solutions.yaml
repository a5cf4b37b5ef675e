gradual:
  - facade
  - change-capture
  - reverse-replication
  - canary
  - system.rollout.plan = shadow, 5%, 25%, primary
  - system.rollout.guards.latency = 100ms
