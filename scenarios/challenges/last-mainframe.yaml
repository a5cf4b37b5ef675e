orrery-challenge: 2
x-copy: d38ca10f1e4e7d16 of cad7845a09f2c010  # keeps the digest that stored grades cite
title: The last mainframe
minutes: 180
brief: |
  An airline is moving its fare search from a mainframe to the new fares service. The rollout switches everyone at
  once, and never goes back. A booking reserves a seat, and then charges a card.

  Finish the move within 15 seconds, unless the release is faulty. Never quote a wrong fare. Keep search working
  whatever happens to bookings, and leave no booking half done or charged twice.
start:
  run_for: 17s
  system:
    travellers:
      kind: client
      arrivals: poisson rate=40/s
      keys: increasing
      mix: { search: 70%, book: 30% }
      calls: { website: { timeout: 2s } }
    website:
      kind: service
      workers: 40
      calls: { facade: { timeout: 1s }, seats: { timeout: 1s }, payments: { timeout: 5s } }
      handles:
        search: { steps: [{ call: facade, operation: get }] }
        book: { steps: [{ call: seats, operation: put }, { call: payments, operation: charge }] }
    facade: { kind: facade, calls: { mainframe: { timeout: 1s }, fares: { timeout: 1s } } }
    rollout:
      kind: migration
      plan: primary
      guards: { errors: 100%, requests: 1, good: 2, comparisons: 50, differences: { tolerated: 10% } }
    mainframe: { kind: service, workers: 8, service_time: 40ms }
    fares: { kind: service, count: 3, workers: 16, service_time: uniform 10ms..30ms }
    seats: { kind: database, count: 1, workers: 1, service_time: 40ms }
    payments: { kind: service, workers: 400, service_time: 50ms, effects: true }
fixed: [mainframe]
budget: 17
best_price: 13
parts:
  - { id: retry, price: 1 }
  - { id: circuit-breaker, price: 1, at: [facade -> fares, website -> facade, website -> payments] }
  - { id: bulkhead, price: 1 }
  - { id: fallback, price: 1 }
  - { id: hedging, price: 2 }
  - { id: ambassador, price: 2, at: [website -> facade, website -> seats] }
  - { id: idempotency-keys, price: 1, at: [payments] }
  - { id: undo, price: 2 }
  - { id: canary, price: 3 }
  - { id: shards, price: 4 }
  - { id: topic, price: 5 }
  - { id: more-instances, price: 3, at: [website, fares] }
stages:
  - id: move
    title: Moving day
    points: 5
    seeds: 1..3
    goals:
      - { label: Real answers, metric: full_answer_rate, of: travellers, at_least: 99% }
      - { label: Searches at fares after 15 s, metric: new_share, of: facade, during: 15s..17s, at_least: 99% }
  - id: wrong
    title: A release miscalculates fares
    points: 20
    seeds: 1..3
    set: { run_for: 16s, system.facade.translation.wrong: 30% }
    goals:
      - { label: Wrong fares, metric: wrong_answers, of: facade, is: 0 }
      - { label: Real answers, metric: full_answer_rate, of: travellers, at_least: 99% }
  - id: slow
    title: A release is correct but slow
    points: 15
    seeds: 1..3
    faults:
      - { at: 500ms, slow: fares, factor: 30 }
    goals:
      - { label: Slowest 10% of the searches, metric: latency, stat: p90, of: search of travellers, at_most: 200ms }
      - { label: Real answers, metric: full_answer_rate, of: travellers, at_least: 95% }
      - { label: Searches at fares after 15 s, metric: new_share, of: facade, during: 15s..17s, at_most: 1% }
  - id: server
    title: One fares server hangs, and later another
    points: 20
    seeds: 1..3
    set: { run_for: 19s }
    faults:
      - { at: 2s..4s, for: 7s, pause: fares-1 }
      # The move is over by now, so this one hits real searches.
      - { at: 15s..16s, pause: fares-2 }
    goals:
      - { label: Real answers to searches, metric: full_answer_rate, of: search of travellers, during: 0s..18s, at_least: 100% }
      - { label: Real answers, metric: full_answer_rate, of: travellers, at_least: 99% }
      - { label: Searches at fares after 15 s, metric: new_share, of: facade, during: 15s..17s, at_least: 99% }
  - id: sale
    title: A sale opens, and payments falter
    points: 20
    seeds: 1..3
    set:
      run_for: 8s
      system.travellers.arrivals: poisson rate=75/s
      system.travellers.mix: { search: 20%, book: 80% }
    faults:
      - { during: 1s..6s, outage: payments, rate: 8% }
    goals:
      - { label: Successful bookings, metric: success_rate, of: book of travellers, at_least: 99% }
      - { label: Real answers to searches, metric: full_answer_rate, of: search of travellers, at_least: 99% }
  - id: cards
    title: Payments crawl and fail
    points: 20
    seeds: 1..3
    set: { run_for: 20s, system.travellers.mix: { search: 50%, book: 50% } }
    faults:
      - { during: 1s..9s, slow: payments, factor: 120 }
      # The first errors arrive too late, so a timeout does not tell whether a card was charged.
      - { during: 1s..2s, outage: payments, rate: 50% }
      - { during: 1s..2s, delay: payments -> website, by: 5500ms }
      - { at: 2s..3s, for: 2s, outage: payments }
    goals:
      - { label: Real answers to searches, metric: full_answer_rate, of: search of travellers, at_least: 99% }
      - { label: Cards charged twice, metric: double_effects, of: payments, is: 0 }
      - { label: Half-done bookings, metric: data_half_done, is: 0 }
      - { label: Bookings only partly cancelled, metric: sagas_broken, is: 0 }
      - { label: Charges still waiting at the end, metric: data_pending, at_most: 15 }
      - { label: Successful bookings after 16 s, metric: success_rate, of: book of travellers, during: 16s..20s, at_least: 95% }
hints:
  - >-
    Solve search and booking separately, and then look at the workers that they share. For each faulty release, ask
    what the rollout could measure to notice it.
  - >-
    A wrong fare is not an error, so only a comparison reveals it. The facade must hide one hung server, or the rollout
    blames the release. A charge that timed out may still succeed, so either finish that booking later or cancel all of it.
  - >-
    Put a canary on rollout, and choose the steps that begin with shadow. Put hedging on the line from facade to fares.
    Put shards on seats, and choose 4 shards. Add the saga, and put a bulkhead and a retry on the line from website to
    payments. Open the retry, click "More settings", and set "Retry on" to 500 and "Retry backoff" to 10ms..50ms.
explanation: |
  Shadow traffic finds wrong fares before anyone sees them, and a guarded canary finds a slow release while it has few
  users. Both delay the move. Guards cannot tell a bad server from a bad release, so the facade must try another server
  before their latency limit.

  A sale consists mostly of writes, and only shards add capacity for those.

  Slow payments occupy the workers that search needs. A topic takes the charge out of the request, and idempotency keys
  make its redelivery safe. Sales continue, but the airline confirms seats before it has the money.

  A bulkhead instead limits the workers that payments can occupy, and a saga cancels each failed booking. That loses
  sales during the outage. A cancellation is a call too, so an open circuit breaker would block it.
