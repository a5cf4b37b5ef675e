orrery-challenge: 2
x-copy: 0c5c3315390e2f10 of cac9a19f9e3a1ea3  # keeps the digest that stored grades cite
title: Lunch rush
minutes: 2
brief: |
  Your food delivery app shows each menu with star ratings from another company. Yesterday at noon, the ratings became
  slow, and nobody could open a menu.

  Diners can do without the stars for a while, but they will not wait. Keep the menus fast, and show the stars
  whenever the ratings work.
start:
  run_for: 20s
  system:
    diners: { kind: client, arrivals: poisson rate=40/s, calls: { app: { timeout: 2s } } }
    app:
      kind: service
      workers: 20
      calls:
        ratings: { timeout: 1s, fallback: { answer: static } }
        menus: { timeout: 1s }
    menus: { kind: service, workers: 4, service_time: 10ms }
    ratings: { kind: service, workers: 11, service_time: uniform 100ms..250ms }
fixed: [ratings]
budget: 3
best_price: 2
parts:
  - { id: retry, price: 1 }
  - { id: short-timeout, name: Timeout of 500 ms, help: Stop waiting sooner, price: 1, at: [app -> ratings], set: { system.app.calls.ratings.timeout: 500ms } }
  - { id: circuit-breaker, price: 2 }
  - { id: more-workers, price: 2 }
goals:
  - { label: Menus shown, metric: success_rate, of: diners, at_least: 99% }
stages:
  - id: calm
    title: An ordinary lunch
    points: 20
    seeds: 1..3
    goals: [{ label: Menus with stars, metric: full_answer_rate, of: diners, at_least: 95% }]
  - id: slow
    title: The ratings become slow
    points: 40
    seeds: 1..3
    faults: [{ during: 5s..20s, slow: ratings, factor: 12 }]
    goals:
      - { label: Typical wait, metric: latency, stat: p50, of: diners, during: 8s..20s, at_most: 200ms }
      - { label: Menus with stars beforehand, metric: full_answer_rate, of: diners, during: 0s..5s, at_least: 85% }
  - id: recovery
    title: The ratings recover
    points: 40
    seeds: 1..3
    set: { run_for: 25s }
    faults: [{ during: 2s..13s, slow: ratings, factor: 12 }]
    goals: [{ label: Menus with stars again, metric: full_answer_rate, of: diners, during: 19s..25s, at_least: 90% }]
hints:
  - Watch the second stage. What are the workers of the app waiting for?
  - With a shorter timeout, every diner still waits for a call that will fail. Could the app skip that call?
  - Put a circuit breaker on the line from app to ratings.
explanation: |
  Each slow call held a worker, until the app had none left. A circuit breaker counts the calls that time out, and then
  stops calling. Menus appear at once, and no backlog grows at the ratings. A few trial calls detect the recovery.
  The cost is that the stars stay away a little longer than the trouble lasts.
