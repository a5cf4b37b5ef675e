# The first attempt empties the account, and its reply is late. The retry is refused, but the money must be refunded.
orrery: 1
title: A saga undoes a step whose retry was refused after a timeout
run_for: 9s
system:
  user: { kind: client, operation: pay, value: 10, arrivals: constant rate=12/min, calls: { shop: { timeout: 3s } } }
  shop:
    kind: service
    calls: { bank: { timeout: 500ms, idempotent: false, retry: { non_idempotent: always } } }
    handles:
      pay: { steps: [{ call: bank, operation: withdraw, undo: deposit }] }
  bank: { kind: database, data: accounts, initial_balance: 10, deduplicate: true }
faults:
  - { during: 5s..5100ms, delay: bank -> shop, by: 700ms }
expect:
  - { invariants: all-or-undone }
  - { metric: sagas_undone, of: shop, at_least: 1 }
