orrery: 1
title: A seek undoes acknowledgements that wait for the disk
run_for: 5s
system:
  news: { kind: topic }
  shop: { kind: publisher, publishes_to: news, arrivals: poisson rate=500/s }
  mailer: { kind: subscriber, subscribes_to: news, exactly_once: true, max_in_flight: 5 }
faults:
  - { at: 2s, seek: mailer, back: 1s }
expect:
  - { invariants: all }
  - { metric: handled, of: mailer, during: 4s..5s, at_least: 1 }
accept: [repeated effects at mailer]
