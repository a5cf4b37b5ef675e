experiment: 2
title: "Hedged requests: a few extra calls cut tail latency"
story: >
  Each request waits for 100 parallel calls, and one call in 500 is very slow. At level hedged, the caller repeats any
  call that has no response after 10 ms. At level patient, the caller only waits.
scenario: experiments/hedged-requests
set: { run_for: 1000s }
seeds: 1..8
measures:
  - p99.9 latency of user as p99.9 latency
  - attempts_per_call of root as number of attempts per call
judged: false
source: >
  Dean & Barroso, The Tail at Scale, CACM 2013. The latencies here are synthetic, so the bounds check the size of the
  effect, not the paper's measurements
published:
  - { level: hedged, is: at most 0.1 times patient }
  - { level: hedged, measure: number of attempts per call, is: at most 1.05 }
