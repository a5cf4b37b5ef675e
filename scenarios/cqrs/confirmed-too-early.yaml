orrery: 2
title: "Change data capture: the log is deleted before the checkpoint"
patterns: [cqrs, publish-subscribe]
terms: [change data capture, checkpoint]
story: >
  A change data capture connector reads a database's log and confirms its progress, so that the database can delete
  old entries. A client (customer) writes to a database (orders). The connector (capture) publishes the changes
  through a broker (news) to a read model (page). The connector confirms every second, but saves its own position, the
  checkpoint, only every five seconds. At 9 s it crashes and resumes from that checkpoint. If it has confirmed entries
  beyond the checkpoint, the database has deleted them, and the connector never recovers. Confirming only up to the
  checkpoint is safe. This bug was reported for the streaming database RisingWave.
result: >
  When the connector confirmed its published position, the read model applied
  {published: changes_applied of page during update..20s} changes after the restart. When it confirmed its checkpoint,
  the model applied {saved: changes_applied of page during update..20s}.
run_for: 20s
network: { preset: lan }

system:
  customer: { kind: client, arrivals: poisson rate=100/s, keys: uniform items=200, mix: { put: 100% }, calls: { orders: { timeout: 1s } } }
  orders: { kind: service, data: key-value, workers: 8, service_time: 1ms }
  capture: { kind: relay, subscribes_to: orders, publishes_to: news, reads: capture, commit_every: 5s, confirm_every: 1s }
  news: { kind: broker }
  page: { kind: read-model, subscribes_to: news, projection: { idempotent: true } }

variants:
  - { id: published, title: Confirm the published position, set: { system.capture.confirms: published } }
  - { id: saved, title: Confirm the checkpoint, set: { system.capture.confirms: saved } }

faults:
  - { id: update, at: 9s, crash: capture-1, for: 500ms }

expect:
  - { invariants: confirmed-is-checkpointed, is: violated, variant: published }
  - { invariants: no-lost-writes, of: capture, is: violated, variant: published }
  - { invariants: all, variant: saved }
  - { metric: truncated_log_reads, of: capture, at_least: 5, variant: published }
  - { metric: truncated_log_reads, of: capture, is: 0, variant: saved }
