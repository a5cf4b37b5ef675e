orrery: 2
title: "Dual write: a shop stores each order and then publishes it"
patterns: [publish-subscribe]
story: >
  A shop stores each order in its database (orders), and then publishes it to a broker. A consumer (billing) reads the
  message and has the bank charge the customer's card.
run_for: 9900ms
network: { preset: lan }

system:
  customer:
    kind: client
    operation: put
    keys: increasing
    arrivals: constant rate=1/s
    calls:
      shop: { timeout: 1s }
  shop:
    kind: service
    calls:
      orders: { timeout: 300ms }
      broker: { timeout: 300ms }
    handles:
      put: { steps: [orders, { call: broker, on_failure: ignore }] }
  orders: { kind: database, count: 1, deduplicate: true }
  broker: { kind: broker, partitions: 1, initial_delay: 0ms }
  billing:
    kind: consumer
    subscribes_to: broker
    start_from: earliest
    static_members: true
    calls:
      bank: { timeout: 1s }
  bank: { kind: service, service_time: 200ms, effects: true }

show: { layout: layers }
