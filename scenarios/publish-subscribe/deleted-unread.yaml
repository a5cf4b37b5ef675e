orrery: 2
title: "Log retention: messages expire before they are consumed"
patterns: [publish-subscribe]
terms: [retention, offset reset]
story: >
  Kafka's log retention deletes old messages whether or not they have been consumed. A producer (till) publishes to a
  topic (sales) that retains messages for ten seconds. The consumer (reporter) crashes at 10 s and stays down for
  30 s. When it returns, the message at its saved position, or offset, has been deleted. The offset reset policy
  decides where it resumes. The default policy, "latest", skips all waiting messages. The "earliest" policy resumes at
  the oldest message still stored. Only a retention period longer than the outage avoids losing messages.
result: >
  The reporter lost {latest: lost_messages of reporter} messages with a reset to latest and
  {earliest: lost_messages of reporter} with a reset to earliest. In the long-retention variant it lost
  {longer: lost_messages of reporter}.
run_for: 60s
network: { preset: lan }

system:
  till: { kind: publisher, publishes_to: sales, arrivals: poisson rate=50/s }
  sales: { kind: broker, partitions: 2, initial_delay: 200ms, retention: 10s }
  reporter: { kind: consumer, subscribes_to: sales, service_time: 2ms, session: 3s, heartbeat: 300ms }

faults:
  - { id: till-opens, at: 1s, start: till }   # after the reporter has joined: "latest" skips earlier messages
  - { id: reporter-down, at: 10s, crash: reporter, for: 30s }

variants:
  - { id: latest, title: Reset to latest, set: {} }
  - { id: earliest, title: Reset to earliest, set: { system.reporter.start_from: earliest } }
  - { id: longer, title: Long retention, set: { system.sales.retention: 1min } }

knobs:
  - { path: system.sales.retention, label: Retention, range: 1s..1min }

expect:
  - { invariants: all }
  - { event: offset_out_of_range, of: any reporter, after: reporter-down, within: 40s, variant: latest }
  - { metric: lost_messages, of: reporter, variant: earliest, at_least: 700 }
  - { metric: lost_messages, of: reporter, variant: latest, at_least: 1.2 times earliest }
  - { metric: lost_messages, of: reporter, is: 0, variant: longer }
