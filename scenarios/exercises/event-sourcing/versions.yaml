orrery: 2
title: "Event sourcing exercise: know which versions exist"
patterns: [event-sourcing]
story: >
  After 400 writes to one account, auditors ask for versions 0, 400 and 401.
run_for: 23s
network: { preset: lan, latency: 500us }

system:
  client:
    kind: client
    mix: { add: 80%, put: 20% }
    arrivals: constant rate=20/s
    keys: uniform items=1
    calls: { ledger: { timeout: 400ms } }
  first:
    kind: client
    operation: get-version
    value: 0
    arrivals: constant rate=2/s
    keys: uniform items=1
    calls: { ledger: { timeout: 400ms } }
  newest:
    kind: client
    operation: get-version
    value: 400
    arrivals: constant rate=2/s
    keys: uniform items=1
    calls: { ledger: { timeout: 400ms } }
  missing:
    kind: client
    operation: get-version
    value: 401
    arrivals: constant rate=2/s
    keys: uniform items=1
    calls: { ledger: { timeout: 400ms } }
  ledger:
    kind: program
    checks: [linearizability, past-versions]
    storage: log
    disk: { sync: uniform 10ms..30ms }
    statuses: [ok, conflict]
    max_written: 400kB

faults:
  - { at: 20025ms, stop: client }

expect:
  - invariants: linearizability
  - invariants: past-versions
  - metric: success_rate
    of: first and newest
    during: 21s..23s
    at_least: 100%
    hint: Versions 0 to 400 exist, both ends included.
  - metric: success_rate
    of: missing
    at_most: 0%
    hint: Version 401 does not exist. Reply "conflict".

stage: true
