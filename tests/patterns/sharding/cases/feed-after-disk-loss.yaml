orrery: 1
title: Readers of a feed go on after a shard has lost its disk
run_for: 9s
system:
  user:
    kind: client
    arrivals: poisson rate=80/s
    keys: uniform items=50
    mix: { put: 100% }
    calls: { router: { timeout: 2s } }
  router:
    kind: shard-router
    directory: directory
    calls: { shard: { timeout: 200ms, deadline: 1s, retry: { max_attempts: 20, backoff: 10ms..50ms } } }
  directory: { kind: shard-directory, shards: shard, members: 2, placement: slots, chunks: 6, items: 0 }
  shard: { kind: shard, count: 2, directory: directory }
  page: { kind: read-model, subscribes_to: shard }
  mailer: { kind: event-handler, subscribes_to: shard, service_time: 1ms }
  biller: { kind: consumer, subscribes_to: shard, start_from: earliest, service_time: 1ms }
  relay: { kind: relay, subscribes_to: shard, publishes_to: news }
  news: { kind: broker, initial_delay: 100ms }
faults:
  - { id: loss, at: 4s, crash: shard-2, for: 200ms, disk: lose }
variants:
  - { id: steady, title: No range moves }
  - id: again
    title: The shard restarts again and loses another disk
    set:
      faults.second: { at: 4500ms, crash: shard-2, for: 100ms }
      faults.third: { at: 5s, crash: shard-2, for: 100ms, disk: lose }
  - id: during-move
    title: The former owner loses its disk during the move
    set: { system.shard.copy.pause: 300ms, faults.move: { at: 3900ms, remove-shard: shard-2 } }
  - id: target
    title: The next owner loses its disk during the move
    set: { system.shard.copy.pause: 300ms, faults.move: { at: 3900ms, remove-shard: shard-1 } }
  - id: after-move
    title: The readers are down until the former owner has lost its disk
    set:
      faults.move: { at: 2500ms, remove-shard: shard-2 }
      faults.away: { at: 2s, kill: page and mailer and biller and relay, for: 3s }
  - id: replicated
    title: Every replica of a set loses its disk
    set:
      accept:
        - lost writes
        - violations of entity-order
        - violations of election-safety
        - violations of one-vote-per-term
        - violations of log-matching
        - violations of leader-completeness
        - violations of state-machine-safety
      system.shard: { kind: replica-shard, count: 6, directory: directory }
      system.router.calls.shard.balance: leader
      faults.loss.crash: shard-4 and shard-5 and shard-6
# The versions of the lost keys begin again at 1.
accept: [lost writes, violations of entity-order]
expect:
  - { invariants: all }
  - { metric: data_pending, of: page and mailer and biller and relay, at_most: 40 }
  - { metric: data_lost, of: page and mailer and biller and relay, variant: steady, at_most: 30 }
  - { metric: data_lost, of: page and mailer and biller and relay, variant: again, at_most: 30 }
  - { metric: data_lost, of: page and mailer and biller and relay, variant: replicated, at_most: 30 }
  - { metric: data_lost, of: page and mailer and biller and relay, variant: during-move, at_most: 30 }
  - { metric: data_lost, of: page and mailer and biller and relay, variant: target, at_most: 30 }
  # The events of the last half second before the move were never read.
  - { metric: data_lost, of: mailer, variant: after-move, at_least: 5, at_most: 50 }
