orrery: 1
title: A closed loop without pauses neither stops the clock nor floods a killed service
run_for: 1s
system:
  user:
    kind: client
    arrivals: closed outstanding=1 think=0ms
    calls:
      shop: { timeout: 200ms, retry: { max_attempts: 10, backoff: 0ms..0ms } }
  shop: { kind: service, service_time: 5ms, beside: user }
faults:
  - { at: 200ms, kill: shop, for: 500ms }
expect:
  - { metric: calls, of: user, during: 210ms..700ms, at_least: 40, at_most: 50 }
  - { metric: success_rate, of: user, during: 720ms..1s, at_least: 100% }
accept: [failed requests at user]
