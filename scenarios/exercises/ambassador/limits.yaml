orrery: 2
title: "Ambassador exercise: know when to give up"
patterns: [ambassador]
story: >
  The client sends bursts of 30 requests and waits 150 ms for each. At the second burst all replicas fail, and at the
  third they hang. Your ambassador must limit its attempts and respect the deadline.
run_for: 7s
network: { preset: lan, latency: 500us }

system:
  client: { kind: client, operation: get, arrivals: burst size=30 rate=1000/s every=1500ms, calls: { ambassador: { timeout: 150ms } } }
  ambassador: { kind: program, checks: [backed-responses], calls: { backend: { timeout: 1s } } }
  backend:
    kind: service
    count: 3
    workers: 1000
    service_time: uniform 5ms..15ms
    effects: true
    idempotent: true

faults:
  - { id: outage, during: 2900ms..4400ms, outage: backend }
  - { id: hang, during: 4500ms..5900ms, slow: backend, factor: 1000 }

expect:
  - invariants: backed-responses
    hint: Reply "ok" only after a replica has answered "ok" to a call that you made with this request.
  - metric: success_rate
    of: client
    during: 0s..outage
    at_least: 99%
    hint: All replicas are healthy here and answer within 20 ms.
  - metric: requests
    of: backend
    during: outage..outage.end
    at_most: 150
    hint: The client sent 30 requests during the outage. Make at most five attempts for each.
  - metric: requests
    of: backend
    during: hang + 200ms..hang.end
    at_most: 0
    hint: The client has stopped waiting for these requests. Start no attempt after `request.left` seconds.
  - metric: success_rate
    of: client
    during: hang.end..7s
    at_least: 99%
    hint: All replicas have recovered. Do not exclude replicas for good.
  - metric: requests
    of: backend
    during: outage + 300ms..outage.end
    at_most: 0
    hint: The client has stopped waiting for these requests. Start no attempt after `request.left` seconds.
  - metric: latency
    of: client
    during: 0s..outage
    stat: max
    at_most: 50ms
    hint: A replica answers within 20 ms here. Reply as soon as it has.
  - metric: requests
    of: backend
    during: 0s..outage
    at_most: 75
    hint: The client sent 30 requests, and all replicas are healthy. Do not send each request to every replica.

stage: true
