# The account pays for three bookings. The service refuses each later withdrawal, and must release the car.
orrery: 1
title: A service with data undoes its steps when its own write is refused
run_for: 5500ms
system:
  user: { kind: client, operation: withdraw, value: 10, keys: uniform items=1, arrivals: constant rate=1/s,
          calls: { shop: { timeout: 500ms } } }
  shop:
    kind: service
    data: accounts
    initial_balance: 30
    calls: { cars: { timeout: 200ms } }
    handles:
      withdraw: { steps: [{ call: cars, operation: deposit, undo: withdraw }] }
  cars: { kind: database, data: accounts, initial_balance: 0 }
expect:
  - { invariants: all-or-undone }
  - { metric: sagas_done, of: shop, is: 3 }
  - { metric: sagas_undone, of: shop, is: 2 }
