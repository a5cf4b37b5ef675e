orrery: 1
title: A breaker counts its own limits' rejections only with local-rejection
run_for: 3s
system:
  user:
    kind: client
    arrivals: constant rate=100/s
    calls:
      api:
        timeout: 1s
        breaker: { on: 5xx local-rejection, window: { calls: 20 }, wait_open: 500ms }
        bulkhead: { max_concurrent: 2, max_pending: 0 }
  api: { kind: service, workers: 10, service_time: 100ms }
variants:
  - { id: bulkhead }
  - { id: endpoint, set: { system.user.calls.api.breaker.per: endpoint } }
  - { id: limiter, set: { system.user.calls.api.rate_limit: cycles limit=1 every=1s wait=0ms } }
  - { id: outside, set: { system.user.calls.api.retry: {}, system.user.calls.api.order: breaker retry bulkhead } }
  - { id: ignored, set: { system.user.calls.api.breaker.on: 5xx } }
expect:
  - { invariants: all }
  - { metric: trips, of: user, is: 1, variant: bulkhead }
  - { metric: trips, of: user, is: 1, variant: endpoint }
  - { metric: trips, of: user, is: 1, variant: limiter }
  - { metric: trips, of: user, is: 1, variant: outside }
  - { metric: trips, of: user, is: 0, variant: ignored }
accept: [failed requests at user]
