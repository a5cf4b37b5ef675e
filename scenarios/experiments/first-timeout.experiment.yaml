experiment: 2
title: "Raft election timeout: the first expires sooner with more servers"
story: >
  Raft servers start together and pick election timeouts between 100 ms and 200 ms. Messages and disk writes take
  almost no time, so the first server to time out becomes leader immediately. The levels are numbers of servers. Each
  run starts the servers 750 times.
scenario: experiments/raft-elections
set:
  system.server.short_logs: 0
  system.server.campaign_sync: 0ms
  system.server.disk.sync: 0ms
  system.server.election_timeout: 100ms..200ms
  system.server.heartbeat: 99ms
  network.conditions: []
  run_for: 157.499s
  faults:
    - { every: 210ms, crash: server, for: 1ns }
vary:
  - system.server.count: [2, 4, 8]
seeds: 1..100
measures: [mean election_time of server as time to the first timeout]
judged: false
source: >
  Order statistics: on average, the smallest of s uniform values lies at 1 / (s + 1) of their range
published:
  # Each tolerance is 1% of the time above 100 ms.
  - { level: 2, is: 133.333ms, within: 333us }
  - { level: 4, is: 120ms, within: 200us }
  - { level: 8, is: 111.111ms, within: 111us }
