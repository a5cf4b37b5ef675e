orrery: 2
title: "Exactly-once processing: transactions prevent duplicate invoices"
patterns: [publish-subscribe]
terms: [exactly-once, Kafka transaction, read-committed]
story: >
  Kafka transactions provide exactly-once processing: each input message affects the output once, even after a crash.
  A producer (shop) publishes to an input topic (orders). Three processors (biller) turn each order into an invoice on
  an output topic (invoices), which a final consumer (post) reads. Two processors crash in mid-batch, shortly after
  8 s and 14 s. Without transactions, the processors that take over publish some invoices again. A transaction saves
  both the invoices and the processor's position in the input, or neither. The final consumer must use read-committed
  mode, which hides the invoices of unfinished and aborted transactions. Otherwise it still sees duplicates.
result: >
  The post consumer processed {after: reprocessed of post} duplicate invoices without transactions,
  {transaction: reprocessed of post} with transactions and read-committed, and {careless: reprocessed of post} with
  read-uncommitted.
run_for: 25s
network: { preset: lan }

system:
  shop:
    kind: publisher
    publishes_to: orders
    arrivals: burst rate=10000/s size=100 every=1s
    keys: uniform items=500
  orders: { kind: broker, partitions: 6, initial_delay: 200ms }
  biller:
    kind: consumer
    count: 3
    subscribes_to: orders
    start_from: earliest
    publishes_to: invoices
    service_time: exponential mean=15ms
    batch: 50
    session: 2s                        # Kafka's default: 45 s
    heartbeat: 300ms
    transaction_timeout: 3s            # Kafka's default: 60 s
  invoices: { kind: broker, partitions: 6, initial_delay: 200ms }
  post: { kind: consumer, subscribes_to: invoices, start_from: earliest, service_time: 1ms, isolation: read-committed }

faults:
  - { id: biller-dies, at: 8300ms, crash: biller-2, for: 5s }
  - { id: another-dies, at: 14300ms, crash: biller-3, for: 5s }

variants:
  - { id: after, title: No transactions, set: { system.biller.commit: after } }
  - { id: transaction, title: Transactions with read-committed, set: { system.biller.commit: with-results } }
  - { id: careless, title: Transactions with read-uncommitted, set: { system.biller.commit: with-results, system.post.isolation: read-uncommitted } }

knobs:
  - { path: system.biller.batch, label: Maximum batch size, values: [1, 10, 50, 500] }
  - { path: system.biller.transaction_timeout, label: Transaction timeout, values: [1s, 3s, 10s] }

expect:
  - { invariants: all }
  - { metric: reprocessed, of: post, at_least: 1, variant: after }
  - { metric: reprocessed, of: post, is: 0, variant: transaction }
  - { metric: reprocessed, of: post, at_least: 1, variant: careless }
  - { metric: lost_messages, of: biller, is: 0 }
