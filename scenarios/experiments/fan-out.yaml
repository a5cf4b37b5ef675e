orrery: 2
title: "Tail latency amplification: fan-out makes rare delays common"
patterns: [tail-latency]
terms: [tail latency amplification, tail latency]
story: >
  A request that waits for many parallel calls (a fan-out), as in Google's web search, is as slow as its slowest call.
  Rare delays then affect many requests: this is tail latency amplification. A client (user) calls a service (root),
  which makes 100 parallel calls to a second service (leaf). Only 1% of leaf calls are slow, but the probability that
  a request includes at least one is 1 - 0.99^100, or 63% (Dean and Barroso, The Tail at Scale, CACM 2013). Here a
  slow call times out and fails its request, so the success rate is the share of requests with no slow call.
result: >
  In this run, {success_rate of user} of the requests completed without a slow leaf call.
run_for: 300s
network: { preset: lan }

system:
  user:
    kind: client
    arrivals: constant rate=1/s
    calls:
      root: { timeout: 900ms }
  root:
    kind: service
    workers: 10
    service_time: 1ms
    calling: fan-out
    calls:
      leaf: { times: 100, timeout: 500ms }
  leaf:
    kind: service
    workers: 1000
    service_time: { mixture: [ { weight: 99%, of: 1ms }, { weight: 1%, of: 600ms } ] }

knobs:
  - { path: system.root.calls.leaf.times, label: Leaf calls per request, values: [1, 10, 100] }

expect:
  - { metric: success_rate, of: user, at_least: 25%, at_most: 50% }
