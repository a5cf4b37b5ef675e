orrery: 1
title: "Call records: a Kafka broker crashes, then the raters are redeployed"
run_for: 70s

system:
  mediation:
    kind: publisher
    count: 2
    publishes_to: kafka/cdrs
    arrivals: poisson rate=25/s
    keys: uniform items=4000
    acks: all
    request_timeout: 3s
    linger: 20ms
  kafka:
    kind: broker
    count: 3
    topics: [cdrs, rejects]
    partitions: 6
    replication_factor: 3
    min_in_sync: 2
    session: 6s
    lag_max: 10s
    calls: { kraft: { timeout: 1s } }
  kraft: { kind: controller, count: 3, election_timeout: 1s..2s, heartbeat: 250ms }
  rater:
    kind: consumer
    count: 3
    subscribes_to: kafka/cdrs
    start_from: earliest
    service_time: lognormal median=12ms sigma=0.3
    session: 10s
    heartbeat: 2s
    request_timeout: 3s
    commit_every: 2s
    max_attempts: 5
    retry_backoff: 100ms..1s
    dead_letters_to: kafka/rejects
    calls:
      usage-db: { timeout: 300ms, operation: add, balance: leader }
  fraud-screen:
    kind: consumer
    subscribes_to: kafka/cdrs
    start_from: earliest
    service_time: 4ms
    session: 10s
    request_timeout: 3s
    commit_every: 5s
  usage-db: { kind: database, count: 2, service_time: 2ms, deduplicate: true }

faults:
  - { id: broker-down, at: 18s, crash: kafka-2, for: 16s }
  - { id: deploy, at: 45s, rolling-restart: rater, how: stop, down: 2s, gap: 2s }

expect:
  - { invariants: all }
  - { metric: lost_messages, of: rater, is: 0 }
