experiment: 2
title: "Raft split votes: network latency makes them more likely"
story: >
  Four of five Raft servers are running, and their election timeouts span 100 ms. The vote splits if three servers time
  out before the first vote request arrives. The levels are link latencies; a message crosses two links. Each run
  restarts the servers together and counts the split votes in 100 independent elections.
scenario: experiments/raft-elections
set:
  system.server.short_logs: 0
  system.server.campaign_sync: 0ms
  system.server.disk.sync: 0ms
  # One round of voting fits between two restarts. A split is counted when the next round starts, so there are 101.
  system.server.election_timeout: 1s..1.1s
  system.server.heartbeat: 900ms
  network.conditions: []
  run_for: 151.4s
  faults:
    - { at: 0s, crash: server-5 }
    - { every: 1.5s, crash: [server-1, server-2, server-3, server-4], for: 1ns }
vary:
  - network.latency: [0.5ms, 5ms, 10ms]
seeds: 1..100
measures: [split_votes of server as number of split votes per 100 elections]
judged: false
source: >
  Ongaro, Consensus: Bridging Theory and Practice, 2014, chapter 9: P(X >= 2) for a binomial X with n = 4 and p =
  latency / timeout range
published:
  - { level: 0.5ms, is: 0.06, within: 1 }
  - { level: 5ms, is: 5.23, within: 1 }
  - { level: 10ms, is: 18.08, within: 1 }
