orrery: 2
title: "Authorization policy: every caller gets in, unless a sidecar rejects it"
patterns: [ambassador]
terms: [authorization policy, mutual TLS, sidecar]
story: >
  An authorization policy, as in Istio, lists the callers that may use a service. The payments service has a sidecar
  proxy (payments-proxy) that receives its requests. Two applications, checkout and analytics, call it through their
  own proxies, which prove their identity with mutual TLS. An old script calls it without TLS. With no policy, all
  three reach the service. Strict peer authentication rejects the script, which has no certificate, but accepts any
  caller that has one. The authorization policy also rejects analytics, whose proxy does not retry the 403 response.
  None of the applications needs to change.
result: >
  With the policy, {authorized: success_rate of checkout} of the requests from checkout succeeded, and
  {authorized: success_rate of analytics} of those from analytics. With authentication alone,
  {strict: success_rate of analytics} of the requests from analytics succeeded, and {strict: success_rate of script}
  of those from the script.
run_for: 5s
network: { preset: lan }

system:
  checkout:
    kind: client
    arrivals: poisson rate=50/s
    calls:
      checkout-proxy: { timeout: 2s }
  checkout-proxy:
    kind: ambassador
    beside: checkout
    tls: { mode: mutual }
    calls:
      payments-proxy: { timeout: 500ms, retry: { max_attempts: 3 } }
  analytics:
    kind: client
    arrivals: poisson rate=20/s
    calls:
      analytics-proxy: { timeout: 2s }
  analytics-proxy:
    kind: ambassador
    beside: analytics
    tls: { mode: mutual }
    calls:
      payments-proxy: { timeout: 500ms, retry: { max_attempts: 3 } }
  script:
    kind: client
    arrivals: poisson rate=10/s
    calls:
      payments-proxy: { timeout: 2s }
  payments-proxy:
    kind: ambassador
    beside: payments
    peer_authentication: strict
    authorization: { principals: [checkout-proxy] }
    calls:
      payments: { timeout: 400ms }
  payments:
    kind: service
    workers: 8
    service_time: exponential mean=5ms

variants:
  - id: open
    title: No policy
    set: { system.payments-proxy.peer_authentication: permissive, system.payments-proxy.authorization: none }
  - { id: strict, title: Authentication only, set: { system.payments-proxy.authorization: none } }
  - { id: authorized, title: Authorization policy, set: {} }

knobs:
  - { path: system.checkout-proxy.tls.mode, label: TLS mode of checkout, values: [mutual, simple] }

expect:
  - { invariants: all }
  - { metric: success_rate, of: checkout, is: 100% }
  - { metric: requests_denied, of: payments-proxy, is: 0, variant: open }
  - { metric: success_rate, of: analytics, is: 100%, variant: strict }
  - { metric: success_rate, of: script, is: 0%, variant: strict }
  - { metric: success_rate, of: analytics and script, is: 0%, variant: authorized }
  - { metric: upstream_retries, of: analytics-proxy, is: 0 }

show: { layout: layers, claim: requests_denied of payments-proxy }
