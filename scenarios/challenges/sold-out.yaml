orrery-challenge: 2
x-copy: 19eb5d959d27561d of c90549487baa92bf  # keeps the digest that stored grades cite
title: Sold out
minutes: 15
brief: |
  You run a ticket shop. Checkout stores each order, has the ticket mailed, and credits loyalty points. Other companies
  run mail and loyalty, and whenever one of them has trouble, you stop selling.

  Fans need an answer at once. Every order must get exactly one ticket and one credit. These may be late, but only if
  their own provider has trouble.
start:
  run_for: 20s
  system:
    fans: { kind: client, operation: put, keys: increasing, arrivals: constant rate=20/s, calls: { checkout: { timeout: 2s } } }
    checkout:
      kind: service
      workers: 8
      calls:
        orders: { timeout: 1s }
        mail: { timeout: 1s }
        loyalty: { timeout: 1s }
    orders: { kind: database }
    mail: { kind: service, workers: 8, service_time: uniform 60ms..100ms, effects: true }
    loyalty: { kind: service, workers: 8, service_time: uniform 20ms..40ms, effects: true }
fixed: [orders, mail, loyalty]
budget: 9
best_price: 7
parts:
  - { id: retry, price: 1, at: [checkout -> mail, checkout -> loyalty] }
  - { id: more-workers, price: 1, at: [checkout] }
  - id: sales-topic
    name: Topic
    help: Announce each sale, and call no provider
    price: 2
    at: [checkout]
    set:
      system.sales: { kind: topic }
      system.checkout.calls: { orders: { timeout: 1s }, sales: { timeout: 1s } }
  - id: shared-subscriber
    name: Subscriber for both
    help: Read a topic, and call both providers
    price: 3
    at: [sales]
    set:
      system.fulfilment:
        { kind: subscriber, subscribes_to: sales, workers: 8, retry_backoff: 500ms..2s, calls: { mail: { timeout: 1s }, loyalty: { timeout: 1s } } }
  - id: mail-subscriber
    name: Subscriber for mail
    help: Read a topic, and call mail
    price: 2
    at: [sales, mail]
    set:
      system.mailer: { kind: subscriber, subscribes_to: sales, workers: 2, retry_backoff: 500ms..2s, calls: { mail: { timeout: 1s } } }
  - id: loyalty-subscriber
    name: Subscriber for loyalty
    help: Read a topic, and call loyalty
    price: 2
    at: [sales, loyalty]
    set:
      system.crediter: { kind: subscriber, subscribes_to: sales, workers: 8, retry_backoff: 500ms..2s, calls: { loyalty: { timeout: 1s } } }
  - { id: idempotency-keys, price: 1, at: [mail, loyalty] }
  - { id: circuit-breaker, price: 1, at: [checkout -> mail, checkout -> loyalty] }
settings:
  - { path: system.mailer.workers, label: Workers of mailer, range: 1..200 }
  - { path: system.crediter.workers, label: Workers of crediter, range: 1..200 }
goals:
  - { label: Successful orders, metric: success_rate, of: fans, at_least: 99% }
  - { label: Slowest 1% of the orders, metric: latency, stat: p99, of: fans, at_most: 300ms }
  - { label: Tickets sent twice, metric: double_effects, of: mail, at_most: 0 }
  - { label: Points credited twice, metric: double_effects, of: loyalty, at_most: 0 }
stages:
  - id: calm
    title: An ordinary day
    points: 10
    seeds: 1..3
    set: { run_for: 10s }
    goals:
      - { label: Tickets sent, metric: effects, of: mail, at_least: 190 }
      - { label: Orders credited, metric: effects, of: loyalty, at_least: 190 }
  - id: mail-down
    title: Mail is down
    points: 30
    seeds: 1..3
    faults:
      - { during: 3s..9s, outage: mail }
    goals:
      - { label: Tickets sent, metric: effects, of: mail, at_least: 390 }
      - { label: Orders credited while mail is down, metric: effects, of: loyalty, during: 3s..9s, at_least: 110 }
  - id: rush
    title: A tour goes on sale
    points: 30
    seeds: 1..3
    set: { run_for: 12s }
    faults:
      - { during: 2s..4s, overload: fans, factor: 10 }
    goals:
      - { label: Tickets sent, metric: effects, of: mail, at_least: 580 }
      - { label: Orders credited during the rush, metric: effects, of: loyalty, during: 2s..4s, at_least: 350 }
  - id: loyalty-late
    title: Loyalty answers too late
    points: 30
    seeds: 1..3
    faults:
      - { during: 3s..9s, slow: loyalty, factor: 50 }
    goals:
      - { label: Tickets sent while loyalty is slow, metric: effects, of: mail, during: 3s..9s, at_least: 110 }
      - { label: Orders credited, metric: effects, of: loyalty, at_least: 390 }
hints:
  - Watch checkout while mail is down. Which of its three calls must finish before a fan gets an answer?
  - Checkout can announce a sale and move on. Each provider then needs a backlog of its own, and enough workers to clear it. A call that timed out may still have taken effect.
  - >-
    Put a topic on checkout. Put the subscriber for mail and the subscriber for loyalty on sales. Open the subscriber
    for mail, and set "Workers of mailer" to 8, as many as mail has. Put idempotency keys on loyalty.
explanation: |
  This is publish/subscribe. Checkout publishes each sale once, and does not know who reads it. The topic keeps a
  backlog for each subscription, so an outage or a rush delays only the provider that cannot keep up. One subscriber for
  both providers would tie them together again.

  A subscriber's workers set the pace. Too few never clear the backlog, and too many flood the provider.

  The topic redelivers a message until it is acknowledged, so a timeout can repeat work that was done. Idempotency keys
  make that harmless. A real shop would use them for mail too. You also have a broker to operate, and checkout can no
  longer tell a fan that the ticket has been sent.
