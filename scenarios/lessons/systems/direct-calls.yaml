orrery: 2
title: "Direct calls: an order needs billing and shipping to be up"
patterns: [timeout]
story: >
  A shop calls billing and then shipping for each order, and confirms the order only if both respond.
run_for: 12s
network: { preset: lan }

system:
  customer:
    kind: client
    arrivals: closed think=uniform 400ms..1s
    calls:
      shop: { timeout: 1s }
  shop:
    kind: service
    workers: 4
    calls:
      billing: { timeout: 300ms }
      shipping: { timeout: 300ms }
  billing: { kind: service, service_time: 50ms }
  shipping: { kind: service, service_time: 150ms }

expect:
  - { invariants: all }

show: { layout: layers }
