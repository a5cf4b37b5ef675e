orrery: 2
title: "Offset commits: at-most-once or at-least-once"
patterns: [publish-subscribe]
terms: [offset commit, at-most-once, at-least-once, offset, auto-commit, consumer]
story: >
  A Kafka consumer fetches messages in batches. It saves how far it has read, its offset, with an offset commit. Two
  producers (shop) publish orders to a broker, and three consumers (mailer) send one email per order. Shortly after
  8 s and again after 14 s, a consumer crashes in the middle of a batch. Another consumer resumes from the last
  committed offset. Committing before processing is at-most-once: the rest of the batch is lost. Committing afterwards
  is at-least-once: part of the batch is repeated. Auto-commit saves the offset every five seconds, so all emails
  since the last commit are sent again.
result: >
  Committing before processing lost {before: lost_messages of mailer} emails. Committing afterwards sent
  {after: reprocessed of mailer} duplicates, and auto-commit sent {automatic: reprocessed of mailer}.
run_for: 20s
network: { preset: lan }

system:
  shop:
    kind: publisher
    count: 2
    publishes_to: broker
    arrivals: burst rate=10000/s size=50 every=1s
    keys: uniform items=500
  broker:
    kind: broker
    partitions: 6
    initial_delay: 200ms
  mailer:
    kind: consumer
    count: 3
    subscribes_to: broker
    start_from: earliest
    service_time: exponential mean=8ms
    batch: 50
    session: 2s                        # Kafka's default: 45 s
    heartbeat: 300ms
    max_poll_interval: 5s

faults:
  - { id: mailer-dies, at: 8130ms, crash: mailer-2, for: 5s }
  - { id: another-dies, at: 14130ms, crash: mailer-3, for: 5s }

variants:
  - { id: before, title: Commit before processing, set: { system.mailer.commit: before } }
  - { id: after, title: Commit after processing, set: { system.mailer.commit: after } }
  - { id: automatic, title: Auto-commit, set: { system.mailer.commit_every: 5s } }

knobs:
  - { path: system.mailer.batch, label: Maximum batch size, values: [1, 10, 50, 500] }
  - { path: system.mailer.session, label: Session timeout, range: 1s..10s }

expect:
  - { invariants: all }
  - { metric: lost_messages, of: mailer, at_least: 1, variant: before }
  - { metric: reprocessed, of: mailer, is: 0, variant: before }
  - { metric: reprocessed, of: mailer, at_least: 1, variant: after }
  - { metric: lost_messages, of: mailer, is: 0, variant: after }
  - { metric: reprocessed, of: mailer, variant: automatic, at_least: 1.5 times after }
  - { metric: lost_messages, of: mailer, is: 0, variant: automatic }
  - { event: rebalance_ended, of: any broker, after: mailer-dies, within: 4s }
