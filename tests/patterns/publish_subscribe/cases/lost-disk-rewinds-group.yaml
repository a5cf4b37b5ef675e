# news-1 loses the log, so the committed offset skips the start of the new one. Then the coordinator loses the offsets
# and the generation, and the other consumer reads from the start.
orrery: 1
title: A consumer group starts anew after its coordinator has lost its disk
run_for: 10s
system:
  writer: { kind: publisher, publishes_to: news, arrivals: constant rate=20/s, request_timeout: 500ms }
  controller: { kind: controller }
  news:
    kind: broker
    count: 3
    partitions: 2
    offsets_replication: 1
    initial_delay: 100ms
    heartbeat: 200ms
    session: 1s
    calls: { controller: { timeout: 200ms, balance: leader } }
  reader: { kind: consumer, count: 2, subscribes_to: news, start_from: earliest, heartbeat: 300ms, session: 1500ms }
faults:
  - { at: 1500ms, crash: reader-1, for: 4s }
  - { at: 1600ms, crash: news-1, disk: lose, for: 100ms }
  - { at: 7s, crash: reader-1 }
  - { at: 7s, crash: news-3, disk: lose, for: 100ms }
  - { at: 7500ms, start: reader-2 }
expect:
  - { invariants: partition-order }
  - { invariants: partition-owner }
  - { invariants: no-lost-writes, is: violated }
accept: [repeated effects at reader, leader outages at news]
