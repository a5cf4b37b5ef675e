orrery: 2
title: "Message retention: a backlog expires during an outage"
patterns: [publish-subscribe]
terms: [retention, subscription, backlog]
story: >
  A Cloud Pub/Sub subscription stores unacknowledged messages only for its retention period. A publisher (till) sends
  messages to a topic (sales), whose subscriber (reporter) is down from 10 s to 40 s. With ten seconds of retention,
  the older part of the backlog of waiting messages expires before the subscriber returns, and neither side sees an
  error. With two minutes of retention the subscriber catches up completely. Retention must exceed the longest outage,
  including the time needed to notice it.
result: >
  The reporter lost {short: lost_messages of reporter} messages in the short-retention variant, and
  {long: lost_messages of reporter} in the long-retention variant.
run_for: 60s
network: { preset: lan }

system:
  till:
    kind: publisher
    publishes_to: sales
    arrivals: poisson rate=20/s
    keys: uniform items=1000
  sales: { kind: topic }
  reporter: { kind: subscriber, subscribes_to: sales, service_time: 5ms }

faults:
  - { id: switched-off, at: 10s, crash: reporter, for: 30s }

variants:
  - { id: short, title: Short retention, set: { system.reporter.retention: 10s } }
  - { id: long, title: Long retention, set: { system.reporter.retention: 2min } }

knobs:
  - { path: system.reporter.retention, label: Retention, range: 1s..2min }

expect:
  - { invariants: all }
  - { metric: lost_messages, of: reporter, at_least: 100, variant: short }
  - { metric: lost_messages, of: reporter, is: 0, variant: long }
