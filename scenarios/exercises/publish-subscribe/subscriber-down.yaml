orrery: 2
title: "Publish-subscribe exercise: outlast a subscriber"
patterns: [publish-subscribe]
story: >
  Each subscriber is down for two seconds. The other must keep receiving messages, and the one that was down must
  catch up. The topic loses power once while messages wait.
run_for: 11s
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
  billing: &subscriber { kind: service, data: key-value, data_audit: true, workers: 8, service_time: uniform 1ms..10ms, deduplicate: true }
  mailer: *subscriber

faults:
  - { id: mailer-down, during: 500ms..2500ms, crash: mailer }
  - { id: billing-down, during: 4s..6s, crash: billing }
  - { id: publishers-stop, at: 6500ms, stop: publisher }
  - { at: 720ms, crash: topic, for: 10ms }

expect:
  - invariants: ordered-delivery
    hint: Keep a position for each subscriber, and advance it only when that subscriber has answered "ok". The
      backlog must survive your own restart.
  - metric: success_rate
    of: publisher
    at_least: 98%
    hint: Reply "ok" to each publication once it is safe on your disk. Do not wait for the subscribers.
  - event: value_stored
    of: billing
    during: mailer-down + 500ms..mailer-down.end
    at_least: 12
    hint: The other subscriber is down, but billing is healthy. Deliver to each subscriber independently.
  - event: value_stored
    of: mailer
    during: billing-down + 500ms..billing-down.end
    at_least: 12
    hint: The other subscriber is down, but mailer is healthy. Deliver to each subscriber independently.
  - metric: goodput
    of: publisher
    during: billing-down + 500ms..billing-down.end
    at_least: 8/s
    hint: A subscriber is unavailable here. Acknowledge each publication once it is on your disk, without waiting for
      its delivery.

stage: true
