orrery: 2
title: "Publish-subscribe exercise: survive your own crashes"
patterns: [publish-subscribe]
story: >
  The machine of your topic loses power five times, twice with a stalled disk, while mailer has a backlog. No
  acknowledged message may be lost, and none may be stored twice.
run_for: 9s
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
  - { during: 500ms..3s, crash: mailer }
  - { during: 1000ms..1300ms, stall: topic }
  - { at: 1290ms, crash: topic, for: 30ms }
  - { during: 2000ms..2300ms, stall: topic }
  - { at: 2290ms, crash: topic, for: 30ms }
  - { at: 2600ms..2725ms, crash: topic, for: 30ms }
  - { at: 3200ms..3325ms, crash: topic, for: 30ms }
  - { at: 3600ms..3725ms, crash: topic, for: 30ms }
  - { id: publishers-stop, at: 4s, stop: publisher }

expect:
  - invariants: ordered-delivery
    hint: This stage adds crashes of your node. Sync a publication before you acknowledge it, and deliver it with the
      same id after a restart.
  - metric: success_rate
    of: publisher
    at_least: 98%
    hint: Reply "ok" to each publication once it is safe on your disk. Do not wait for the subscribers.
  - metric: goodput
    of: publisher
    during: 600ms..3s
    at_least: 2/s
    hint: A subscriber is unavailable here. Acknowledge each publication once it is on your disk, without waiting for
      its delivery.

stage: true
