orrery-exercise: 1
title: Write a replicated store with a leader
group: server
stages:
  - { id: one-leader, title: Serve through one leader, scenario: one-leader.yaml, points: 10, seeds: 1..5 }
  - { id: crashes, title: Survive crashes, scenario: crashes.yaml, points: 30, seeds: 1..5 }
  - { id: partitions, title: Survive partitions, scenario: partitions.yaml, points: 30, seeds: 1..5 }
  - { id: elections, title: Survive contested elections, scenario: elections.yaml, points: 30, seeds: 1..5 }
