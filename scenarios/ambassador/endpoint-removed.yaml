orrery: 2
title: "Ring hash and Maglev: a rebuilt ring also moves keys between the remaining endpoints"
patterns: [ambassador, load-balancing]
terms: [ring hash, Maglev, session affinity]
story: >
  Envoy's ring hash and Maglev load balancers send requests with the same key to the same server (session affinity).
  Proxies (ambassador) route requests from applications (app) to ten cache servers, the endpoints. At 15 s cache-4 is
  removed. Its keys must move to other servers. Moving any other key causes a needless cache miss. Ring hash places
  servers and keys on a circle; each key goes to the next server. With one position per server, only cache-4's keys
  move. Envoy gives each server many positions. After the removal it gives the remaining servers extra positions, so
  some other keys move too. Maglev assigns keys through a lookup table, and moves very few other keys unless the table
  is small. Round robin ignores keys and uses the servers in turn.
result: >
  Envoy's ring remapped {envoys-ring: moved_keys of ambassador during removed..30s} of the keys among the remaining
  servers, and a plain ring {plain-ring: moved_keys of ambassador during removed..30s}. Maglev remapped
  {maglev: moved_keys of ambassador during removed..30s}, a small Maglev table
  {small-table: moved_keys of ambassador during removed..30s} and round robin
  {round-robin: moved_keys of ambassador during removed..30s}.
run_for: 30s
network: { preset: lan }

system:
  app:
    kind: client
    count: 2
    arrivals: poisson rate=500/s
    keys: uniform items=1000
    calls:
      ambassador: { timeout: 1s, balance: own }
  ambassador:
    kind: ambassador
    count: 2
    beside: app
    calls:
      cache: { deadline: 900ms, timeout: 500ms, balance: ring-hash }
  cache:
    kind: service
    count: 10
    workers: 8
    service_time: 2ms

faults:
  - { id: removed, at: 15s, remove-endpoint: ambassador, endpoint: cache-4 }

variants:
  - { id: envoys-ring, title: Envoy's ring hash, set: {} }
  - { id: plain-ring, title: Ring with one point per server, set: { system.ambassador.calls.cache.balance: ring-hash min=1 } }
  - { id: maglev, title: Maglev, set: { system.ambassador.calls.cache.balance: maglev } }
  - { id: small-table, title: Maglev with a small table, set: { system.ambassador.calls.cache.balance: maglev table=251 } }
  - { id: round-robin, title: Round robin, set: { system.ambassador.calls.cache.balance: round-robin } }

knobs:
  - { path: system.ambassador.calls.cache.balance, label: Load balancer, values: [ring-hash, ring-hash min=1, maglev, maglev table=251, round-robin] }
  - { path: system.cache.count, label: Servers, values: [5, 10, 20] }

expect:
  - { invariants: all }
  - { metric: success_rate, of: app, at_least: 99.9% }
  - { metric: moved_keys, of: ambassador, during: 10s..15s, is: 0%, variant: envoys-ring }
  - { metric: moved_keys, of: ambassador, during: 15s..30s, at_least: 4%, at_most: 12%, variant: envoys-ring }
  - { metric: moved_keys, of: ambassador, during: 15s..30s, is: 0%, variant: plain-ring }
  - { metric: moved_keys, of: ambassador, during: 10s..15s, is: 0%, variant: maglev }
  - { metric: moved_keys, of: ambassador, during: 15s..30s, at_least: 0.01%, at_most: 1.5%, variant: maglev }
  - { metric: moved_keys, of: ambassador, during: 15s..30s, at_least: 0.5%, at_most: 10%, variant: small-table }
  - { metric: moved_keys, of: ambassador, during: 15s..30s, at_least: 80%, variant: round-robin }
