orrery: 1
title: "Tail latency amplification: fan-out makes rare delays common"
patterns: [tail-latency]
terms: [tail latency amplification, tail latency]
story: >
  Tail latency amplification affects systems such as Google's web search, where a request waits for many parallel
  calls. A client (user) calls the root service, which makes 100 parallel calls to the leaf service. Only 1% of leaf
  calls are slow, but the probability that a request includes at least one is 1 - 0.99^100, or 63% (Dean and Barroso,
  The Tail at Scale, CACM 2013). A slow call times out here, so the success rate shows how many requests avoided one.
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
