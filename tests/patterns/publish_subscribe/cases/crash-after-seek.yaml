orrery: 1
title: A seek undoes acknowledgements on the disk, too
run_for: 60s
system:
  news: { kind: topic }
  shop: { kind: publisher, publishes_to: news, arrivals: poisson rate=20/s }
  mailer: { kind: subscriber, subscribes_to: news, exactly_once: true, service_time: 20ms, max_in_flight: 5 }
faults:
  - { at: 20s, seek: mailer, back: 15s }
  - { at: 21s, crash: news, for: 1s }
expect:
  - { invariants: all }
  - { metric: handled, of: mailer, during: 55s..60s, at_least: 1 }
  - { metric: reprocessed, of: mailer, at_least: 250 }
