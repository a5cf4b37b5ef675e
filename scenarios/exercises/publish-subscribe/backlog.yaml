orrery: 2
title: "Publish-subscribe exercise: keep retrying"
patterns: [publish-subscribe]
story: >
  Billing returns errors for 5 s. The disk stalls until publishers retry, and the topic loses power, once after the
  last publication.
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
  - { id: outage, during: 1500ms..6500ms, outage: billing }
  - { during: 200ms..1000ms, stall: topic }
  - { at: 990ms, crash: topic, for: 30ms }
  - { at: 2s, stop: publisher }
  - { at: 2500ms, crash: topic, for: 30ms }

expect:
  - invariants: ordered-delivery
  - metric: success_rate
    of: publisher
    at_least: 90%
    hint: Reply "ok" to each publication, and to its retries, once it is safe on your disk.
  - metric: requests
    of: billing
    during: 4900ms..5420ms
    at_least: 1
    hint: Billing has a backlog. Retry a failed delivery within 500 ms, also after a restart.
  - metric: requests
    of: billing
    during: 5420ms..5940ms
    at_least: 1
    hint: Billing has a backlog. Retry a failed delivery within 500 ms, also after a restart.
  - metric: requests
    of: billing
    during: 5940ms..6460ms
    at_least: 1
    hint: Billing has a backlog. Retry a failed delivery within 500 ms, also after a restart.

stage: true
