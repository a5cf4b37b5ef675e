- term: event sourcing
  definition: >-
    Storing every change as an immutable event, and deriving the current state by replaying the events.
  related: [event-sourced]
  see: [event-sourcing]
- term: event store
  definition: >-
    A database that appends events to streams, checks versions and delivers the events to subscribers.
  synonyms: [journal, event journal]
  see: [event-store]
- term: domain event
  definition: >-
    An immutable record of a business fact, named in the past tense, such as an order being paid.
  synonyms: [business event, event]
  see: [events_stored, command-handler.data]
- term: event stream
  definition: >-
    The ordered events of one aggregate.
  synonyms: [stream]
  see: [event-store]
- term: append-only log
  definition: >-
    A log in which entries are added at the end and never modified.
  related: [event log, append-only, immutability, immutable event, log, commit log]
  see: [immutable-log]
- term: aggregate
  definition: >-
    An entity, such as an account, whose business rules are enforced as a unit. Each aggregate has its own event stream.
  related: [aggregate root, entity, consistency boundary]
  see: [command-handler.data]
- term: business rule
  definition: >-
    A condition that every state of an aggregate must satisfy, such as a non-negative balance.
  synonyms: [business invariant, domain invariant]
  see: [valid-aggregates]
- term: command handler
  definition: >-
    A component that loads an aggregate, validates a command against its state and appends the resulting events.
  related: [decider]
  see: [command-handler]
- term: event handler
  definition: >-
    A subscriber that reacts to stored events with a side effect or a command.
  synonyms: [event processor, event listener]
  see: [event-handler]
- term: rehydration
  definition: >-
    Computing an aggregate's state by applying its events in order.
  synonyms: [hydration, state reconstruction]
  related: [fold, left fold, rehydrate]
  see: [events_loaded, load_time]
- term: event replay
  definition: >-
    Processing stored events again, to reconstruct state or build a view. A replay must not repeat external side
    effects.
  synonyms: [replaying events]
  related: [replaying]
  see: [event-handler.start_from, no-old-events]
- term: audit log
  definition: >-
    A complete record of what changed and when. In event sourcing, the events themselves form this record.
  synonyms: [audit trail]
  related: [auditing]
  see: [event-store]
- term: time travel
  definition: >-
    Reconstructing the state at an earlier time from the events up to that time, as `orrery replay --at` does.
  synonyms: [temporal query, point-in-time query]
  related: [time-travel debugging]
  see: [event-store]
- term: retroactive event
  definition: >-
    A correction applied to past history to compute what the state would have been. `orrery replay --without` and
    `--change` do this without altering the log.
  related: [what-if analysis]
  see: [event-sourcing/wrong-balance]
- term: stream version
  definition: >-
    The number of an event within its stream. Versions start at 1 in Orrery.
  synonyms: [stream revision, aggregate version]
  see: [dense-versions]
- term: global position
  definition: >-
    The number of an event in the log of all streams, by which subscribers track their progress.
  synonyms: [global sequence number]
  related: [$all]
  see: [event-store.number_step]
- term: optimistic concurrency
  definition: >-
    Writers take no locks. A write succeeds only if the data is still at the version that was read; otherwise the writer
    reloads and retries.
  synonyms: [optimistic concurrency control, optimistic locking, OCC]
  see: [command-handler.expects, client.read_modify_write, experiments/backoff]
- term: expected version
  definition: >-
    The stream version on which a command was validated. The store rejects the append if the stream has advanced.
  related: [conditional write, conditional append, compare-and-set, compare-and-swap, CAS, ETag]
  see: [command-handler.expects]
- term: version conflict
  definition: >-
    The rejection of a write because another writer changed the data first.
  synonyms: [write conflict, concurrency conflict]
  related: [WrongExpectedVersion]
  see: [append_conflicts, command-handler.conflicts]
- term: race condition
  definition: >-
    A result that depends on the timing of concurrent operations, as when two writers read the same state and each
    ignores the other's update.
  related: [lost update, read-modify-write, check-then-act, double spend]
  see: [event-sourcing/two-writers]
- term: idempotent command
  definition: >-
    A command that takes effect once even if it is sent repeatedly.
  related: [command deduplication, idempotent append]
  see: [no-duplicate-writes, commands_recognised]
- term: event id
  definition: >-
    An identifier by which a store recognises a repeated append. It must stay the same across retries.
  see: [command-handler.event_ids]
- term: zombie writer
  definition: >-
    A process that resumes after a pause and writes, although another process has taken over its work.
  synonyms: [stale writer, zombie]
  see: [command-handler.expects]
- term: snapshot
  definition: >-
    The saved state of an aggregate at one stream version. Loading then replays only the later events.
  related: [aggregate snapshot, snapshotting, rolling snapshot]
  see: [command-handler.snapshot_every, faithful-snapshots]
- term: snapshot invalidation
  definition: >-
    Discarding snapshots whose schema no longer matches the code, which forces a full replay.
  related: [snapshot versioning]
  see: [command-handler.schema]
- term: schema evolution
  definition: >-
    Changing the format of events while those already stored remain readable.
  synonyms: [event versioning, schema versioning]
  related: [schema change, backward compatibility]
  see: [command-handler.schema, upgrade]
- term: upcasting
  definition: >-
    Converting an event from an old schema to the current one when it is read. The stored event is unchanged.
  related: [upcaster, upcast]
  see: [command-handler.upcast]
- term: version skew
  definition: >-
    Old and new versions of a service running together, as during a rolling upgrade.
  synonyms: [mixed versions]
  see: [upgrade, event-sourcing/new-form]
- term: stream truncation
  definition: >-
    Deleting the oldest events of a stream. Only a snapshot can then supply the state that they produced.
  related: [scavenging, scavenge]
  see: [truncate-stream, event-store.history]
- term: hard delete
  definition: >-
    Deleting a stream permanently, so that it accepts no further events.
  related: [stream deletion]
  see: [delete-stream]
- term: saga
  definition: >-
    A business process made of local transactions. If a step is rejected, compensating transactions undo the earlier
    steps. Intermediate states are visible. Write one as steps with an `undo` under `handles`.
  synonyms: [saga pattern]
  related: [long-running transaction]
  see: [group.handles, step.undo, all-or-undone, sagas_broken, service.remembers_undo, event-handler.compensates,
        conserved-money, composed/order-saga]
- term: compensating transaction
  definition: >-
    A new transaction that reverses the business effect of an earlier one, such as a refund.
  synonyms: [compensation, compensating action]
  related: [compensating event, compensate, undone]
  see: [step.undo, handler.undo_on, compensations]
- term: process manager
  definition: >-
    An event handler that coordinates a saga by sending the command for each next step.
  synonyms: [orchestrator, saga coordinator]
  related: [orchestration, saga orchestration]
  see: [event-handler, group.handles]
- term: persistent subscription
  definition: >-
    A subscription whose position the event store maintains. The store distributes events over a group of handlers and
    redelivers unacknowledged ones.
  see: [event-store, event-handler]
- term: catch-up subscription
  definition: >-
    A subscription in which the reader maintains its own position, reads the history and then follows new events.
  related: [tracking event processor]
  see: [read-model.subscribes_to, cqrs/statement]
- term: subscription lag
  definition: >-
    The number of events between the one being delivered and the end of the log.
  see: [events_behind]
- term: parked event
  definition: >-
    An event that a subscription has stopped delivering until an operator replays it. The parked list is KurrentDB's
    dead-letter queue.
  synonyms: [parked message]
  related: [parking, parked]
  see: [events_parked, replay-parked]
- term: checkpoint interval
  definition: >-
    The number of events, or the time, between checkpoints. A longer interval saves writes but causes more redelivery
    after a restart.
  see: [event-store.delivery.checkpoint_events, event-store.delivery.checkpoint_after]
- term: contention
  definition: >-
    Competition between concurrent operations for the same data. Under optimistic concurrency it causes conflicts and
    retries.
  related: [write contention]
  see: [version conflict, hot key]

- term: KurrentDB
  type: product
  definition: >-
    An event store. Orrery follows its append rules and approximates its persistent subscriptions.
  synonyms: [EventStoreDB, EventStore]
  related: [Kurrent]
  see: [event-store]
- term: Axon
  type: product
  definition: >-
    A Java framework for CQRS, event sourcing and sagas.
  synonyms: [Axon Framework]
  see: [command-handler, event-handler, read-model]
- term: Akka Persistence
  type: product
  definition: >-
    Event sourcing for Akka actors. Actors keep their state in memory; Orrery's handlers reload it for each command.
  related: [Akka, Pekko]
  see: [command-handler, event-sourcing/former-owner]
- term: Commanded
  type: product
  definition: >-
    An Elixir framework for CQRS and event sourcing, in which a command can wait for event handlers.
  see: [command-handler.answers, cqrs/waiting-for-oneself]
- term: Eventuous
  type: product
  definition: >-
    A .NET library for event sourcing.
  see: [event-sourcing/quiet-store]
- term: Git
  type: product
  definition: >-
    A version control system with an immutable history. `orrery export` can write an event log as Git commits.
  see: [event-store]

- term: expectedRevision
  type: product-setting
  definition: >-
    KurrentDB: the revision that a stream must have for an append to succeed. The current Node.js client calls it
    streamState.
  see: [command-handler.expects]
- term: messageTimeout
  type: product-setting
  definition: >-
    KurrentDB: the time after which an unacknowledged event is retried.
  see: [event-store.delivery.deadline]
- term: maxRetryCount
  type: product-setting
  definition: >-
    KurrentDB: the number of retries before an event is parked. Orrery counts attempts, so add one.
  see: [event-store.delivery.max_attempts]
- term: startFrom
  type: product-setting
  definition: >-
    KurrentDB: the position at which a new subscription starts.
  see: [event-handler.start_from]
- term: checkPointAfter
  type: product-setting
  definition: >-
    KurrentDB: the time after which a checkpoint is attempted.
  see: [event-store.delivery.checkpoint_after]
- term: minCheckPointCount
  type: product-setting
  definition: >-
    KurrentDB: the number of processed events without which no checkpoint is saved after checkPointAfter.
  synonyms: [checkPointLowerBound]
  see: [event-store.delivery.checkpoint_min_events]
- term: maxCheckPointCount
  type: product-setting
  definition: >-
    KurrentDB: the number of processed events that forces a checkpoint.
  synonyms: [checkPointUpperBound]
  see: [event-store.delivery.checkpoint_events]
- term: historyBufferSize
  type: product-setting
  definition: >-
    KurrentDB: the number of events that a subscription buffers. Orrery has one buffer for past and live events.
  related: [liveBufferSize]
  see: [event-store.delivery.buffer]
- term: bufferSize
  type: product-setting
  definition: >-
    KurrentDB client: the number of unacknowledged events that a subscriber may hold.
  see: [event-handler.max_in_flight]
- term: truncateBefore
  type: product-setting
  definition: >-
    KurrentDB: stream metadata that marks earlier events as deleted.
  synonyms: [$tb, truncate-before]
  see: [truncate-stream]
- term: snapshotEvery
  type: product-setting
  definition: >-
    Akka Persistence: the number of events between snapshots.
  see: [command-handler.snapshot_every]
- term: withDeleteEventsOnSnapshot
  type: product-setting
  definition: >-
    Akka Persistence: delete old events when a snapshot is saved.
  see: [event-store.history]
- term: auto_increment_increment
  type: product-setting
  definition: >-
    MySQL: the step between generated ids. Multi-primary clusters raise it, which leaves gaps.
  see: [event-store.number_step]

- term: two-phase commit
  type: not-modelled
  definition: >-
    A protocol that commits one transaction atomically on several databases. A saga commits each step separately and
    compensates on failure.
  synonyms: [2PC]
  related: [distributed transaction, atomic commit, XA, three-phase commit, 3PC]
  see: [saga]
- term: choreography
  definition: >-
    A saga in which services react to each other's events without a coordinator. Consumers can publish and react under
    `handles`, but `all-or-undone` judges the steps of one handler, not the whole chain.
  synonyms: [saga choreography]
  see: [group.handles, saga]
- term: pessimistic locking
  definition: >-
    Locking data before using it, so that other writers wait. Orrery's locks are local to one instance.
  synonyms: [pessimistic concurrency]
  related: [two-phase locking, 2PL, aggregate lock]
  see: [command-handler.lock, service.lock, command-handler.expects]
- term: crypto-shredding
  type: not-modelled
  definition: >-
    Erasing personal data in an immutable log by destroying its encryption key. Orrery can only truncate or delete a
    stream.
  related: [right to be forgotten, GDPR]
  see: [delete-stream]
- term: durable execution
  type: not-modelled
  definition: >-
    Running workflow code that recovers from a stored history. Orrery's process manager has fixed steps and no state of
    its own.
  related: [workflow engine, Temporal]
  see: [event-handler]
- term: domain-driven design
  type: not-modelled
  definition: >-
    A method that structures software around the business domain, divided into bounded contexts. Orrery models some of
    its building blocks.
  synonyms: [DDD]
  related: [bounded context]
  see: [aggregate, domain event, anti-corruption layer]
- term: sequenced dead-letter queue
  definition: >-
    A dead-letter queue that also takes the later events of a failed event's entity, so that a replay processes them in
    order.
  synonyms: [sequenced DLQ]
  see: [event-handler.sequenced_dead_letters, event-store.delivery.sequenced_dead_letters, replay-parked]
