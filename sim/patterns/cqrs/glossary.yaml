- term: CQRS
  definition: >-
    Command query responsibility segregation: one model executes commands, and separate models serve queries. The models
    can share a database. In Orrery each read model has its own store, which is updated asynchronously.
  synonyms: [command query responsibility segregation]
  see: [cqrs]
- term: command
  definition: >-
    A request to change state. The write model validates it and may reject it.
  see: [query-router.primary, command-handler]
- term: query
  definition: >-
    A request that returns data without changing it.
  see: [query-router.reads, read-model]
- term: command-query separation
  definition: >-
    The rule that an operation either changes state or returns data. CQRS extends the rule to whole models.
  synonyms: [CQS]
  see: [queries-change-nothing]
- term: write model
  definition: >-
    The side of a CQRS system that enforces business rules and owns the authoritative data.
  synonyms: [write side, command side, command model]
  see: [query-router.primary]
- term: read model
  definition: >-
    The side of a CQRS system that is organised for queries. It is often a separate copy of the data, updated from the
    write model's changes.
  synonyms: [read side, query side, query model, read store]
  see: [read-model]
- term: projection
  definition: >-
    The process that applies a log of changes to a view, or the view that results.
  synonyms: [projector, denormalizer]
  related: [asynchronous projection]
  see: [read-model, view-matches-source]
- term: materialized view
  definition: >-
    A stored, precomputed query result that is updated when its source changes.
  synonyms: [materialised view]
  related: [view, incremental view maintenance]
  see: [read-model]
- term: derived data
  definition: >-
    Data that can be recreated from another source, such as a view or search index. The redundancy makes reads cheaper.
  related: [denormalization, denormalisation, search index]
  see: [read-model, cqrs/rebuild]
- term: read replica
  definition: >-
    A server that receives a primary's changes and serves only reads.
  synonyms: [read-only replica]
  related: [reporting database]
  see: [read-model]
- term: read scaling
  definition: >-
    Increasing query capacity by adding replicas, without changing the write side.
  related: [read-heavy workload, independent scaling]
  see: [read-model]
- term: read-write splitting
  definition: >-
    Sending writes to the primary and reads to replicas.
  synonyms: [read/write splitting]
  related: [query routing]
  see: [query-router]
- term: asynchronous replication
  definition: >-
    The primary acknowledges a write before replicas have it. Writes are fast, but replicas can be stale.
  synonyms: [async replication]
  see: [read-model, cqrs/copy-dies]
- term: standby
  definition: >-
    A database server that replays the log of a primary, and can replace it. A hot standby also answers reads.
  related: [hot standby, streaming replication]
  see: [database, replication_lag, cqrs/primary-failover]
- term: nofailover
  definition: >-
    Patroni's tag for a standby that must not be promoted automatically, such as one in a distant region.
  see: [database.failover.exclude, standby_excluded, cqrs/distant-failover]
- term: base backup
  definition: >-
    A full copy of a database, from which a new standby starts. A standby also needs one if the log that it lacks has
    been deleted.
  see: [base_backups, database.log.keep]
- term: eventual consistency
  definition: >-
    Replicas may differ for a while, but converge once writes stop. It puts no bound on the delay.
  related: [eventually consistent, convergence, BASE, weak consistency]
  see: [no-lost-writes, stale_reads]
- term: stale read
  definition: >-
    A read that misses a write which was acknowledged before the read began.
  related: [stale, staleness, stale data]
  see: [stale_reads]
- term: projection lag
  definition: >-
    The time from a write until a read model reflects it.
  related: [replication lag, replica lag, inconsistency window, lag]
  see: [projection_lag]
- term: catch-up
  definition: >-
    Applying a backlog of changes after a restart or burst. It ends only if changes are applied faster than new ones
    arrive.
  synonyms: [catch-up recovery]
  see: [catch_up_time]
- term: session guarantee
  definition: >-
    A consistency guarantee for one client's own sequence of operations. Orrery models read-your-writes and monotonic
    reads, per key.
  synonyms: [session consistency, client-centric consistency]
  see: [client.session, cqrs/my-own-order]
- term: read-your-writes
  definition: >-
    A client's reads always reflect its own earlier writes. Other clients may still see older data.
  synonyms: [read-your-own-writes, read-after-write, read-after-write consistency, read-your-writes consistency, RYW]
  see: [client.session, own_writes_missed]
- term: monotonic reads
  definition: >-
    A client never reads an older version of a value than one it has already seen.
  synonyms: [monotonic read, monotonic read consistency]
  see: [client.session, non_monotonic_reads]
- term: session token
  definition: >-
    The latest version that a client has seen, sent with each query so that a stale replica can wait or refuse.
  synonyms: [consistency token, version token]
  see: [client.session, query-router.on_stale]
- term: checkpoint
  definition: >-
    The log position that a projection, connector or subscription has saved, and from which it resumes after a restart.
  related: [checkpointing, tracking token, resume token]
  see: [read-model.projection.commit, relay.commit_every]
- term: projection rebuild
  definition: >-
    Creating a view again by replaying all changes, usually after a schema change or bug fix.
  synonyms: [view rebuild, reprojection]
  related: [reindexing, rebuilding]
  see: [rebuild, rebuild-caught-up]
- term: idempotent projection
  definition: >-
    A projection that ignores a change it has already applied, typically by comparing versions.
  see: [read-model.projection.idempotent]
- term: partitioned projection
  definition: >-
    A projection whose instances each maintain a subset of the entities, so that changes are applied in parallel.
  synonyms: [sharded projection]
  see: [read-model.partitioned]
- term: poison event
  definition: >-
    An event that a projection or handler fails on every time. Retrying it blocks or slows other events.
  see: [read-model.projection.poison_key, event-handler.poison_key]
- term: sequence gap
  definition: >-
    A missing number in a log. The number may belong to a transaction that has not committed yet, or may never be used.
  synonyms: [gap]
  related: [gap detection, out-of-order commit]
  see: [read-model.projection.gaps, service.feed.numbers]
- term: gap timeout
  definition: >-
    The time after which a projection stops expecting a change at a missing sequence number. Axon calls it gapTimeout.
  see: [read-model.projection.gap_timeout]
- term: transaction
  definition: >-
    A group of writes that commit together or not at all. Orrery models local cases, such as a view saved with its
    checkpoint.
  related: [local transaction, atomicity, atomic write, ACID]
  see: [read-model.projection.commit, service.feed.outbox]
- term: dual write
  definition: >-
    Writing to two systems without a shared transaction. A failure between the writes leaves the systems inconsistent.
  synonyms: [double write]
  related: [dual-write problem]
  see: [facade.dual_writes, service.feed.outbox]
- term: transactional outbox
  definition: >-
    Storing an outgoing message in the same transaction as the data change. The message is published afterwards, at
    least once.
  synonyms: [outbox, outbox pattern]
  related: [outbox table]
  see: [service.feed.outbox, relay]
- term: outbox relay
  definition: >-
    A process that reads unsent messages from an outbox, publishes them and marks them as sent.
  synonyms: [message relay]
  see: [relay, no-lost-writes]
- term: polling publisher
  definition: >-
    An outbox relay that finds new messages by querying the outbox periodically.
  related: [outbox polling]
  see: [relay.poll]
- term: change data capture
  definition: >-
    Reading a database's log to send every committed change to other systems.
  synonyms: [CDC, transaction log tailing, log tailing]
  related: [CDC connector, connector]
  see: [relay.reads, change-capture]
- term: change feed
  definition: >-
    An ordered log of a store's changes that readers fetch by position.
  synonyms: [change stream, changelog]
  related: [binlog]
  see: [read-model.subscribes_to, relay.subscribes_to]
- term: log sequence number
  definition: >-
    The position of a change in a store's log.
  synonyms: [LSN, log position]
  see: [service.feed.numbers, relay.confirms]
- term: replication slot
  definition: >-
    PostgreSQL's record of how far a consumer has read. The server retains all later log entries, even if the consumer
    is down.
  related: [WAL retention]
  see: [unrelayed_changes, relay.confirm_every, database.slots.failover]
- term: event-carried state transfer
  definition: >-
    Publishing changed data in events, so that consumers maintain their own copy instead of querying the source.
  see: [read-model.subscribes_to, cqrs/told-from-the-journal]
- term: deadlock
  definition: >-
    A cycle in which each participant waits for the next, so that none proceeds until a timeout or abort.
  related: [circular wait]
  see: [command-handler.answers]
- term: polyglot persistence
  definition: >-
    Using different kinds of data store for different needs, such as a database for writes and a search index for
    queries.
  see: [read model]

- term: Debezium
  type: product
  definition: >-
    A set of change data capture connectors, usually run in Kafka Connect. A relay that reads by capture plays this
    role.
  related: [Kafka Connect]
  see: [relay, cqrs/told-from-the-journal, cqrs/journal-fills-up]
- term: PostgreSQL
  type: product
  definition: >-
    A relational database. Orrery models the effects of its read replicas, sequences and replication slots, but not SQL.
  synonyms: [Postgres]
  see: [database, cqrs/primary-failover, cqrs/hole-in-the-numbers, cqrs/journal-fills-up]
- term: MySQL
  type: product
  definition: >-
    A relational database with asynchronous replicas and a binary log. The nearest model is a service with data,
    followed by a read model or relay.
  related: [MariaDB]
  see: [read-model, relay]
- term: Elasticsearch
  type: product
  definition: >-
    A search engine that often serves as a read model. Orrery models its lag behind the source, but not search.
  related: [OpenSearch]
  see: [read-model]
- term: Marten
  type: product
  definition: >-
    A .NET event store on PostgreSQL, whose async daemon runs projections.
  related: [async daemon]
  see: [read-model, event-store]
- term: RisingWave
  type: product
  definition: >-
    A streaming database that ingests changes by change data capture.
  see: [cqrs/confirmed-too-early]

- term: offset.flush.interval.ms
  type: product-setting
  definition: >-
    Kafka Connect: the interval at which a connector's source position is saved.
  see: [relay.commit_every]
- term: max.batch.size
  type: product-setting
  definition: >-
    Debezium: the maximum number of change events in one batch.
  see: [relay.batch]
- term: poll.interval.ms
  type: product-setting
  definition: >-
    Kafka Connect JDBC source: the interval between queries for new rows.
  see: [relay.poll]
- term: confirmed_flush_lsn
  type: product-setting
  definition: >-
    PostgreSQL: the log position that the consumer of a logical replication slot has confirmed.
  see: [relay.confirms]
- term: SKIP LOCKED
  type: product-setting
  definition: >-
    SQL: skip rows that another transaction has locked, so that pollers take different batches.
  synonyms: [FOR UPDATE SKIP LOCKED]
  see: [relay.shares, cqrs/two-relays]
- term: readPreference
  type: product-setting
  definition: >-
    MongoDB: whether reads go to the primary or to secondaries.
  synonyms: [read preference]
  see: [query-router.reads]
- term: afterClusterTime
  type: product-setting
  definition: >-
    MongoDB: makes a read wait until the replica has reached a given time. Orrery uses a version per key.
  see: [client.session, query-router.on_stale]

- term: causal consistency
  type: not-modelled
  definition: >-
    Every client sees causally related writes in order, across keys. Orrery's session guarantees apply to one client and
    one key.
  related: [writes follow reads, monotonic writes]
  see: [client.session]
- term: consistent prefix reads
  type: not-modelled
  definition: >-
    Readers see writes in commit order, even across partitions. Orrery checks order per entity only.
  synonyms: [consistent prefix]
  see: [entity-order]
- term: transaction isolation
  type: not-modelled
  definition: >-
    Rules for what concurrent multi-key transactions may observe. The nearest mechanism is a version check on one
    aggregate.
  related: [isolation level, serializability, snapshot isolation, read committed, repeatable read, MVCC, write skew,
    phantom read, dirty read]
  see: [command-handler.expects]
- term: inline projection
  type: not-modelled
  definition: >-
    A view updated in the same transaction as the write. Orrery's projections are always asynchronous.
  synonyms: [synchronous projection]
  see: [read-model]
- term: transactional inbox
  type: not-modelled
  definition: >-
    A table of processed message ids, written with the consumer's data. Read models deduplicate by entity version
    instead.
  synonyms: [inbox, inbox pattern]
  see: [read-model.projection.idempotent]
- term: API composition
  type: not-modelled
  definition: >-
    Answering a query by joining the results of several services. A read model serves precomputed data from one source
    instead.
  see: [read-model]
- term: max_slot_wal_keep_size
  type: product-setting
  definition: >-
    PostgreSQL's limit on the log that replication slots retain. A slot that exceeds it is invalidated.
  see: [database.slots.limit, retained_log]
- term: bounded staleness
  type: not-modelled
  definition: >-
    A guarantee that reads lag behind writes by at most a fixed time or number of versions. Orrery measures the lag and
    offers session guarantees.
  see: [projection lag, session guarantee]
- term: synchronous_commit
  type: product-setting
  definition: >-
    PostgreSQL: whether a commit waits for the disk and for standby servers.
  see: [database.commit, asynchronous replication, synchronous replication]
- term: readConcern
  type: not-modelled
  definition: >-
    MongoDB: the consistency level of a read. Orrery offers session guarantees and linearizable reads.
  see: [session guarantee, linearizable read]
- term: failsafe_mode
  type: not-modelled
  definition: >-
    Patroni: a primary that cannot reach the configuration store stays the primary while it reaches all other members.
    In Orrery it steps down, as without this mode.
  see: [database.failover.store]
- term: distributed configuration store
  definition: >-
    The store, such as etcd, in which Patroni keeps its leader key and the names of the synchronous standbys. Only this
    store needs a majority; the database servers do not.
  synonyms: [DCS]
  see: [database.failover.store, database.failover.arbiter, database.synchronous_strict]
