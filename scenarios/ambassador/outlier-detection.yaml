orrery: 2
title: "Outlier detection: the proxy ejects a replica that fails requests"
patterns: [ambassador, circuit-breaker]
terms: [outlier detection, sidecar]
story: >
  Outlier detection, as in Envoy and Istio, ejects a replica from load balancing when its real requests fail. Two
  applications (app) call five backend replicas, each through its own sidecar proxy (ambassador). From 3 s to 15 s,
  backend-2 fails every request, so without outlier detection a fifth of all requests fail. With it, each proxy ejects
  backend-2 after five consecutive errors. The replica returns after 2 s, fails again, and is ejected for twice as
  long, then three times as long. Once it has recovered, it stays in use.
result: >
  While backend-2 was failing, {undetected: success_rate of app during bad-replica} of the requests succeeded without
  outlier detection and {ejecting: success_rate of app during bad-replica} with it. The proxies ejected the replica
  {ejecting: ejections of ambassador} times in total.
run_for: 24s
network: { preset: lan }

system:
  app:
    kind: client
    count: 2
    arrivals: poisson rate=80/s
    calls:
      ambassador: { timeout: 2s, balance: own }
  ambassador:
    kind: ambassador
    count: 2
    beside: app
    calls:
      backend:
        timeout: 500ms
        outlier_detection:
          consecutive: 5               # consecutive_5xx
          interval: 500ms
          ejection: 2s..30s            # base_ejection_time..max_ejection_time
          max_ejected: 20%             # max_ejection_percent
  backend:
    kind: service
    count: 5
    workers: 8
    service_time: exponential mean=5ms

faults:
  - { id: bad-replica, during: 3s..15s, outage: backend-2, rate: 100% }

variants:
  - { id: undetected, title: No outlier detection, set: { system.ambassador.calls.backend.outlier_detection: none } }
  - { id: ejecting, title: Outlier detection, set: {} }

knobs:
  - { path: system.ambassador.calls.backend.outlier_detection.consecutive, label: Consecutive errors, range: 1..50 }
  - { path: faults.bad-replica.rate, label: Error rate of the replica, values: [30%, 70%, 100%] }

expect:
  - { invariants: all }
  - { metric: success_rate, of: app, during: 3s..15s, at_least: 78%, at_most: 82%, variant: undetected }
  - { metric: success_rate, of: app, during: 3s..15s, at_least: 97%, variant: ejecting }
  - { event: host_ejected, of: each ambassador, after: bad-replica, within: 1s, variant: ejecting }
  - { metric: ejections, of: ambassador, is: 6, variant: ejecting }
  - { metric: requests, of: backend-2, during: 20s..24s, at_least: 90 }
  - { metric: success_rate, of: app, during: 16s..24s, is: 100% }

show: { slow_motion: [fault, host_ejected, host_restored] }
