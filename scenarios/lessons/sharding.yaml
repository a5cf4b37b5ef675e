lesson: 2
title: Sharding
pattern: sharding
order: 8
minutes: 20
exercise: sharding
summary: When one server cannot hold or serve all the data, divide the data by key among several.
goals:
  - Find the shard that owns a key.
  - Predict which data moves when a shard joins, with modulo hashing and with a hash ring.
  - Explain why more shards help with neither a crash nor a hot key.
terms: [shard, chunk, shard map, modulo hashing, consistent hashing, virtual node, hot key]
readings:
  - title: Sharding pattern (Azure Architecture Center)
    url: https://learn.microsoft.com/en-us/azure/architecture/patterns/sharding
    about: How to choose a shard key, and how placement by lookup, range and hash compare.
  - title: Dynamo (Apache Cassandra documentation)
    url: https://cassandra.apache.org/doc/latest/cassandra/architecture/dynamo.html
    about: Consistent hashing in a real database, with the benefits and costs of virtual nodes.

runs:
  one: { scenario: systems/one-server.yaml }
  routed:
    scenario: systems/shard-load.yaml
    set: { system.shard.count: 2, system.client.arrivals: constant rate=2/s, run_for: 1900ms }
  modulo:
    scenario: systems/shard-ring.yaml
    title: Modulo hashing
    set: { system.directory.placement: modulo }
    faults: [{ id: join, at: 3200ms, add-shard: shard-3 }]
  ring:
    scenario: systems/shard-ring.yaml
    title: Hash ring
    faults: [{ id: join, at: 3200ms, add-shard: any shard in new }]
  # Enough writes that one meets the chunk that is being copied.
  busy:
    scenario: systems/shard-ring.yaml
    title: Hash ring, with more writes
    set: { system.client.arrivals: constant rate=30/s, system.shard.copy.speed: 1MiB/s, run_for: 10s }
    faults: [{ id: join, at: 200ms, add-shard: any shard in new }]
  points:
    scenario: systems/shard-ring.yaml
    title: Many points for each shard
    set: { system.directory.placement: ring points=16, system.directory.members: 3, run_for: 400ms }
  crash:
    scenario: systems/shard-ring.yaml
    title: A shard crashes
    set: { system.directory.placement: modulo, system.directory.members: 3, run_for: 6s }
    faults: [{ id: crash, at: 3200ms, crash: any shard in old }]
  healthy:
    scenario: systems/shard-ring.yaml
    set: { system.directory.placement: modulo, system.directory.members: 3, run_for: 6s }
  hot:
    scenario: systems/shard-load.yaml
    title: One popular key
    set: { system.shard.count: 6, system.client.keys: hot-spot items=1000 hot=0.1% load=80% }
  hotter:
    scenario: systems/shard-load.yaml
    set: { system.shard.count: 12, system.client.keys: hot-spot items=1000 hot=0.1% load=80% }

moments:
  first-request: { request: any }
  second-request: { request: any, nth: 2 }
  first-arc: { event: range_placed }
  second-arc: { event: range_placed, nth: 2 }
  first-write: { event: stored }
  second-write: { event: stored, nth: 2 }
  before-join: { at: join, minus: 1ms }
  plan: { event: resharding_began }
  done: { event: resharding_ended }
  move: { event: move_ordered }
  last-move: { event: move_ordered, nth: last }
  copying: { event: batch_sent }
  write-in-copy: { event: stored, where: { b: "{move.a}" }, after: { at: copying, plus: 100ms } }
  handed-over: { event: range_handed_over }
  next-request: { request: put, after: crash }
  next-response: { response: put, where: { number: "{next-request.number}" } }
  next-write: { event: stored, after: { request: put, where: { number: "{crash: next-request.number}" } } }

steps:
  - title: Pizza slices
    say: A pizza is too large for one plate. Cut it into slices, and put a few on each plate.
    table:
      - [At the table, In a database]
      - [The pizza, All the data]
      - [One olive, "One record, found by its key"]
      - [A slice, "A chunk: a group of keys that always stay together"]
      - [A plate, "A shard: a server that holds some of the chunks"]
      - [Any slice will do, "Not so here: each request needs one particular key"]
    notes: The last row is where the analogy ends, and it creates today's two problems, finding a key and moving it.

  - title: One server is not enough
    run: one
    view: stage
    stop: second-request
    from: start
    highlight: { nodes: server }
    say: >-
      One server holds all the data and needs {setting system.server.service_time} for each request, and rejects
      requests when its short queue is full. The client sends one every {time from first-request to second-request}.
    ask:
      question: About how many of the requests will succeed?
      context: >-
        A server handles one request at a time, in {setting system.server.service_time}, and rejects requests when its
        short queue is full. A client sends one every {time from first-request to second-request}, without pause.
      choices:
        - text: All of them, only later
          when: "{success_rate of client} > 95%"
          feedback: A queue absorbs a burst. It cannot absorb a load that stays too high.
        - text: Somewhat less than half
          when: ["{success_rate of client} > 30%", "{success_rate of client} < 50%"]
        - text: Almost none
          when: "{success_rate of client} < 10%"
          feedback: The server keeps working at full speed. It rejects only the excess.
      reveal: end
      figures: { Succeeded: "{success_rate of client}" }
      explanation: >-
        Requests arrive faster than the server finishes them, so its queue fills and only {success_rate of client}
        succeed. A bigger machine helps until there is no bigger one.
    notes: Have the class convert both times into requests per second. Each filled dot on the server's card is a waiting request.

  - title: From a key to a chunk
    run: modulo
    from: start
    stop: first-write
    say: >-
      A hash function turns each key into one of {plan.b} chunk numbers, always the same one. Key {first-write.a} is in
      chunk {first-write.b}. Many keys spread evenly over the chunks; the table shows a few.
    notes: The dashed boxes are spare servers without data.

  - title: From a chunk to a shard
    stop: second-write
    highlight: { nodes: "{second-write.node}" }
    say: >-
      The simplest rule is modulo hashing: divide the chunk number by the number of shards, and let the remainder choose.
      Here {second-write.b} mod 2 = {second-write.b mod 2}, which selects {second-write.node}.
    notes: Remainder 0 means the first shard. Let the class work out another row of the table.

  - title: Who knows the way?
    run: routed
    view: stage
    from: start
    stop: end
    highlight: { nodes: [router, directory] }
    say: >-
      The directory keeps the shard map, which lists the owner of each chunk. The router forwards requests by its copy of
      the map, so the client need not know that there are shards.
    notes: >-
      Requests do not pass through the directory, or it would be the new bottleneck.

  - title: A third shard joins
    run: modulo
    stop: before-join
    highlight: { nodes: "{join.node}" }
    say: The data has grown, so {join.node} joins. The rule changes from mod 2 to mod 3.
    ask:
      question: How many of the {plan.b} chunks must move to another shard?
      context: >-
        Chunks 0 to {plan.b - 1} are placed by modulo hashing: the chunk number mod the number of shards selects the
        owner. The number of shards grows from two to three.
      choices:
        - { text: "{plan.b / 3}", feedback: That would be enough to fill the new shard. Check whether chunk 3 stays. }
        - { text: "{plan.b / 2}", feedback: Write down n mod 2 and n mod 3 for the first six chunks. }
        - "{count move}"
        - { text: "{plan.b}", feedback: Chunks 0 and 1 have the same remainder under both rules. }
      answer: "{count move}"
      reveal: done
      explanation: >-
        A chunk stays only if both rules give the same remainder. Chunks {all move.a} move, and some only go from one
        old shard to the other.
    check: "{count move} > {plan.b / 2}"
    notes: It gets worse with size. Going from n to n + 1 shards keeps only about one chunk in n + 1 in place.

  - title: The hash ring
    run: ring
    from: start
    stop: second-write
    say: >-
      Consistent hashing puts the chunks on a ring, and gives each shard a point on it (a diamond). A chunk belongs to
      the next point clockwise from its middle.
    notes: >-
      A shard's point is the hash of its name. Trace the arrow: key {second-write.a} is in chunk {second-write.b}, and
      the next diamond clockwise is that of {second-write.node}. The rule never mentions the number of shards.

  - title: A third shard joins the ring
    stop: before-join
    highlight: { nodes: "{join.node}" }
    say: "{join.node} joins. Its point will lie just after chunk {last-move.a}."
    ask:
      question: Which of these chunks move to {join.node}?
      context: >-
        Chunks 0 to {plan.b - 1} lie clockwise on a ring, and each belongs to the next shard's point clockwise.
        {first-arc.peer} has its point just after chunk {first-arc.b - 1}, and {second-arc.peer} just after chunk
        {second-arc.b - 1}. {join.node} joins with a point just after chunk {last-move.a}.
      multiple: true
      choices:
        - text: Chunk 1
          when: ["{move.a} <= 1", "{last-move.a} >= 1"]
          feedback: Going clockwise from it, you still meet the point of {first-arc.peer} first.
        - { text: Chunk 3, when: ["{move.a} <= 3", "{last-move.a} >= 3"] }
        - text: Chunk 5
          when: ["{move.a} <= 5", "{last-move.a} >= 5"]
          feedback: Going clockwise from it, you still meet the point of {second-arc.peer} first.
        - { text: Chunk 7, when: ["{move.a} <= 7", "{last-move.a} >= 7"] }
        - { text: Chunk 9, when: ["{move.a} <= 9", "{last-move.a} >= 9"] }
        - text: Chunk 11
          when: ["{move.a} <= 11", "{last-move.a} >= 11"]
          feedback: It lies after the new point. Going clockwise from it, you meet its old owner first.
      reveal: done
      explanation: >-
        Only the chunks between the previous point and the new one get a new next point. These are chunks {all move.a}.
    check: "{last-move.a - move.a + 1} == {count move}"
    notes: Walk anticlockwise from the new point until you meet another diamond. Everything that you pass moves.

  - title: Moving data while it is in use
    run: busy
    from: { at: write-in-copy, minus: 100ms }
    stop: { at: write-in-copy, minus: 10ms }
    say: >-
      Chunk {move.a} is being copied from {copying.node} to {copying.peer}. In this design, requests go on during the
      copy, and the owner changes only after it.
    ask:
      question: A write for chunk {move.a} arrives in the middle of the copy. What must happen to it?
      context: >-
        A sharded database stays in service while it copies chunk {move.a} from {copying.node} to {copying.peer}. The
        chunk's owner changes only after the copy.
      choices:
        - { text: "{copying.node} stores it, and that is enough", feedback: The copy may have passed that key already. }
        - { text: "{copying.node} stores it and passes it on", when: "{write-in-copy.node} == {copying.node}" }
        - { text: "{copying.peer} stores it, and that is enough", feedback: Reads still go to the owner and would miss it. }
      reveal: write-in-copy
      figures: { The new write: "key {write-in-copy.a} → chunk {write-in-copy.b} → {write-in-copy.node}" }
      highlight: { nodes: "{write-in-copy.node}" }
      explanation: >-
        {handed-over.node} serves the chunk and passes on new writes, so requests pause only for the brief handover.
        Other designs move key by key, and let that key's requests wait.
    check: "{write-in-copy.time} < {handed-over.time}"
    notes: Ask what would go wrong if both shards accepted writes for a moment.

  - title: Modulo or ring?
    compare: [modulo, ring]
    view: sharding-diagram
    stop: done
    figures: { Chunks moved: "{count move}", Time to rebalance: "{time from plan to done}" }
    say: >-
      Modulo hashing moved {modulo: count move} chunks, and the ring moved {ring: count move}. On a ring, data moves
      only to the new shard.
    check: ["{ring: count move} < {modulo: count move}", "{ring: all move.peer} == {ring: join.node}"]
    notes: Outlined chunks have moved. On the ring, one old shard gave everything and the other nothing. The next step fixes that.

  - title: Virtual nodes
    run: points
    stop: end
    say: >-
      With one point each, a shard's share is a matter of luck. Cassandra gives each shard many points, called virtual
      nodes, so that long and short arcs average out.
    notes: A new shard then takes a little from every other shard, instead of a lot from one neighbour.

  - title: A shard crashes
    run: crash
    from: { at: crash, minus: 1s }
    stop: crash
    say: "{crash.node} has crashed. Next, the client writes key {next-request.key}, which is in chunk {healthy: next-write.b}."
    ask:
      question: What happens to this write?
      context: >-
        Three shards hold the only copies of their chunks. Chunk number mod 3 selects the owner: 0 means shard-1, 1
        shard-2 and 2 shard-3. {crash.node} has crashed. A client writes a key in chunk {healthy: next-write.b}.
      choices:
        - text: It succeeds, because its shard is running
          when: ["{next-response.outcome} == ok", "{healthy: next-write.node} != {crash.node}"]
          feedback: "The chunk is on {healthy: next-write.node}."
        - text: It fails, because its shard is down
          when: "{next-response.outcome} != ok"
          feedback: "The chunk is on {healthy: next-write.node}."
        - text: It succeeds, because another shard takes over the chunk
          when: ["{next-response.outcome} == ok", "{healthy: next-write.node} == {crash.node}"]
          feedback: No other shard has a copy of the crashed shard's data.
      reveal: next-response
      explanation: >-
        Chunk {healthy: next-write.b} is on {healthy: next-write.node}. A crash makes the keys of one shard unavailable
        and leaves all others alone. Sharding divides data, and does not copy it.
    check: "{next-request.key} == {healthy: next-write.a}"
    notes: >-
      More machines mean more crashes, so each shard is usually a replicated
      group. That is the subject of leader election.

  - title: How many shards?
    run: { scenario: systems/shard-load.yaml }
    view: stage
    say: Each shard needs {setting system.shard.service_time} for a request, and one arrives every {time from first-request to second-request}. Let at least 97% of the requests succeed, with at most twice the capacity that the load needs.
    figures: { Succeeded: "{success_rate of client}", Throughput: "{goodput of client}" }
    try:
      goal:
        - "{success_rate of client} >= 97%"
        - "{time from first-request to second-request * setting system.shard.count} <= {setting system.shard.service_time * 2}"
      knobs: [{ path: system.shard.count, label: Shards, values: [1, 2, 4, 6] }]
      hint: Divide the requests that arrive in a second by those that one shard finishes in a second.
      explanation: >-
        Each shard serves only its own keys, so their capacities add up. Leave some spare capacity, because random keys
        never divide quite evenly.
    notes: Ask for a prediction before each change.

  - title: A hot key
    run: hot
    view: stage
    from: start
    stop: second-request
    say: >-
      Now {setting system.shard.count} shards share the same load: a request every
      {time from first-request to second-request}, which takes {setting system.shard.service_time}. But four in five are
      for the key of a product on sale: a hot key.
    ask:
      question: Are {setting system.shard.count} shards enough?
      context: >-
        Each of {setting system.shard.count} shards needs {setting system.shard.service_time} for a request. A request
        arrives every {time from first-request to second-request}, and four in five are for the same key.
      choices:
        - text: Yes, they have capacity to spare
          when: "{success_rate of client} >= 97%"
          feedback: The total is enough. But how many shards can serve that one key?
        - text: No, nor would twice as many be
          when: ["{success_rate of client} < 80%", "{hotter: success_rate of client} < 80%"]
        - text: No, but twice as many would be
          when: ["{success_rate of client} < 97%", "{hotter: success_rate of client} >= 97%"]
          feedback: A key is in one chunk, and a chunk is on one shard, however many there are.
      reveal: end
      figures: { Succeeded in the whole run: "{success_rate of client}", With twice the shards: "{hotter: success_rate of client}" }
      highlight: { nodes: "{queue_full.node}" }
      explanation: >-
        {queue_full.node} owns the hot key and is overloaded while the others idle. {success_rate of client} of the
        requests succeed, and {hotter: success_rate of client} with twice the shards. Cache or split the key instead.
    notes: The remedies lie outside sharding.

  - title: Other ways to place keys
    say: A ring is not the only rule that moves little data. Whichever you use, move each key as in the strangler fig lesson.
    table:
      - [Rule, The owner of a key, When a shard joins]
      - [A shard map alone, Whichever shard the map lists for its chunk, A balancer or an operator moves some chunks]
      - [Rendezvous hashing, The shard with the highest hash of its name and the key, It takes the keys for which it now scores highest]
    notes: Redis Cluster, MongoDB and Vitess use a map. The homework suggests rendezvous hashing.

  - title: The cost, and when not to shard
    say: Shard last. First try a bigger machine, an index, a cache or read replicas.
    points:
      - A query without the key must ask every shard, and waits for the slowest.
      - A transaction or join across shards needs coordination, and is slow or unavailable.
      - The key that you shard by is hard to change later.
      - Rebalancing competes with users for disks and the network.
    notes: Ask how to shard a shop's orders. By customer, "my orders" is one request, but "today's orders" asks all shards.

  - title: Real systems
    table:
      - [System, How it places keys]
      - [Apache Cassandra, A hash ring with virtual nodes]
      - [Redis Cluster, "16,384 hash slots, which are our chunks; each has one master"]
      - [MongoDB, "Ranges of keys or of their hashes; mongos is the router, and config servers are the directory"]
      - [Vitess, "Ranges of hashed keys on MySQL servers, behind the router VTGate"]
    notes: For more, run sharding/redis-cluster, sharding/increasing-keys and sharding/ask-all-shards.

  - title: What to remember
    points:
      - A key hashes to a chunk, and each chunk has one owner.
      - When a shard joins, modulo hashing moves most chunks. A ring moves only those that the new shard takes.
      - Sharding adds capacity. It does not protect against a crash or a hot key.
