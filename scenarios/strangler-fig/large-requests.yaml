orrery: 1
title: "Shadow coverage: large requests are never mirrored"
patterns: [strangler-fig]
terms: [shadow coverage, shadow traffic]
story: >
  Shadow traffic tests only the requests that are mirrored, and a proxy such as Envoy skips those that exceed its
  buffer. The `visitor` client sends small requests and `uploader` large ones, through `facade` to the legacy
  `old-pictures`. The new service `pictures` mishandles only large requests. These are never mirrored, so every
  comparison matches and the controller `migration` sends users to the faulty service. A shadow coverage check
  requires comparisons in each size class, and holds the route in the shadow stage.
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
  - { metric: copies_left_out, of: facade, at_least: 500, variant: guarded }
  - { metric: new_share, of: facade, is: 0%, variant: guarded }
  - { metric: answers_differ, of: facade, is: 0%, variant: no-guard }
  - { metric: wrong_answers, of: facade, at_least: 100, variant: no-guard }
