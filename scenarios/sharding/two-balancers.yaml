orrery: 1
title: Two balancers at once
patterns: [sharding]
story: >
  New orders go to the end of the key space, so the last shard fills up. Two balancers look at the shards now and then, and have ranges
  moved from the fullest to the emptiest. They look at the same moment, see the same, and want the same. The directory gives each range to
  the first who asks, and no shard takes part in two moves, so that the second is refused and looks again: work is done twice, but no
  range moves twice.
result: >
  Of what the balancers asked for, {one: moves_refused of directory} moves were refused with one of them and {two: moves_refused of
  directory} with two. {two: ranges_moved of directory} ranges moved with two, {one: ranges_moved of directory} with one.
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
    pieces: 4
    span: 40000
    items: 8000
    value_size: 20KiB
    range_max: 4MiB
    balancer: others

variants:
  - { id: one, title: One balancer, set: { system.balancer.count: 1 } }
  - { id: two, title: Two balancers, set: {} }

knobs:
  - { path: system.balancer.every, label: Between two looks, values: [200ms, 500ms, 2s] }
  - { path: system.directory.range_max, label: A range is full at, values: [2MiB, 4MiB, 16MiB] }

show: { layout: ring, hide: [directory] }

expect:
  - { invariants: all }
  - { metric: moves_refused, of: directory, at_least: 1, variant: two }
  - { metric: ranges_moved, of: directory, at_least: 3 }
  - { metric: success_rate, of: user, at_least: 99.9% }
