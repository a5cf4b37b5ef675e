orrery: 1
title: The reads of two services saturate a database
run_for: 6s
network: { preset: wan, regions: [us-east, eu-west] }
call_defaults: { timeout: 1s, retry: { max_attempts: 2 } }
system:
  user: { kind: client, on: us-east, arrivals: poisson rate=60/s, keys: uniform items=20, mix: { browse: 95%, edit: 5% }, calls: { web: {} } }
  partner: { kind: client, on: us-east, arrivals: poisson rate=15/s, keys: uniform items=20, mix: { get: 100% }, calls: { api: {} } }
  web:
    kind: service
    on: us-east
    workers: 64
    calls: { db: { balance: leader } }
    handles:
      browse: { steps: [{ call: db, operation: get }] }
      edit: { steps: [{ call: db, operation: put }] }
  api: { kind: service, on: us-east, workers: 64, calls: { db: { balance: leader } } }
  db: { kind: database, on: us-east, count: 2, workers: 1, service_time: 20ms, deduplicate: true }
expect:
  - { metric: success_rate, of: user, at_least: 99% }
  - { metric: success_rate, of: partner, at_least: 99% }
