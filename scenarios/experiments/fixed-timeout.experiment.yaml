experiment: 2
title: "Raft election timeout: without randomisation no leader emerges"
story: >
  The leader of five Raft servers crashes, and all followers have the same election timeout. They become candidates
  together and split the vote in every term. Each run ends just over 10 s after the crash.
scenario: experiments/raft-elections
set: { system.server.election_timeout: 150ms..150ms, run_for: 12.1s }
seeds: 1..20
measures: [leaderless_time of server during leader-dies..12.1s as time without a leader]
judged: false
source: >
  Ongaro & Ousterhout, In Search of an Understandable Consensus Algorithm (extended version), 2014, figure 16 and
  section 9.3
published:
  - { stat: min, is: at least 10s }
