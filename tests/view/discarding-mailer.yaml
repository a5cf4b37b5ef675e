orrery: 1
title: A consumer discards messages while its provider fails
run_for: 6s
system:
  shop: { kind: publisher, arrivals: poisson rate=40/s, publishes_to: news }
  news: { kind: broker, initial_delay: 100ms }
  mailer: { kind: consumer, subscribes_to: news, start_from: earliest, max_attempts: 3, retry_backoff: 1ms..1ms, calls: { provider: { timeout: 100ms } } }
  provider: { kind: service, workers: 16 }
  web: { kind: client, arrivals: constant rate=100/s, calls: { gateway: { timeout: 2s } } }
  gateway: { kind: ambassador, calls: { api: { timeout: 200ms, retry: { max_attempts: 2 } } } }
  api: { kind: service }
faults:
  - { at: 1s, outage: provider, for: 3s }
  - { at: 1s, pause: api, for: 3s }
