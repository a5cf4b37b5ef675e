orrery: 2
title: "Split brain: servers that take over without a vote"
patterns: [leader-election]
story: >
  With the Bully algorithm, the server with the highest number that can be reached leads. It needs no majority.
run_for: 6s
network: { preset: lan }

system:
  server: { kind: bully, count: 3, election_timeout: 500ms..990ms, heartbeat: 200ms }

show: { layout: ring }
