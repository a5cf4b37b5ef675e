orrery: 2
title: "Consumer group rebalance: all consumers wait for the slowest"
patterns: [publish-subscribe]
terms: [rebalance, static membership]
story: >
  Kafka splits a topic into partitions and divides them among a group of consumers. When a consumer joins, Kafka
  reassigns the partitions in a rebalance. Kafka first waits, up to a time limit, for every consumer to finish the
  messages that it has already fetched. A producer (studio) publishes films to a broker, and four consumers (analyst)
  process them. Most films take 5 ms, but 1.5% take ten seconds. Every nine seconds a random consumer restarts and
  joins as a new member, so the whole group waits for any consumer that is busy with a long film. With static
  membership, the restarted consumer keeps its identity and its partitions, and the others continue.
result: >
  With dynamic membership the longest rebalance took {all-wait: max rebalance_time of analyst}, and partitions had no
  consumer for {all-wait: unowned_time of analyst} in total. With static membership that total was
  {named: unowned_time of analyst}.
run_for: 60s
network: { preset: lan }

system:
  studio:
    kind: publisher
    publishes_to: broker
    arrivals: poisson rate=20/s
    keys: uniform items=1000
  broker: { kind: broker, partitions: 8, initial_delay: 200ms }
  analyst:
    kind: consumer
    count: 4
    subscribes_to: broker
    start_from: earliest
    service_time: { mixture: [{ weight: 98.5%, of: 5ms }, { weight: 1.5%, of: 10s }] }
    session: 3s
    heartbeat: 300ms
    max_poll_interval: 5min

faults:
  - { id: restart, every: 9s, crash: any analyst, for: 1s }

variants:
  - { id: all-wait, title: Dynamic membership, set: { system.analyst.static_members: false } }
  - { id: named, title: Static membership, set: { system.analyst.static_members: true } }

knobs:
  - { path: system.analyst.max_poll_interval, label: Maximum poll interval, values: [2s, 15s, 5min] }
  - { path: system.analyst.batch, label: Maximum batch size, values: [1, 10, 500] }
  - { path: system.analyst.assignor, label: Assignor, values: [range, cooperative-sticky] }

expect:
  - { invariants: all }
  - { metric: unowned_time, of: analyst, variant: named, at_most: 0.8 times all-wait }
accept: [repeated effects at analyst]
