orrery-exercise: 1
title: Write an event-sourced ledger
group: ledger
stages:
  - { id: balances, title: Keep balances, scenario: balances.yaml, points: 15, seeds: 1..5 }
  - { id: crashes, title: Recover from crashes, scenario: crashes.yaml, points: 30, seeds: 1..5 }
  - { id: retries, title: Recognise retries, scenario: retries.yaml, points: 30, seeds: 1..5 }
  - { id: history, title: Read the past, scenario: history.yaml, points: 25, seeds: 1..5 }
