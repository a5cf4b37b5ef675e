orrery: 2
title: "Canary analysis: too little traffic for a reliable check"
patterns: [strangler-fig]
terms: [canary analysis, canary]
story: >
  Canary analysis, as in the Kubernetes tool Flagger, tries a new service on a few users and checks the results before
  moving more. In total, the users (auditor) send only about one request every two seconds. A proxy (facade) moves 10%
  of the users from the old service (old-reports) to a new one (reports), which fails 10% of its requests. If the
  controller (migration) judges the new service on a single response, it usually approves the service. Waiting for 40
  responses takes many minutes, but usually reveals the errors. If the controller treats a period without requests as
  a failed check, it rolls back even a healthy service.
result: >
  The success rate was {patient: success_rate of auditor} with a minimum sample size and
  {hasty: success_rate of auditor} when one response was enough. Rollbacks when no traffic counted as failure:
  {silence: rollbacks of migration}.
run_for: 20min
network: { preset: lan }

system:
  auditor: { kind: client, arrivals: poisson rate=0.5/s, keys: uniform items=500, operation: report, calls: { facade: { timeout: 2s } } }
  facade: { kind: facade, calls: { old-reports: { timeout: 1s }, reports: { timeout: 1s } } }
  migration:
    kind: migration
    interval: 10s
    plan: 10%, 50%, retired
    guards: { good: 1, requests: 40, errors: 5% }
  old-reports: { kind: service, workers: 4, service_time: exponential mean=50ms }
  reports: { kind: service, workers: 4, service_time: exponential mean=20ms, error_rate: 10% }

variants:
  - { id: patient, title: Minimum sample size, set: {} }
  - { id: hasty, title: One response is enough, set: { system.migration.guards.requests: 1 } }
  - { id: silence, title: No traffic fails the check, set: { system.migration.guards.silence: bad } }

knobs:
  - { path: system.migration.guards.requests, label: Minimum responses per check, values: [1, 10, 40, 100] }

expect:
  - { invariants: all }
  - { metric: success_rate, of: auditor, at_least: 95%, variant: patient }
  - { metric: rollbacks, of: migration, is: 1, variant: silence }
accept: [failed requests at auditor]
