# Placement
- term: shard
  definition: "One of the parts into which a data set is divided by key, or the server that stores that part."
  synonyms: [partition]
  related: [horizontal partitioning, data partitioning, partitioning, shared-nothing]
  see: [sharding, sharding/add-a-shard]
- term: shard key
  definition: "The field whose value determines which shard stores a record."
  synonyms: [sharding key]
  see: [shard-directory.placement]
- term: key space
  definition: "The set of all keys or key hashes, which is divided among the shards."
  synonyms: [keyspace]
  see: [shard-directory.chunks]
- term: chunk
  definition: "A contiguous range of keys or key hashes that is assigned and migrated as a unit."
  synonyms: [tablet, logical shard, virtual shard, vbucket]
  related: [key range, fixed partitions]
  see: [shard-directory.chunks]
- term: range sharding
  definition: >-
    Assigning contiguous key ranges to shards. It suits range queries, but sequential keys all reach one shard.
  synonyms: [range partitioning, key-range partitioning, range-based sharding, ranged sharding]
  see: [shard-directory.placement]
- term: zone sharding
  definition: Pinning key ranges to the shards of a zone, such as a region, to keep data near its users.
  synonyms: [geo-sharding, geo-partitioning]
  related: [data locality]
  see: [shard-directory.zones]
- term: hash sharding
  definition: "Assigning keys to shards by their hash, which spreads adjacent keys evenly."
  synonyms: [hash partitioning, hashed sharding, hash-based sharding]
  related: [hashing]
  see: [shard-directory.placement]
- term: modulo hashing
  definition: "Choosing a shard as the key's hash modulo the shard count. Changing the count moves most keys."
  synonyms: [hash mod N, mod N, modular hashing]
  see: [shard-directory.placement]
- term: consistent hashing
  definition: >-
    Placing keys and nodes on a ring of hash values, with each key owned by the next node. Adding the Nth node moves
    only about 1/N of the keys.
  synonyms: [consistent hash]
  related: [hash ring, token ring, ketama]
  see: [shard-directory.placement, moved_fraction]
- term: virtual node
  definition: >-
    One of several positions that a node occupies on a hash ring. More positions give a more even distribution.
  synonyms: [vnode]
  see: [shard-directory.placement, shard_imbalance]
- term: rendezvous hashing
  definition: "Assigning each key to the node with the highest hash of the node's name and the key."
  synonyms: [highest random weight, HRW]
  see: [shard-directory.placement, sharding/add-a-shard]
- term: jump consistent hash
  definition: >-
    A function that maps keys evenly to numbered shards without a table. Only the last shard can be removed.
  synonyms: [jump hash, jump hashing]
  see: [shard-directory.placement, sharding/add-a-shard]
- term: bounded loads
  definition: >-
    A variant of consistent hashing that caps each node at a multiple of the mean load and passes the excess to the next
    node.
  synonyms: [bounded load, consistent hashing with bounded loads]
  see: [shard-directory.load_max, load-bound]
- term: hash slot
  definition: "One of the 16,384 buckets into which Redis Cluster hashes keys. Each slot has one master."
  synonyms: [slot]
  see: [shard-directory.chunks]
- term: hash tag
  definition: "The part of a Redis key that is hashed, which lets related keys share a slot."
  related: [co-location, colocation, data locality]
  see: [shard-directory.keys_per_tag]
- term: hot key
  definition: "A single key that receives so many requests that it overloads its shard."
  synonyms: [hotkey, celebrity key]
  related: [celebrity problem]
  see: [key_hot, publish-subscribe/hot-key]
- term: hot spot
  definition: "A shard or key range that receives a disproportionate part of the load."
  synonyms: [hotspot, hot shard]
  related: [hotspotting]
  see: [sharding/hot-key]
- term: data skew
  definition: "An uneven distribution of data or load across shards."
  synonyms: [skew]
  related: [load skew]
  see: [shard_imbalance, sharding/two-balancers]
- term: sequential key
  definition: >-
    A key that increases with each record, such as a timestamp. With range sharding all new records reach one shard.
  synonyms: [monotonic key, monotonically increasing key]
  see: [sharding/increasing-keys]
- term: big key
  definition: "A key whose value is so large that reading or migrating it blocks the server."
  synonyms: [large key, bigkey]
  see: [shard-directory.large.key, stall]
- term: working set
  definition: "The data that requests access regularly. Latency rises sharply when it no longer fits in memory."
  see: [shard.memory]
- term: fragmentation
  definition: "Unused gaps left between records by deletes, which occupy memory until the data is compacted."
  synonyms: [memory fragmentation]
  related: [defragmentation]
  see: [shard.compacts]

# Routing and migration
- term: shard map
  definition: "The table that records which shard owns each chunk. A directory stores it and routers cache it."
  synonyms: [partition map]
  related: [config server, directory-based sharding, stale routing, topology]
  see: [shard-directory, shard-router.refresh]
- term: request routing
  definition: "Finding the shard that owns a request's key and forwarding the request there."
  synonyms: [shard routing]
  related: [routing tier, mongos]
  see: [shard-router, misrouted]
- term: scatter-gather
  definition: "Sending a query to several shards in parallel and combining their responses."
  synonyms: [scatter/gather, fan-out query]
  related: [cross-shard query, broadcast query, multi-get]
  see: [shard-router, sharding/counted-twice]
- term: epoch
  definition: >-
    A version number that increases with each change of ownership, so that older information never replaces newer.
  synonyms: [config epoch, configuration epoch]
  related: [shard version]
  see: [one-owner, sharding/two-balancers]
- term: fencing token
  definition: >-
    An increasing number issued with each grant of ownership. The receiver rejects requests that carry an older number,
    which stops a former owner that still acts.
  related: [fencing, fence, fenced, zombie fencing]
  see: [epoch, generation, moves_refused]
- term: resharding
  definition: >-
    Redistributing data among shards while it is in use, because shards are added, removed or unevenly loaded.
  synonyms: [shard rebalancing, rebalancing, repartitioning]
  related: [reshard, rebalance]
  see: [add-shard, remove-shard, moved_fraction]
- term: chunk migration
  definition: >-
    Copying a chunk to another shard, applying the writes made meanwhile, and pausing briefly to change its owner.
  synonyms: [shard migration, slot migration, range transfer]
  related: [moveChunk, moveRange]
  see: [move-range, shard.hand_over, range_pause]
- term: chunk splitting
  definition: "Dividing a chunk that has grown too large into two."
  synonyms: [chunk split, range split]
  related: [shard splitting, dynamic partitioning, auto-split]
  see: [split-range, shard-directory.range_max, sharding/two-balancers]
- term: jumbo chunk
  definition: "A chunk that exceeds the size limit but cannot be split."
  related: [jumbo]
  see: [jumbo_chunk_found, sharding/jumbo-chunk]
- term: heartbeat starvation
  definition: >-
    A delay of heartbeats by other traffic, long enough that a healthy node is taken to have failed.
  see: [head-of-line blocking, migration throttling, election timeout]
- term: migration throttling
  definition: "Limiting the batch size or rate of a migration to protect request latency."
  synonyms: [throttled migration]
  see: [shard.copy.batch, shard.copy.pause]
- term: shard balancer
  definition: "A process that evens out data by migrating chunks from full shards to emptier ones."
  synonyms: [balancer]
  see: [shard-directory.balancer]
- term: shard draining
  definition: "Migrating all data off a shard so that it can be removed."
  related: [drain, removeShard]
  see: [remove-shard]
- term: orphaned document
  definition: "A copy of a record on a shard that does not own it, left by a migration."
  synonyms: [orphan, orphaned record]
  related: [range deletion, AbortMove]
  see: [shard.delete_after, shard.orphan_wait, shard.counts]
- term: MOVED redirect
  definition: "Redis Cluster's response that another master owns a slot. The client updates its slot map."
  synonyms: [MOVED]
  see: [misrouted, sharding/redis-cluster]
- term: ASK redirect
  definition: >-
    Redis Cluster's response that one key of a migrating slot is on the destination. The client follows it without
    updating its slot map.
  synonyms: [ASK]
  see: [misrouted]

# Replicated shards
- term: shard failure
  definition: "The loss of a shard, which makes its keys unavailable and, without replicas, loses its data."
  synonyms: [shard loss]
  see: [abandon-shard, no-lost-writes]
- term: replica set
  definition: "A group of nodes that store the same shard and elect a leader among themselves."
  synonyms: [replication group]
  related: [replicated shard]
  see: [replica-shard]
- term: replica promotion
  definition: >-
    Making a replica the master after the previous master is declared failed. Writes that the replica had not received
    are lost.
  related: [Redis failover]
  see: [promotions, writes_lost, cluster-failover]
- term: cluster bus
  definition: "The connections on which Redis Cluster nodes exchange heartbeats, slot ownership and failure reports."
  related: [PFAIL]
  see: [shard.node_timeout, sharding/two-of-three-masters]
- term: replication factor
  definition: "The number of nodes that store each key or partition."
  synonyms: [RF]
  see: [quorum-store.replication_factor, broker.replication_factor, replica-shard.replication_factor]
- term: leaderless replication
  definition: >-
    Replication in which any node can coordinate a request by sending it to all of a key's replicas and waiting for a
    quorum.
  synonyms: [Dynamo-style replication]
  related: [leaderless, masterless]
  see: [quorum-store]
- term: read and write quorums
  definition: >-
    The numbers of replicas, R and W out of N, that must respond to a read and to a write. If R + W > N, every read
    reaches a replica that has the last acknowledged write.
  related: [read quorum, write quorum, quorum read, quorum write, R + W > N, NWR, tunable consistency, strict quorum]
  see: [quorum-store.reads, quorum-store.writes, quorum-reads]
- term: coordinator node
  definition: "The node of a leaderless store that receives a request and collects the replicas' responses."
  see: [quorum-store.timeout, sharding/leaderless-ring]
- term: preference list
  definition: "The nodes that store a key: the first N distinct nodes after it on the hash ring."
  see: [quorum-store.replication_factor]
- term: node bootstrap
  definition: "Streaming existing rows to a node that joins the ring before it serves reads."
  synonyms: [ring join]
  related: [range streaming]
  see: [joins_ring, quorum-store.auto_bootstrap, quorum-store.ring_delay, sharding/leaderless-ring]
- term: gossip protocol
  definition: "Spreading state through exchanges with random peers, as Cassandra does with heartbeats and membership."
  synonyms: [gossip, epidemic protocol]
  related: [SWIM, GossipEcho]
  see: [cluster bus, quorum-store.phi_convict_threshold]
- term: read repair
  definition: "Updating the stale replicas that a read discovers. A blocking one finishes before the read responds."
  see: [quorum-store.read_repair, monotonic-quorum-reads]
- term: hinted handoff
  definition: "Storing writes for an unavailable replica and delivering them when it returns."
  related: [hints]
  see: [quorum-store.hinted_handoff_enabled, quorum-store.max_hint_window]
- term: last write wins
  definition: "Resolving conflicting writes by keeping the one with the highest timestamp and discarding the others."
  synonyms: [LWW, last writer wins]
  related: [conflict resolution]
  see: [quorum-store]
- term: tombstone
  definition: "A record that marks a key as deleted, so that the delete overrides older values on other replicas."
  synonyms: [deletion marker, delete marker]
  related: [purged]
  see: [quorum-store.grace]
- term: data resurrection
  definition: "Deleted data reappearing from a replica that missed the delete, after the tombstone was purged."
  related: [zombie data, zombie row, resurrects]
  see: [deleted_rows_returned, sharding/deleted-rows-return]
- term: anti-entropy repair
  definition: "A background exchange of data that brings replicas up to date with writes that they missed."
  synonyms: [anti-entropy]
  related: [nodetool repair]
  see: [quorum-store.repair]
- term: probabilistically bounded staleness
  definition: "A model that predicts from message delays how likely a read is to be stale when quorums do not overlap."
  synonyms: [PBS]
  related: [partial quorum]
  see: [quorum-store.time.write]

# Products
- term: MongoDB
  type: product
  definition: >-
    A document database. Orrery models its routers, chunk migration and balancer, and uses Raft for replica sets.
  synonyms: [Mongo]
  see: [shard, shard-router, shard-directory, shard-balancer, sharding/counted-twice]
- term: Redis Cluster
  type: product
  definition: >-
    The sharded mode of the in-memory store Redis. Orrery models its hash slots, redirects, asynchronous replication and
    failover.
  related: [Redis, Valkey]
  see: [shard.hand_over, sharding/redis-cluster, sharding/big-key]
- term: Cassandra
  type: product
  definition: >-
    A leaderless database derived from Amazon's Dynamo. Orrery models it as a quorum-store with `like: cassandra`.
  synonyms: [Apache Cassandra]
  related: [Dynamo, ScyllaDB]
  see: [quorum-store, sharding/local-quorum, sharding/leaderless-ring, sharding/deleted-rows-return]
- term: DynamoDB
  type: product
  definition: "Amazon's managed key-value store. Hash placement over replica sets approximates its partitions."
  synonyms: [Amazon DynamoDB]
  see: [replica-shard, sharding/hot-key]
- term: HBase
  type: product
  definition: "A range-sharded store based on Bigtable. Range placement approximates its regions."
  related: [Bigtable]
  see: [shard-directory.placement, sharding/increasing-keys]
- term: Vitess
  type: product
  definition: "A sharding layer for MySQL. A shard router approximates its VTGate proxy."
  see: [shard-router]
- term: memcached
  type: product
  definition: >-
    A cache whose clients choose a server, often by ketama consistent hashing, which ring placement implements.
  see: [shard-directory.placement, sharding/add-a-shard]

# Product settings
- term: gc_grace_seconds
  type: product-setting
  definition: "Cassandra: how long tombstones are retained."
  synonyms: [gc grace, tombstone grace period]
  see: [quorum-store.grace]
- term: consistency level
  type: product-setting
  definition: >-
    Cassandra: how many replicas must respond, such as ONE, QUORUM or ALL.
  related: [LOCAL_QUORUM]
  see: [call.consistency, sharding/local-quorum]
- term: NetworkTopologyStrategy
  type: product-setting
  definition: "Cassandra: a number of replicas for each datacenter. Orrery's datacenters are its regions or zones."
  see: [quorum-store.replication]
- term: num_tokens
  type: product-setting
  definition: "Cassandra: virtual nodes per node. Ring placement calls this points; it is fixed for quorum-store."
  see: [shard-directory.placement]
- term: write_request_timeout
  type: product-setting
  definition: "Cassandra: how long a coordinator waits for replicas."
  synonyms: [write_request_timeout_in_ms]
  related: [read_request_timeout, read_request_timeout_in_ms]
  see: [quorum-store.timeout]
- term: cluster-node-timeout
  type: product-setting
  definition: "Redis: how long a node may be unreachable before it is suspected."
  see: [shard.node_timeout]
- term: cluster-replica-validity-factor
  type: product-setting
  definition: "Redis: limits how old a replica's data may be for an automatic failover."
  see: [shard.replica_validity_factor]
- term: ClusterTopologyRefreshOptions
  type: product-setting
  definition: "Lettuce, a Redis client: when to reload which master serves each slot."
  related: [Lettuce, adaptive refresh]
  see: [shard-router.topology_refresh, shard-router.refresh]
- term: cluster-replicas
  type: product-setting
  definition: "Redis: replicas per master, one less than Orrery's replication factor."
  see: [shard.replication_factor]
- term: addShardToZone
  type: product-setting
  definition: "MongoDB: the command that assigns a shard to a zone."
  see: [shard-directory.zones.shards]
- term: updateZoneKeyRange
  type: product-setting
  definition: "MongoDB: the command that assigns a range of keys to a zone."
  see: [shard-directory.zones.ranges]
- term: chunksize
  type: product-setting
  definition: "MongoDB: the target size of a chunk."
  synonyms: [chunk size]
  see: [shard-directory.range_max]
- term: orphanCleanupDelaySecs
  type: product-setting
  definition: "MongoDB: delay before a migrated chunk is deleted from its old shard."
  see: [shard.delete_after]
- term: receiveChunkWaitForRangeDeleterTimeoutMS
  type: product-setting
  definition: "MongoDB: time for which a migration waits until the receiving shard has deleted its orphans."
  see: [shard.orphan_wait]
- term: numInitialChunks
  type: product-setting
  definition: "MongoDB: number of chunks created for a new hashed collection."
  related: [pre-splitting]
  see: [shard-directory.chunks]

# Not modelled
- term: sloppy quorum
  type: not-modelled
  definition: >-
    Counting substitute nodes towards a quorum when a key's replicas are unreachable. Orrery's quorums are strict.
  see: [quorum-store.writes]
- term: Merkle tree
  type: not-modelled
  definition: >-
    A tree of hashes with which replicas find their differences cheaply. Orrery's repair sends the rows themselves.
  synonyms: [hash tree]
  see: [quorum-store.repair]
- term: vector clock
  type: not-modelled
  definition: >-
    A set of per-node counters that detects concurrent writes. Orrery's leaderless store uses last write wins.
  related: [version vector, siblings, Riak]
  see: [last write wins]
- term: CRDT
  type: not-modelled
  definition: >-
    A data type whose concurrent updates merge without conflicts. Orrery's leaderless store uses last write wins.
  synonyms: [conflict-free replicated data type]
  see: [last write wins]
- term: multi-leader replication
  type: not-modelled
  definition: >-
    Replication in which several leaders accept writes to the same data. The nearest model is the leaderless store.
  synonyms: [multi-master, active-active]
  see: [quorum-store]
- term: distributed hash table
  type: not-modelled
  definition: >-
    A peer-to-peer store that finds a key's owner in several hops. In Orrery each router has the whole shard map.
  synonyms: [DHT]
  related: [Chord, Kademlia]
  see: [consistent hashing]
- term: secondary index
  type: not-modelled
  definition: "An index on a field other than the shard key. Orrery's shards support only access by key and counts."
  related: [global index, local index, global secondary index]
  see: [scatter-gather]
- term: cross-shard transaction
  type: not-modelled
  definition: "An atomic update of keys on several shards. In Orrery each write affects one key."
  synonyms: [multi-shard transaction]
  see: [scatter-gather]
- term: rack awareness
  type: not-modelled
  definition: Placing the replicas of a key in different racks automatically. In Orrery, `on` places instances explicitly.
  see: [shard-directory.zones]
- term: key salting
  type: not-modelled
  definition: >-
    Spreading a hot key over several keys by adding a suffix. Approximate it with a more uniform key distribution.
  synonyms: [salting, write sharding]
  see: [hot key]
- term: write concern
  type: not-modelled
  definition: >-
    MongoDB's choice of how many replicas acknowledge a write. Orrery's replica sets always wait for a majority.
  synonyms: [writeConcern]
  see: [replica-shard]
- term: Redis Sentinel
  type: not-modelled
  definition: "A failover service for unsharded Redis. Orrery models the failover built into Redis Cluster."
  see: [replica promotion]
- term: LSM tree
  type: not-modelled
  definition: >-
    A storage engine that merges sorted files in the background. Orrery models only service times, memory and disk
    delays.
  synonyms: [log-structured merge tree]
  related: [SSTable, memtable]
  see: [shard.disk_time]
- term: shuffle sharding
  type: not-modelled
  definition: >-
    Assigning each tenant its own small subset of nodes, so that few tenants share all of their nodes. Orrery assigns
    each key to one shard.
  see: [shard, blast radius]
- term: cell-based architecture
  type: not-modelled
  definition: >-
    Running independent copies of a whole system, each for a subset of users. Orrery's shards partition only the data.
  related: [deployment stamp]
  see: [shard, blast radius]
- term: Spanner
  type: not-modelled
  definition: >-
    A database with Paxos-replicated shards and cross-shard transactions. Orrery has Raft-replicated shards without such
    transactions.
  see: [replica-shard]
- term: Bloom filter
  type: not-modelled
  definition: >-
    A compact structure that can show that a key is absent. Orrery does not model the internals of storage engines.
  see: [quorum-store]
- term: MapReduce
  type: not-modelled
  definition: >-
    Batch processing of partitioned data in parallel. The nearest mechanism is a query sent to all shards.
  related: [batch processing, Hadoop, Spark]
  see: [scatter-gather]
- term: min-replicas-to-write
  type: not-modelled
  definition: >-
    Redis: rejects writes when too few replicas are connected. Orrery has such a limit for Kafka-style brokers.
  see: [broker.min_in_sync]
- term: cluster-require-full-coverage
  type: not-modelled
  definition: >-
    Redis Cluster: with `yes`, the default, the whole cluster refuses queries while any hash slot is not served. Orrery
    models only `yes`.
  see: [Redis Cluster]
