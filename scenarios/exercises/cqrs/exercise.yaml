orrery-exercise: 2
title: Write a query router
group: router
stages:
  - { id: split, title: Separate reads from writes, scenario: split.yaml, points: 20, seeds: 1..5 }
  - { id: sessions, title: Read your own writes, scenario: sessions.yaml, points: 25, seeds: 1..5 }
  - { id: lag, title: Cope with lagging views, scenario: lag.yaml, points: 25, seeds: 1..5 }
  - { id: view-outage, title: Survive the loss of views, scenario: view-outage.yaml, points: 30, seeds: 1..5 }
