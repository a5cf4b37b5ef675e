orrery: 1
title: "Failover behind a proxy: retries hide a leader crash"
patterns: [ambassador, circuit-breaker, leader-election]
terms: [failover, client session]
story: >
  Retries can hide the failover of a replicated store such as etcd. Clients (browser) call Envoy-style proxies with
  circuit breakers (ambassador). The proxies call a service (shop), which keeps its data in a five-node Raft cluster
  (store). At 2 s the store's leader crashes. Watch the service retry until a new leader is elected. Every layer is
  allowed to retry, so a write can arrive more than once; the store detects duplicates through client sessions and
  applies each write at most once.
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

faults:
  - { id: leader-dies, at: 2s, crash: leader of store, for: 3s }

expect:
  - { invariants: all }
  - { metric: success_rate, of: browser, during: 3s..10s, at_least: 99.9% }
  - { event: became_leader, of: any store, after: leader-dies, within: 1s }
