orrery: 2
title: "Event sourcing exercise: reveal only durable versions"
patterns: [event-sourcing]
story: >
  An auditor asks for version 1 of each new account. The ledger loses power whenever it replies while it has unsynced
  events. Later it loses power twice more.
run_for: 10s
network: { preset: lan, latency: 500us }

system:
  client:
    kind: client
    mix: { put: 100% }
    arrivals: constant rate=10/s
    keys: increasing uses=3
    calls: { ledger: { timeout: 400ms } }
  auditor:
    kind: client
    operation: get-version
    value: 1
    arrivals: constant rate=100/s
    keys: increasing uses=30
    calls: { ledger: { timeout: 400ms } }
  ledger:
    kind: program
    checks: [linearizability, past-versions]
    storage: log
    disk: { sync: uniform 10ms..30ms }
    max_written: 100kB
    trigger: { fault: crash, unsynced: 100%, for: 5ms, during: 0s..2500ms, times: 8 }

faults:
  - { at: 2800ms, stop: auditor }
  - { at: 4090ms, crash: ledger, for: 5ms }
  - { at: 5090ms, crash: ledger, for: 5ms }

expect:
  - invariants: linearizability
  - invariants: past-versions
    hint: Here the ledger loses power when it replies with unsynced events. Let get-version wait for the sync too
      (rule 2).
  - metric: success_rate
    of: client
    during: 9s..10s
    at_least: 99%
    hint: The ledger is running again, and must answer every request within 400 ms.
  - metric: goodput
    of: auditor
    at_least: 0.1/s
    hint: Answer get-version once the version is durable (rule 5).

stage: true
