orrery: 1
title: A producer gives up after its retries, but spends none while it has no connection
run_for: 15s
system:
  shop: { kind: publisher, like: kafka, arrivals: constant rate=100/s, request.timeout.ms: 1000, retries: 0 }
  news: { kind: broker, like: kafka }
  mailer: { kind: consumer, subscribes_to: news, start_from: earliest }
faults:
  - { id: pause, during: 5s..8s, pause: news, enabled: false }
  - { id: kill, during: 5s..8s, kill: news, enabled: false }
  - { id: outage, during: 5s..8s, outage: news, enabled: false }
variants:
  - { id: paused, set: { faults.pause.enabled: true } }
  - { id: retried, set: { faults.pause.enabled: true, system.shop.retries: 1 } }
  - { id: killed, set: { faults.kill.enabled: true } }
  - { id: rejected, set: { faults.outage.enabled: true, system.shop.retries: 2 } }
expect:
  - { metric: reprocessed, of: mailer, is: 0 }
  - { metric: success_rate, of: shop, at_least: 99%, at_most: 99.9%, variant: paused }
  - { metric: success_rate, of: shop, is: 100%, variant: retried }
  - { metric: success_rate, of: shop, at_least: 99.9%, variant: killed }
  - { metric: success_rate, of: shop, at_most: 90%, variant: rejected }
