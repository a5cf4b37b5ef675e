orrery-exercise: 2
title: Write a shard router
group: router
stages:
  - { id: route, title: Spread the keys, scenario: route.yaml, points: 10, seeds: 1..5 }
  - { id: add-store, title: Add a store, scenario: add-store.yaml, points: 20, seeds: 1..5 }
  - { id: live-move, title: Move keys under load, scenario: live-move.yaml, points: 20, seeds: 1..5 }
  - { id: router-crash, title: Crash during the move, scenario: router-crash.yaml, points: 20, seeds: 1..5 }
  - { id: in-flight, title: Move keys with writes in flight, scenario: in-flight.yaml, points: 15, seeds: 1..5 }
  - { id: random-faults, title: Survive faults at your own steps, scenario: random-faults.yaml, points: 15, seeds: 1..5 }
