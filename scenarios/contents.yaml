# The shipped scenarios in teaching order, each with the question that it answers.

leader-election/first-election: How do three servers agree on a leader?
leader-election/leader-crash: What happens when the leader dies?
leader-election/split-votes: Why does an election take so long?
leader-election/majority-partition: What if two servers both believe that they lead?
leader-election/minority-partition: Can a few cut-off servers elect their own leader?
leader-election/flapping-rejoiner: Can one flaky server unseat a healthy leader?
leader-election/one-way-partition: What if the leader can send but not receive?
leader-election/slow-disk: Does one slow disk delay every write?
leader-election/overload: How does a cluster absorb ten times its load?
leader-election/rolling-crashes: Can you upgrade a cluster without downtime?
leader-election/leadership-transfer: How do you take the leader out for maintenance?
leader-election/config-change-partition: What if a new setting reaches only some instances?
leader-election/membership-change: How do you add or remove a server in a live cluster?
leader-election/snapshot-catch-up: How does a follower catch up once the log is gone?
leader-election/disk-lost: Does the data survive when a disk is wiped?
leader-election/leader-pause: Does a leader serve stale data after a long pause?
leader-election/clock-drift: What goes wrong when clocks disagree?
leader-election/wan: What does it cost to survive a region's outage?
leader-election/hostile: Does Raft stay correct when everything goes wrong?
leader-election/lease-failover: How do you run a scheduled job on only one worker?
leader-election/fencing-token: What stops a worker whose lock has expired?
leader-election/coordinator-outage: How long should a lease last?
leader-election/herd-effect: Why does one failover wake every worker?
leader-election/three-algorithms: How do Raft, Bully and a ring election differ?
leader-election/bully-partition: What if an election needs no majority?

circuit-breaker/first-trip: When does a breaker open, and when does it close?
circuit-breaker/cascade: How does one slow dependency take everything down?
circuit-breaker/hystrix: Can a page stay up when a part of it fails?
circuit-breaker/slow-not-failing: What if a service is slow but returns no errors?
circuit-breaker/jumpy: Why does the breaker open when nothing is wrong?
circuit-breaker/endpoint-or-target: Should one bad replica cut off the whole service?
circuit-breaker/flapping: Can a breaker make an outage worse?
circuit-breaker/hung-probes: Why does the breaker never close again?
circuit-breaker/late-answers: Why does the breaker reopen after the recovery?
circuit-breaker/by-hand: Should you force a breaker open for maintenance?
circuit-breaker/rate-limit: How do you stop one client from using all the capacity?

ambassador/first-retry: Who retries, so that the application need not?
ambassador/slow-replica: How do you get around one slow replica?
ambassador/all-slow: When is a timeout too short?
ambassador/proxy-overhead: How much latency does a sidecar add?
ambassador/large-message: Why does one upload delay all other requests?
ambassador/ambassador-crash: What if the sidecar itself crashes?
ambassador/endpoint-crash: How does a load balancer notice a dead backend?
ambassador/outlier-detection: What if a replica looks healthy but returns errors?
ambassador/access-log: How do you find out which replica is faulty?
ambassador/panic: What if most backends fail their health checks?
ambassador/two-choices: Which backend should get the next request?
ambassador/endpoint-removed: Which keys move when a cache server is removed?
ambassador/hedging-helps: Why is the p99 latency high, and what lowers it?
ambassador/hedging-hurts: When do backup requests do harm?
ambassador/retry-storm: Can retries make an outage worse?
ambassador/new-policies: Can you change a policy without a restart?
ambassador/mutual-tls: What does encryption between services cost?
ambassador/unauthorized-caller: Who is allowed to call a service?
ambassador/expired-certificate: What happens when a certificate expires?

sharding/first-rebalance: Which keys move when a shard is added?
sharding/scale-out: Do more shards give more throughput?
sharding/add-a-shard: How much data must move to a new shard?
sharding/increasing-keys: Why do all new rows go to the same shard?
sharding/hot-key: What if one key gets most of the traffic?
sharding/zones: How do you keep data close to its users?
sharding/ask-all-shards: Why is a query across shards so slow?
sharding/stale-routers: What if a router asks the wrong shard?
sharding/drain: How do you remove a shard that is in use?
sharding/gently: How fast can data move before users notice?
sharding/starved-heartbeats: Why does moving data set off elections?
sharding/target-dies: What if a shard crashes in the middle of a move?
sharding/counted-twice: Why does a count return too many records?
sharding/two-balancers: What if two balancers run at once?
sharding/jumbo-chunk: Why does the removal of a shard never finish?
sharding/third-shard: Why is memory still full after adding a shard?
sharding/lost-for-good: What is lost when a shard has no replica?
sharding/replica-sets: How does a shard survive a crash?
sharding/redis-cluster: Can one crashed master stop a whole Redis Cluster?
sharding/big-key: Can one large value cause a failover?
sharding/two-of-three-masters: Why is no replica promoted?
sharding/leaderless-ring: How does a store grow without a leader?
sharding/local-quorum: Which consistency level survives a region's outage?
sharding/deleted-rows-return: Why do deleted rows come back?

publish-subscribe/first-fan-out: What happens when a consumer falls behind?
publish-subscribe/one-change-five-services: How do you tell five services about one change?
publish-subscribe/commit-before-or-after: After a crash, is an email sent twice or never?
publish-subscribe/exactly-once: Can each message be processed exactly once?
publish-subscribe/hot-key: Why does one consumer lag while the others keep up?
publish-subscribe/more-partitions: Why do messages arrive out of order?
publish-subscribe/one-bad-record: Can one bad message block all the others?
publish-subscribe/deleted-unread: Can messages be deleted before anyone reads them?
publish-subscribe/rebalance-storm: Why does a deployment stall all consumers?
publish-subscribe/slowest-member: Why does a rebalance take so long?
publish-subscribe/fail-over: Can Kafka lose a write that it has acknowledged?
publish-subscribe/unclean-election: Should a partition stay available or keep its data?
publish-subscribe/subscription-filters: How does a service get only the events that it needs?
publish-subscribe/done-and-not-said: Why is a message delivered twice after a crash?
publish-subscribe/work-longer-than-the-deadline: Why does a long job run again and again?
publish-subscribe/learned-deadline: How long do a dead worker's messages wait?
publish-subscribe/poison-message: Where should a message go that always fails?
publish-subscribe/slow-subscriber: What if a subscriber takes more than it can handle?
publish-subscribe/push-or-pull: Should messages be pushed or pulled?
publish-subscribe/away-for-too-long: How long can a subscriber stay offline?
publish-subscribe/back-to-before-the-bug: Can you process messages again after fixing a bug?
publish-subscribe/memory-alarm: Why does a full queue never drain?
publish-subscribe/three-promises: Which messages survive an unreliable network?
publish-subscribe/one-alarm-three-calls: How do subscribers share the work?
publish-subscribe/old-command: Why does a device repeat an old command?
publish-subscribe/last-will: Why does a connected device appear offline?
publish-subscribe/two-tabs: Why do two clients keep disconnecting?

cqrs/first-stale-read: Why does a read return old data?
cqrs/my-own-order: Why can you not see what you have just saved?
cqrs/hundred-reads-a-write: How do you serve a hundred reads for each write?
cqrs/copy-dies: What happens when a read replica crashes?
cqrs/burst: How far does a view fall behind in a burst of writes?
cqrs/statement: Why does the balance omit the latest deposit?
cqrs/checkpoint: Why are the totals wrong after a crash?
cqrs/rebuild: How do you change the schema of a view that is in use?
cqrs/one-bad-change: Should a projection stop at a bad event or skip it?
cqrs/hole-in-the-numbers: Why are some rows missing from the view?
cqrs/old-neighbour: How long should a reader wait for a missing change?
cqrs/write-and-publish: How do you update a database and publish atomically?
cqrs/two-relays: What if two relays poll one outbox?
cqrs/told-from-the-journal: Why does a connector send the same change twice?
cqrs/journal-fills-up: Why does the database's log fill the disk?
cqrs/confirmed-too-early: What if the log is deleted too early?
cqrs/primary-failover: Can a committed write be lost in a database failover?
cqrs/lost-slot: Why do changes stop flowing after a failover?
cqrs/waiting-for-oneself: Can a workflow wait for itself forever?

event-sourcing/first-replay: How is state rebuilt from its history?
event-sourcing/two-writers: What if two writers update the same entity at once?
event-sourcing/wrong-balance: Which event made the balance wrong?
event-sourcing/lost-answer: Can a retry make a customer pay twice?
event-sourcing/former-owner: What if a replaced node wakes up and writes?
event-sourcing/long-stream: Why does loading get slower as the history grows?
event-sourcing/tidied-up: Is it safe to delete old events?
event-sourcing/new-program: How does new code read old events?
event-sourcing/new-form: Why is everything slow after an upgrade?
event-sourcing/refused-transfer: How do you undo half of a transfer?
event-sourcing/newcomer: Why do customers get letters about old events?
event-sourcing/letters-cross: Do parallel handlers keep events in order?
event-sourcing/poison-event: What if a handler always fails on one event?
event-sourcing/late-verdict: Why is the same event parked twice?
event-sourcing/quiet-store: Why does a quiet subscriber repeat its work?
event-sourcing/built-in-gaps: Why does the checkpoint keep growing?

strangler-fig/first-migration: How do you leave a monolith without an outage?
strangler-fig/whole-shop: How do you split a whole monolith into services?
strangler-fig/big-bang: Should you migrate all at once or step by step?
strangler-fig/facade-dies: What if the only gateway crashes?
strangler-fig/found-by-shadow: How do you test a new service on real traffic?
strangler-fig/copies-slow-users: Can mirrored traffic slow down real users?
strangler-fig/large-requests: Which bugs does shadow traffic miss?
strangler-fig/hardly-used: How much traffic does a canary need?
strangler-fig/half-written: Why do two databases drift apart?
strangler-fig/backfill-skips: Why are rows still stale after a backfill?
strangler-fig/ids-begin-again: Why does the new database reuse ids?
strangler-fig/way-back: Can you roll back and keep the latest writes?
strangler-fig/old-map: What if one proxy misses the cutover?
strangler-fig/old-report: Who still reads the old database?
strangler-fig/hostile: Does a migration stay correct under random faults?

composed/shop: How do all eight patterns work together?
composed/proxied-store: Can users be kept from noticing a failover?
composed/two-stores: How far does the crash of one leader reach?
composed/rolling-restarts: Why do requests fail during a deployment?
composed/layered-retries: What if every layer retries?
composed/metastable-failure: Why does the system not recover after the outage?
composed/online-boutique: Can slow ads take the checkout down?
composed/social-network: What happens when the cache starts empty?
composed/order-saga: What if the undo arrives before the step that it undoes?

experiments/m-m-1: Why does latency soar as a server nears full load?
experiments/m-m-c: How long do requests wait for a pool of workers?
experiments/supermarket: How much does a second choice shorten the queues?
experiments/fan-out: Why do rare delays slow down most requests?
experiments/hedged-requests: How much does a second request cut the tail latency?
experiments/backoff: Why should retries wait for a random time?
experiments/throttle: Can clients protect an overloaded server?
experiments/breaker-trip: How many failures open a breaker?
experiments/half-open: How often do probes reopen a breaker by chance?
experiments/projector: How does a view's lag grow with the write rate?
experiments/catch-up: How long does a backlog take to drain?
experiments/bounded-staleness: How likely is a read to miss the latest write?
experiments/raft-elections: Which election timeout gives the fastest failover?
experiments/ring-election: How many messages does a ring election need?
