# What a student does with the last hint of each shipped challenge, step by step.
#
#   add, on, choose             Drag a tile to a card or a line, or without `on` click it. Choose from the list, if any.
#   open, click, field, enter   Click a part of the design, and perhaps a button of its form. Type into a field.
#
# Each value is a quotation from the hint, and all of a step come from one sentence.
election-night:
  - { add: autoscaler on CPU }
  - { open: autoscaler, field: Target for the CPU, enter: 35% }
  - { open: autoscaler, field: Wait before scaling down, enter: 30 s }
  - { add: smaller image }
  - { add: readiness probe }
  - { add: delayed shutdown }
exchange-rates:
  - { add: leader election with fencing, on: updater }
  - { open: leader election, field: Lease duration, enter: 8 s }
flu-season:
  - { add: shards, on: samples }
  - { add: shards, on: samples }
  - { open: Settings, field: Placement, enter: slots }
  - { open: Settings, field: Consecutive samples that share a hash, enter: 15 }
friday-night:
  - { add: circuit breaker, on: eta -> maps }
  - { add: fallback, on: eta -> maps }
  - { add: standby, on: database, choose: synchronous commit }
  - { add: timeout, on: trips -> database }
  - { add: retry, on: trips -> database }
  - { add: load shedding, on: gateway }
last-mainframe:
  - { add: canary, on: rollout, choose: shadow }
  - { add: hedging, on: facade -> fares }
  - { add: shards, on: seats, choose: 4 shards }
  - { add: saga }
  - { add: bulkhead, on: website -> payments }
  - { add: retry, on: website -> payments }
  - { open: retry, click: More settings, field: Retry on, enter: 500 }
  - { open: retry, field: Retry backoff, enter: 10ms..50ms }
lunch-rush:
  - { add: circuit breaker, on: app -> ratings }
moving-day:
  - { add: facade }
  - { add: change capture }
  - { add: reverse replication }
  - { add: canary, on: rollout, choose: shadow }
  - { open: canary, field: Guards latency, enter: 100 ms }
old-checkout:
  - { add: ambassador, on: checkout -> tax }
  - { open: ambassador, field: Timeout of each attempt at tax, enter: 400 ms }
  - { add: retry budget, on: tax-proxy -> tax }
parcel-peak:
  - { add: topic, on: depot -> texts }
  - { add: read model, on: parcels, choose: 4 instances }
  - { add: hedging, on: depot -> addresses }
  - { open: hedging, field: Hedge delay, enter: 300 ms }
payday:
  - { add: outbox }
  - { add: idempotency keys, on: bank }
  - { add: dead letters, on: payer }
  - { add: retry, on: payer -> bank }
  - { open: retry, field: Retry max attempts, enter: 6 }
  - { add: leader election, on: reporter }
sold-out:
  - { add: topic, on: checkout }
  - { add: subscriber for mail, on: sales }
  - { add: subscriber for loyalty, on: sales }
  - { open: subscriber for mail, field: Workers of mailer, enter: 8 }
  - { add: idempotency keys, on: loyalty }
the-auditor:
  - { add: event store, on: accounts }
  - { add: version check, on: wallet }
  - { add: stable event ids, on: wallet }
  - { add: snapshots, on: wallet }
window-shoppers:
  - { add: read model }
  - { add: version tokens, on: agents }
  - { add: More instances, on: pages }
  - { add: Retry elsewhere, on: router -> pages }
