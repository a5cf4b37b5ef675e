orrery: 1
title: A message that nobody can do
patterns: [publish-subscribe]
story: >
  One order in fifty has an address that no parcel service accepts. The order is sent back and handed out again at once,
  for ever, and each new one of its kind joins the circle, until the packers do hardly anything else. Put aside after five attempts, such
  an order costs five attempts; it goes to a topic of its own, to which a clerk has subscribed who telephones the customer.
result: >
  In the last ten seconds {for-ever: handled of packer during 50s..60s} orders were packed where the bad ones came back for ever, and
  {put-aside: handled of packer during 50s..60s} where they were put aside; there the clerk has seen to {put-aside: handled of clerk}.
run_for: 60s
network: { preset: lan }

system:
  shop:
    kind: publisher
    publishes_to: orders
    arrivals: poisson rate=100/s
    keys: uniform items=10000
  orders: { kind: topic }
  packer:
    kind: subscriber
    count: 3
    subscribes_to: orders
    service_time: 20ms
    max_outstanding: 10
    poison: 2%
  unpackable: { kind: topic }
  clerk: { kind: subscriber, subscribes_to: unpackable, service_time: 250ms }

variants:
  - { id: for-ever, title: handed out for ever, set: { system.packer.max_attempts: 0 } }
  - { id: put-aside, title: put aside after five attempts, set: { system.packer.max_attempts: 5, system.packer.dead_letters_to: unpackable } }

knobs:
  - { path: system.packer.poison, label: Bad orders, range: 0%..10% }
  - { path: system.packer.retry_backoff, label: Pause, values: [0ms..0ms, 100ms..1s, 1s..60s] }

expect:
  - { invariants: all }
  - { metric: handled, of: packer, during: 50s..60s, variant: put-aside, at_least: 2 times for-ever }
  - { event: dead_lettered, of: any orders, after: 0s, within: 20s, variant: put-aside }
  - { metric: handled, of: clerk, at_least: 20, variant: put-aside }
