orrery-exercise: 2
title: Write an ambassador that retries
group: ambassador
stages:
  - { id: retry, title: Retry errors, scenario: retry.yaml, points: 15, seeds: 1..5 }
  - { id: limits, title: Know when to give up, scenario: limits.yaml, points: 20, seeds: 1..5 }
  - { id: slow-replica, title: Avoid a slow replica, scenario: slow-replica.yaml, points: 20, seeds: 1..5 }
  - { id: charge-once, title: Charge only once, scenario: charge-once.yaml, points: 25, seeds: 1..5 }
  - { id: attempts, title: Count the attempts, scenario: attempts.yaml, points: 10, seeds: 1..5 }
  - { id: failed, title: Report a certain failure, scenario: failed.yaml, points: 5, seeds: 1..5 }
  - { id: unknown, title: Report an unknown outcome, scenario: unknown.yaml, points: 5, seeds: 1..5 }
