orrery: 1
title: "ZooKeeper: the leader gets SIGSTOP"
run_for: 22s
system:
  server:
    kind: zookeeper
    count: 3
    like: zookeeper
    tickTime: 500
    forceSync: no
    activation_time: lognormal median=550ms sigma=0.4  # two overloaded cores
  writer:
    kind: client
    arrivals: closed think=50ms
    keys: uniform items=1
    mix: { put: 100% }
    calls:
      server: { balance: leader, timeout: 200ms, retry: { max_attempts: 1000, backoff: 50ms..50ms, jitter: none } }
faults:
  - { at: 10s..12s, pause: leader of server }
