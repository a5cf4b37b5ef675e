orrery: 2
title: "Snapshots: each command replays a longer stream"
patterns: [event-sourcing]
story: >
  An employer deposits several times a second. Reading an event takes 1 ms, so each command takes longer than the last.
run_for: 6s
network: { preset: lan }

system:
  employer:
    kind: client
    operation: deposit
    value: 10
    keys: uniform items=1
    arrivals: closed think=uniform 40ms..140ms
    calls:
      bank: { timeout: 1s }
  bank: { kind: command-handler, store: store, data: accounts }
  store: { kind: event-store, read_time: 1ms }

expect:
  - { invariants: all }

show: { layout: layers }
