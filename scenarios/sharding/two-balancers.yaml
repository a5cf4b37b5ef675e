orrery: 2
title: "Shard balancers: one causes no conflict, but two order every move twice"
patterns: [sharding]
terms: [shard balancer, fencing token]
story: >
  A shard balancer, as in MongoDB, migrates chunks (ranges of keys) from the fullest shard to the emptiest. Clients
  (user) write sequential keys through routers, so the four shards fill unevenly. Two balancers inspect the cluster at
  the same moment and request the same migration. The directory, which records which shard owns each chunk, accepts
  the first request and increases the chunk's version number, or epoch. The second request carries the old epoch and
  is rejected, so the migration runs only once. A number used like this to reject outdated requests is a fencing
  token.
result: >
  With one balancer the directory rejected {one: moves_refused of directory} migrations and started {one: ranges_moved
  of directory}. With two it rejected {two: moves_refused of directory} and started {two: ranges_moved of directory}.
run_for: 20s
network: { preset: lan }

system:
  user:
    kind: client
    count: 4
    arrivals: poisson rate=250/s
    keys: increasing
    mix: { get: 50%, put: 50% }
    calls:
      router: { timeout: 2s, balance: own }
  router:
    kind: shard-router
    count: 4
    directory: directory
    calls:
      shard: { deadline: 2s, timeout: 500ms, retry: { max_attempts: 10, backoff: 10ms..100ms, jitter: full } }
  shard:
    kind: shard
    count: 4
    directory: directory
    service_time: 200us
    copy: { speed: 1Gbit/s }
  balancer:
    kind: shard-balancer
    count: 2
    directory: directory
    every: 500ms
  directory:
    kind: shard-directory
    shards: shard
    placement: ranges
    chunks: 4
    span: 40000
    items: 8000
    value_size: 20KiB
    range_max: 4MiB
    balancer: others

variants:
  - { id: one, title: One balancer, set: { system.balancer.count: 1 } }
  - { id: two, title: Two balancers, set: {} }

knobs:
  - { path: system.balancer.every, label: Balancing interval, values: [200ms, 500ms, 2s] }
  - { path: system.directory.range_max, label: Maximum chunk size, values: [2MiB, 4MiB, 16MiB] }


expect:
  - { invariants: all }
  - { metric: moves_refused, of: directory, at_least: 1, variant: two }
  - { metric: ranges_moved, of: directory, at_least: 3 }
  - { metric: success_rate, of: user, at_least: 99.9% }
