experiment: 2
title: "Adaptive throttling: a client limits its load on the backend"
story: >
  A client has 1,000 requests per second for a backend that can serve 100. With the multiplier K = 2, the client sends
  twice as many requests as the backend accepts and rejects the rest locally.
scenario: experiments/throttle
set: { run_for: 900s }
seeds: 1..16
measures:
  - arrival_rate of backend during 180s..900s as backend request rate
  - goodput of user during 180s..900s as goodput
judged: false
source: >
  Google, Site Reliability Engineering, 2016, chapter 21
published:
  - { is: 200/s, within: 2% }
  - { measure: goodput, is: 100/s, within: 2% }
