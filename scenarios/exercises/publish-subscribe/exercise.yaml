orrery-exercise: 2
title: Write a durable topic
group: topic
stages:
  - { id: fan-out, title: Deliver to both subscribers, scenario: fan-out.yaml, points: 10, seeds: 1..5 }
  - { id: redelivery, title: Redeliver in order, scenario: redelivery.yaml, points: 20, seeds: 1..5 }
  - { id: subscriber-down, title: Outlast a subscriber, scenario: subscriber-down.yaml, points: 20, seeds: 1..5 }
  - { id: topic-crash, title: Survive your own crashes, scenario: topic-crash.yaml, points: 20, seeds: 1..5 }
  - { id: backlog, title: Keep retrying, scenario: backlog.yaml, points: 15, seeds: 1..5 }
  - { id: random-faults, title: Survive faults at your own steps, scenario: random-faults.yaml, points: 15, seeds: 1..5 }
