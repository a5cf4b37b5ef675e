orrery: 2
title: A saga that publishes after its own write
run_for: 1s
system:
  user: { kind: client, operation: withdraw, calls: { shop: { timeout: 1s } } }
  shop:
    kind: service
    data: accounts
    calls: { cars: { timeout: 200ms }, news: { timeout: 200ms } }
    handles:
      withdraw: { steps: [{ call: cars, operation: deposit, undo: withdraw }, { call: news }] }
  cars: { kind: database, data: accounts }
  news: { kind: broker }
