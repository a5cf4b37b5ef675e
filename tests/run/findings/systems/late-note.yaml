orrery: 1
title: The retries end while nothing happens
run_for: 18s
network: { preset: lan, stream: { reset_after: 2s } }
system:
  versioned-row: { kind: versioned-row, count: 1 }
  client: { kind: client, calls: { versioned-row: { timeout: 300ms, retry: {} } }, count: 1, arrivals: burst rate=200/s size=8 every=1s, keys: uniform items=40, mix: { get: 100% }, value: 10 }
faults:
  - { at: 1755ms, for: 822ms, delay: "versioned-row -> client", by: 150ms }
  - { at: 4926ms, for: 1267ms, delay: "versioned-row -> client-1", by: 400ms }
nemesis: { profile: hostile, during: 1000ms..7000ms, of: [client], kinds: [crash, stall, pause], down: 1, rate: 83/min, lasts: 100ms..4s }
expect: [{ invariants: all }]
