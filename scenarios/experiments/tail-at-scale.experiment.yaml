experiment: 2
title: "Tail latency: fan-out to 100 servers makes most requests slow"
story: >
  Each request waits for 100 parallel calls, and each call is slow with a probability of 1%. A request is fast only if
  all of its calls are fast.
scenario: experiments/fan-out
set: { run_for: 15000s }
seeds: 1..8
measures: [success_rate of user as fraction of fast requests]
judged: false
source: >
  Dean & Barroso, The Tail at Scale, CACM 2013: the fraction of fast requests is 0.99^100
published:
  - { is: 36.6%, within: 0.5% }
