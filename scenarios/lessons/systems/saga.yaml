orrery: 2
title: "Saga: a shop reserves a parcel and then charges a card"
patterns: [saga]
story: >
  For each order, a shop reserves a parcel at the warehouse and then has the bank charge a card. If it cannot finish,
  it undoes its steps.
run_for: 7900ms
network: { preset: lan }

system:
  customer:
    kind: client
    operation: put
    keys: increasing
    arrivals: constant rate=1/s
    calls:
      shop: { timeout: 2s }
  shop:
    kind: service
    calls:
      warehouse: { timeout: 300ms }
      bank: { timeout: 300ms }
    handles:
      put:
        steps:
          - { call: warehouse, operation: put, undo: delete }
          - { call: bank, operation: charge, undo: refund }
  warehouse:
    kind: service
    data: key-value
    workers: 2
    handles:
      put: { service_time: 100ms }
      delete: { service_time: 10ms }
  bank: { kind: service, service_time: 100ms, effects: true }

show: { layout: layers }
