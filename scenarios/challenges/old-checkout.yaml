orrery-challenge: 2
x-copy: 551239f5b6884fe4 of 75a279e6e18089ed  # keeps the digest that stored grades cite
title: The checkout that nobody can change
minutes: 15
brief: |
  Your supermarket's checkout software came from a vendor that no longer exists. For each sale, it asks a provider for
  the tax and then charges a card. Whenever one of the three tax servers fails, a third of the sales fail too.

  Keep selling, and never charge a card twice. The provider will end your contract if you flood it during an outage.
start:
  run_for: 20s
  system:
    tills: { kind: client, arrivals: poisson rate=30/s, calls: { checkout: { timeout: 3s } } }
    checkout:
      kind: service
      count: 2
      workers: 32
      calls:
        tax: { timeout: 2s }
        cards: { timeout: 2s }
    tax: { kind: service, count: 3, workers: 8, service_time: uniform 10ms..20ms }
    cards: { kind: service, workers: 32, service_time: uniform 10ms..20ms, effects: true }
fixed: [checkout, tax, cards]
budget: 6
best_price: 3
parts:
  - { id: more-instances, price: 2, at: [checkout] }
  - { id: more-workers, price: 1, at: [checkout] }
  - id: till-retry
    name: Repeat the sale
    help: Cashiers try a failed sale again
    price: 1
    at: [tills -> checkout]
    set: { system.tills.calls.checkout.retry: { max_attempts: 3 } }
  - { id: ambassador, price: 2, at: [checkout -> tax, checkout -> cards] }
  - { id: fallback, price: 1 }
  - { id: hedging, price: 1 }
  - { id: retry-budget, price: 1 }
  - { id: circuit-breaker, price: 2 }
settings:
  - { path: system.tax-proxy.calls.tax.timeout, label: Timeout of each attempt at tax, range: 20ms..2s }
goals:
  - { label: Cards charged twice, metric: double_effects, of: cards, at_most: 0 }
stages:
  - id: calm
    title: An ordinary morning
    points: 10
    seeds: 1..3
    set: { run_for: 10s }
    goals:
      - { label: Correct sales, metric: full_answer_rate, of: tills, at_least: 99% }
  - id: frozen
    title: One tax server freezes
    points: 30
    seeds: 1..3
    faults:
      - { during: 4s..20s, pause: tax-2 }
    goals:
      - { label: Correct sales, metric: full_answer_rate, of: tills, at_least: 95% }
      - { label: Slowest 1% of the sales, metric: latency, stat: p99, of: tills, at_most: 1s }
  - id: saturday
    title: Both providers are slow, and one server is down
    points: 35
    seeds: 1..3
    faults:
      - { during: 4s..20s, slow: tax, factor: 15 }
      - { during: 4s..20s, slow: cards, factor: 15 }
      - { during: 6s..20s, outage: tax-3 }
    goals:
      - { label: Correct sales, metric: full_answer_rate, of: tills, at_least: 95% }
  - id: outage
    title: All tax servers fail
    points: 25
    seeds: 1..3
    faults:
      - { during: 3s..13s, outage: tax }
    goals:
      - { label: Load on the failing provider, metric: arrival_rate, of: tax, during: 3s..13s, at_most: 42/s }
      - { label: Correct sales afterwards, metric: full_answer_rate, of: tills, during: 16s..20s, at_least: 95% }
hints:
  - Watch the second stage. Two tax servers are healthy, but the checkout never tries again. Where else could that logic run?
  - A proxy beside the checkout can repeat a call. Which call is safe to repeat, and how long does it take on a slow day?
  - >-
    Put an ambassador on the line from checkout to tax. Open the ambassador, and set "Timeout of each attempt at tax" to
    400 ms. Then put a retry budget on the line from tax-proxy to tax.
explanation: |
  An ambassador is a proxy beside each instance of an application. It adds timeouts, retries and outlier detection
  without a change to the code. A tax lookup is safe to repeat. A charge is not, because a call that times out may
  still succeed.

  The timeout must be longer than a slow answer, and short enough to leave time for a second attempt. When all servers
  fail, retries only multiply the load, so a retry budget or a circuit breaker must stop them.

  The costs are another hop in each call, and another process to run and configure.
