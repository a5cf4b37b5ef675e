orrery: 2
title: "Failover behind a proxy: retries hide a leader crash"
patterns: [ambassador, circuit-breaker, leader-election]
terms: [failover, client session]
story: >
  In a failover, a replicated store such as etcd replaces its failed leader. Retries can hide this from users. Clients
  (browser) call proxies (ambassador). The proxies call a service (shop), which keeps its data in a five-node Raft
  cluster (store). At 2 s the store's leader crashes. Watch the service retry until a new leader is elected. Clients,
  proxies and the service may all retry, so a write can reach the store more than once. The store keeps a client
  session, a record of each client's applied writes, and so never applies a write twice.
result: >
  After the crash the store had no leader for {leaderless_time of store during leader-dies..10s}, and
  {success_rate of browser during leader-dies..10s} of the requests succeeded. No write was applied twice.
run_for: 10s
network: { preset: lan }

system:
  browser:
    kind: client
    count: 3
    arrivals: poisson rate=60/s
    keys: zipf items=200 exponent=0.99
    mix: { get: 70%, put: 20%, add: 10% }
    calls:
      ambassador: { deadline: 3s, timeout: 1500ms, retry: { max_attempts: 3, backoff: 50ms..500ms, jitter: full } }
  ambassador:
    kind: ambassador
    count: 2
    calls:
      shop:
        deadline: 2s
        timeout: 700ms
        retry: { max_attempts: 3, backoff: 25ms..250ms, jitter: full }
        breaker: { failure_rate: 60%, window: { calls: 40 }, min_calls: 20, wait_open: 300ms }
  shop:
    kind: service
    count: 3
    workers: 16
    service_time: 1ms
    calls:
      store: { deadline: 650ms, timeout: 200ms, balance: leader, retry: { max_attempts: 6, backoff: 10ms..80ms, jitter: full } }
  store:
    kind: raft
    count: 5
    deduplicate: true

faults:
  - { id: leader-dies, at: 2s, crash: leader of store, for: 3s }

expect:
  - { invariants: all }
  - { metric: success_rate, of: browser, during: 3s..10s, at_least: 99.9% }
  - { event: became_leader, of: any store, after: leader-dies, within: 1s }

show: { claim: success_rate of browser }
