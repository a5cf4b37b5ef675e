orrery: 2
title: "Rolling update: instances stop before their callers know it, and requests fail"
terms: [rolling update, preStop, readiness probe]
story: >
  In a rolling update, Kubernetes starts a new instance, waits until it is ready, and then removes an old one. Here it
  replaces the three instances of a service (web) while clients (user) keep calling. An old instance stops at once, but
  callers need two seconds to learn of that, so their connections are refused. A preStop hook keeps it serving for three
  more seconds, and no request fails. The hook alone is not enough: without a readiness probe, new instances count as
  ready while they still start, so the old ones are gone before the first new one can serve.
result: >
  Without a preStop hook, {abrupt: success_rate of user during 3s..21s} of the requests succeeded during the rollout.
  With the hook, {pre-stop: success_rate of user during 3s..21s} did, but only
  {no-probe: success_rate of user during 3s..21s} once the readiness probe was removed.
run_for: 24s
network: { preset: lan }

system:
  user:
    kind: client
    arrivals: poisson rate=60/s
    calls:
      web: { timeout: 1s }
  web:
    kind: service
    count: 3
    workers: 8
    service_time: exponential mean=20ms
    deployment:
      start_time: 4s
      readiness_probe: { period: 1s }
      endpoint_delay: 2s
      rolling_update: { max_surge: 1, max_unavailable: 0 }

faults:
  - { id: release, at: 3s, rolling-update: web }

variants:
  - { id: abrupt, title: No preStop hook, set: {} }
  - { id: pre-stop, title: With a preStop hook, set: { system.web.deployment.pre_stop: 3s } }
  - id: no-probe
    title: Hook but no readiness probe
    set: { system.web.deployment.pre_stop: 3s, system.web.deployment.readiness_probe: none }

knobs:
  - { path: system.web.deployment.pre_stop, label: Length of the preStop hook, range: 0s..5s }
  - { path: system.web.deployment.endpoint_delay, label: Time until callers know, range: 0s..5s }

expect:
  - { event: rollout_completed, of: web, is: 1 }
  - { metric: success_rate, of: user, during: 3s..21s, at_least: 80%, at_most: 93%, variant: abrupt }
  - { metric: success_rate, of: user, at_least: 100%, variant: pre-stop }
  - { metric: success_rate, of: user, during: 3s..21s, at_least: 85%, at_most: 97%, variant: no-probe }
  - { metric: success_rate, of: user, during: 21s..24s, at_least: 100% }
