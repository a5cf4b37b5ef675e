orrery: 2
title: "Shadow traffic coverage: large requests are never mirrored"
patterns: [strangler-fig]
terms: [shadow coverage, shadow traffic]
story: >
  Shadow traffic tests a new service on copies of real requests, but a proxy such as Envoy does not copy requests that
  exceed its buffer. One client (visitor) sends small requests and another (uploader) sends large ones, through a
  proxy (facade) to the old service (old-pictures). The new service (pictures) mishandles only large requests. These
  are never copied, so the two services agree on every copied request. The controller (migration) therefore sends
  users to the faulty service. A shadow coverage check requires that both small and large requests have been tested,
  and so keeps users on the old service.
result: >
  Users received {no-guard: wrong_answers of facade} wrong responses without the coverage check. With it they received
  {guarded: wrong_answers of facade}, and no user was routed to the new service.
run_for: 60s
network: { preset: lan }

system:
  visitor: { kind: client, arrivals: poisson rate=200/s, request_size: 2KiB, operation: thumbnail, calls: { facade: { timeout: 2s } } }
  uploader: { kind: client, arrivals: poisson rate=20/s, request_size: 48KiB, operation: upload, calls: { facade: { timeout: 2s } } }
  facade:
    kind: facade
    shadow: { largest: 32KiB }
    translation: { wrong_above: 40KiB }
    calls: { old-pictures: { timeout: 1s }, pictures: { timeout: 1s } }
  migration:
    kind: migration
    plan: shadow, 10%, 50%, retired
    guards: { coverage: 10% }
  old-pictures: { kind: service, workers: 16, service_time: exponential mean=10ms }
  pictures: { kind: service, workers: 16, service_time: exponential mean=5ms }

variants:
  - { id: guarded, title: Coverage check, set: {} }
  - { id: no-guard, title: No coverage check, set: { system.migration.guards.coverage: 0% } }

knobs:
  - { path: system.facade.shadow.largest, label: Mirror buffer limit, values: [16KiB, 32KiB, 64KiB] }

expect:
  - { invariants: all }
  - { metric: wrong_answers, of: facade, is: 0, variant: guarded }
  - { metric: shadow_requests_skipped, of: facade, at_least: 500, variant: guarded }
  - { metric: new_share, of: facade, is: 0%, variant: guarded }
  - { metric: answers_differ, of: facade, is: 0%, variant: no-guard }
  - { metric: wrong_answers, of: facade, at_least: 100, variant: no-guard }
