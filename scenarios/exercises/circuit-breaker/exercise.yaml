orrery-exercise: 2
x-copy: 92b61df820ee0b18 of beb6b6727260df7b  # keeps the digest that stored grades cite
title: Write a circuit breaker
group: proxy
stages:
  - { id: forward, title: Forward requests, scenario: forward.yaml, points: 10, seeds: 1..5 }
  - { id: errors, title: Open on errors, scenario: errors.yaml, points: 20, seeds: 1..5 }
  - { id: timeouts, title: Open on timeouts, scenario: timeouts.yaml, points: 20, seeds: 1..5 }
  - { id: flaky, title: Tolerate occasional errors, scenario: flaky.yaml, points: 20, seeds: 1..5 }
  - { id: probes, title: Keep probing, scenario: probes.yaml, points: 15, seeds: 1..5 }
  - { id: relapse, title: Close and open again, scenario: relapse.yaml, points: 15, seeds: 1..5 }
