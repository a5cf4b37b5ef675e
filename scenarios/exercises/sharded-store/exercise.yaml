orrery-exercise: 2
x-copy: 7c501fe965f79c1a of b69ee1f5d8a05a18  # keeps the digest that stored grades cite
title: "Course project: write a replicated, sharded store"
groups: { router: router.py, controller: controller.py, store-a: server.py, store-b: server.py, store-c: server.py }
stages:
  - { id: replicate, title: Replicate one group, scenario: replicate.yaml, points: 20, seeds: 1..3 }
  - { id: route, title: Route to the owner, scenario: route.yaml, points: 10, seeds: 1 }
  - { id: move, title: Move shards, scenario: move.yaml, points: 15, seeds: 1..2 }
  - { id: retries, title: Retries and late messages, scenario: retries.yaml, points: 15, seeds: 1..2 }
  - { id: crashes, title: Crashes during moves, scenario: crashes.yaml, points: 20, seeds: 1..2 }
  - { id: partitions, title: Partitions and random faults, scenario: partitions.yaml, points: 20, seeds: 1..2 }
