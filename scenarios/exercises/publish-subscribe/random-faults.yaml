orrery: 2
title: "Publish-subscribe exercise: survive faults at your own steps"
patterns: [publish-subscribe]
story: >
  The topic loses power just after it replies, delivers or begins a sync, and deliveries fail.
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
    trigger: { fault: crash, reply: 10%, send: 3%, sync: 3%, for: 30ms, during: 0s..3s, times: 8 }
    disk: { sync: uniform 20ms..40ms }
    calls: { billing: { timeout: 1s }, mailer: { timeout: 1s } }
  billing: &subscriber { kind: service, data: key-value, data_audit: true, workers: 8, service_time: uniform 1ms..10ms, error_rate: 5%, deduplicate: true }
  mailer: *subscriber

faults:
  - { at: 3s, stop: publisher }

expect:
  - invariants: ordered-delivery
  - metric: success_rate
    of: publisher
    at_least: 90%
    hint: Reply "ok" to each publication, and to its retries, once it is safe on your disk.

stage: true
