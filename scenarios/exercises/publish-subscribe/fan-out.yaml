orrery: 2
title: "Publish-subscribe exercise: deliver to both subscribers"
patterns: [publish-subscribe]
story: >
  Two publishers send messages to your topic, which must push each of them to billing and to mailer. Nothing fails.
run_for: 5s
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
  billing: &subscriber { kind: service, data: key-value, data_audit: true, workers: 8, service_time: 5ms, deduplicate: true }
  mailer: *subscriber

faults:
  - { id: publishers-stop, at: 2500ms, stop: publisher }

expect:
  - invariants: ordered-delivery
    hint: Send each publication to both subscribers, as a put with its key and value.
  - metric: success_rate
    of: publisher
    at_least: 98%
    hint: Reply "ok" to each publication once it is safe on your disk. Do not wait for the subscribers.

stage: true
