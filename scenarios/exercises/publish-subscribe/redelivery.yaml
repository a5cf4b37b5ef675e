orrery: 2
title: "Publish-subscribe exercise: redeliver in order"
patterns: [publish-subscribe]
story: >
  The subscribers fail one delivery in ten. Your topic must deliver those messages again, without letting later
  messages of the same key overtake them. The topic loses power once while messages wait.
run_for: 12s
network: { preset: lan, latency: 500us }

system:
  publisher:
    kind: client
    count: 2
    arrivals: constant rate=8/s
    keys: uniform items=3
    mix: { put: 100% }
    calls: { topic: { timeout: 400ms, retry: { max_attempts: 8, backoff: 20ms..200ms } } }
  topic:
    kind: program
    checks: [ordered-delivery]
    disk: { sync: uniform 20ms..40ms }
    calls: { billing: { timeout: 1s }, mailer: { timeout: 1s } }
  billing: &subscriber { kind: service, data: key-value, data_audit: true, workers: 8, service_time: uniform 1ms..10ms, error_rate: 10%, deduplicate: true }
  mailer: *subscriber

faults:
  - { id: publishers-stop, at: 4s, stop: publisher }
  - { during: 2s..2400ms, outage: billing }
  - { during: 0s..350ms, outage: mailer }
  - { at: 340ms, crash: topic, for: 10ms }

expect:
  - invariants: ordered-delivery
    hint: Repeat a delivery until the subscriber answers "ok", with the same id each time. Send the next message of a
      key only after that. After a restart, deliver what your log still holds.
  - metric: success_rate
    of: publisher
    at_least: 98%
    hint: Reply "ok" to each publication once it is safe on your disk. Do not wait for the subscribers.
  - metric: goodput
    of: publisher
    during: 2100ms..2400ms
    at_least: 2/s
    hint: A subscriber is unavailable here. Acknowledge each publication once it is on your disk, without waiting for
      its delivery.

stage: true
