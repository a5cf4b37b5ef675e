orrery-exercise: 2
title: Write a migration facade
group: facade
stages:
  - { id: facade, title: Put a facade in front, scenario: facade.yaml, points: 10, seeds: 1..5 }
  - { id: canary, title: Move 30% of the keys, scenario: canary.yaml, points: 20, seeds: 1..5 }
  - { id: retire, title: Retire the legacy system, scenario: retire.yaml, points: 20, seeds: 1..5 }
  - { id: facade-crash, title: Crash during the migration, scenario: facade-crash.yaml, points: 20, seeds: 1..5 }
  - { id: in-flight, title: Move keys with writes in flight, scenario: in-flight.yaml, points: 15, seeds: 1..5 }
  - { id: random-faults, title: Survive faults at your own steps, scenario: random-faults.yaml, points: 15, seeds: 1..5 }
