lesson: 2
title: Consistency
order: 3
minutes: 19
summary: When data has several copies or several clients, a consistency model says which values a read may return.
goals:
  - Predict when a read from a replica is stale.
  - Give a client read-your-writes and monotonic reads.
  - Decide whether a history of reads and writes is linearizable.
terms: [consistency model, asynchronous replication, stale read, eventual consistency, monotonic reads, read-your-writes,
  session token, linearizability, network partition, CAP theorem, fsync]
readings:
  - title: The CAP FAQ (Henry Robinson)
    url: https://www.the-paper-trail.org/page/cap-faq/
    about: What the theorem says, why it holds, and why "choose two of three" misleads.
  - title: etcd API guarantees (etcd documentation)
    url: https://etcd.io/docs/v3.5/learning/api_guarantees/
    about: What a real store promises about its reads, and which cheaper reads may be stale.

runs:
  lag:
    scenario: systems/replicas.yaml
    title: One replica is slow
    faults: [{ id: slow, at: 5s, slow: any replica, factor: 15 }]
  own:
    scenario: systems/replicas.yaml
    title: Alice reads too
    set:
      system.alice.mix: { put: 30%, get: 70% }
      system.alice.arrivals: closed think=600ms
      system.replica.projection.service_time: 1s
      run_for: 20s
  overlap:
    scenario: systems/register.yaml
    title: Alice is far away
    faults: [{ at: 5s, delay: alice <-> database, by: 700ms }]
  late:
    scenario: systems/register.yaml
    title: A request is delayed
    set: { system.alice.calls.database.timeout: 300ms, system.carol.arrivals: closed think=7500ms }
    faults: [{ at: 5s, delay: alice -> database, by: 1200ms }]
  cut-copies:
    scenario: systems/split.yaml
    title: "Available: reads from the replicas"
  cut-primary:
    scenario: systems/split.yaml
    title: "Consistent: reads from the primary"
    set: { system.router.reads: primary }

moments:
  write-1: { response: put }
  write-2: { response: put, nth: 2 }
  applied: { event: projected, nth: 2 }
  fast-applied: { event: projected, after: write-2 }
  slow-applied: { event: projected, of: "{slow.node}", after: write-2 }
  fresh-call: { message: Call, of: "{fast-applied.node}", after: fast-applied }
  fresh: { response: get, after: fresh-call }
  stale-call: { message: Call, of: "{slow.node}", after: fresh }
  stale: { response: get, after: stale-call }
  own-read: { response: get, of: alice, after: write-1 }
  own-write: { response: put, before: own-read, nth: last }
  put: { request: put, nth: 2 }
  bob-asks: { request: get, of: bob, after: put }
  bob-reads: { response: get, of: bob, after: bob-asks }
  carol-asks: { request: get, of: carol }
  carol-reads: { response: get, of: carol }
  cut-read: { response: get, after: cut, where: { outcome: ok } }
  cut-failure: { response: get, after: cut, where: { outcome: "!= ok" } }
  cut-stale: { response: get, after: write-2, where: { outcome: ok, version: "< {write-2.version}" } }
  read: { request: get }
  primary-read: { message: Call, of: primary }
  any-write: { request: put }

steps:
  - title: The score of a match
    say: A friend cheers for a goal, but your phone still shows the old score. Both phones show a score that was once true.
    table:
      - [At the match, In a database]
      - [The stadium's scoreboard, "The primary: the server that accepts all writes"]
      - [Each phone, "A replica: a copy that serves reads"]
      - [Which scores a phone may show, The consistency model]
      - [A score only goes up, "Not so here: a value alone does not show how old it is"]
    notes: Ask when an old value matters. Compare a count of likes with the last seat on a flight.

  - title: Copies follow later
    run: lag
    view: stage
    from: { at: write-1, minus: 500ms }
    stop: applied
    say: >-
      The primary confirms Alice's write as version {write-1.version}, or v{write-1.version}, and the replicas apply it
      {time from write-1 to applied} later. This is asynchronous replication, and the delay is the lag.
    notes: Replicas add read capacity, and the writer does not wait for them.

  - title: One replica falls behind
    stop: fresh
    say: >-
      Alice wrote v{write-2.version} at {write-2.time}, and Bob has just read it from {fresh-call.node}. But
      {slow.node} has become slow, and will apply it only at {slow-applied.time}.
    ask:
      question: At {stale-call.time}, Bob's next read reaches {slow.node}. What does it return?
      context: >-
        Two replicas hold v{write-1.version} of a value. The primary confirms v{write-2.version} at {write-2.time}, and
        Bob reads it from {fresh-call.node}. The lag of {slow.node} is {time from write-2 to slow-applied}.
      choices:
        - "v{write-1.version}"
        - { text: "v{write-2.version}", feedback: "Bob has seen it, but this replica has not applied it yet." }
        - { text: An error, feedback: A replica answers with what it has. }
      answer: "v{stale.version}"
      reveal: stale
      figures: { Bob read: "v{fresh.version}, then v{stale.version}" }
      explanation: >-
        A read that misses a confirmed write is a stale read. Bob even went back in time, which the guarantee of
        monotonic reads would forbid.
    check: "{fresh.version} == {write-2.version}"
    notes: Nothing has failed. Each replica is correct about an earlier time.

  - title: Eventual consistency
    stop: slow-applied
    highlight: { nodes: "{slow.node}" }
    say: >-
      At {slow-applied.time}, {slow.node} has v{write-2.version} too. Eventual consistency promises only that the copies
      agree once the writes stop, and names no deadline.
    notes: It says nothing about what a read returns in the meantime.

  - title: Where is my change?
    run: own
    view: stage
    from: { at: own-write, minus: 500ms }
    stop: own-read
    highlight: { nodes: alice }
    say: >-
      Alice saves v{own-write.version}, reloads the page and does not see it. The missing guarantee is read-your-writes:
      a client's reads reflect its own earlier writes.
    check: "{own-read.version} < {own-write.version}"
    notes: What does Alice do next? Save again, probably.

  - title: Sessions
    view: stage
    say: >-
      With a session token, a client sends the newest version that it has seen with each read. If the replica is older,
      the router asks the primary. Let Alice always see her writes, but send fewer than half of all reads to the primary.
    figures:
      Own writes missed: "{own_writes_missed of alice}"
      Reads at the primary: "{count primary-read - count any-write} of {count read}"
      Bob's stale reads: "{stale_reads of bob}"
    try:
      goal: ["{own_writes_missed of alice} == 0", "{count primary-read - count any-write * 2} < {count read}"]
      knobs:
        - { path: system.alice.session, label: Alice sends a token, values: [false, true] }
        - { path: system.router.reads, label: Reads go to, values: [copies, primary] }
      hint: Only some of Alice's reads need the primary.
      explanation: >-
        The token gives Alice read-your-writes and monotonic reads. It does nothing for Bob, who can still miss a write
        that Alice has told him about.
    notes: A session guarantee is about one client. The next model is about all of them.

  - title: Linearizability
    run: overlap
    view: history
    from: { at: write-1, minus: 500ms }
    stop: { response: get }
    say: >-
      A store is linearizable if each operation appears to take effect at one instant between its request and its
      response. It behaves like a single copy, so a read sees every write that ended before the read began.
    notes: The definition uses only what the clients see. The list of their requests and responses is called a history.

  - title: A read during a write
    stop: bob-asks
    say: >-
      The value is at v{write-1.version}. Alice's write of v{write-2.version} lasts from {put.time} to {write-2.time},
      and Bob reads at {bob-asks.time}.
    ask:
      question: Which results would be linearizable for Bob?
      choices:
        - text: Only v{write-1.version}, since Alice still waits
          when: "{bob-reads.time} < {put.time}"
          feedback: The write can take effect before its response arrives.
        - text: Either of the two versions
          when: ["{bob-reads.time} > {put.time}", "{bob-asks.time} < {write-2.time}"]
        - text: Only v{write-2.version}, since Alice began first
          when: "{bob-asks.time} > {write-2.time}"
          feedback: Her request may still be on its way.
      context: >-
        A value is at v{write-1.version}. Alice's write of v{write-2.version} lasts from {put.time} to {write-2.time},
        and Bob reads at {bob-asks.time}.
      reveal: bob-reads
      figures: { Bob read: "v{bob-reads.version}" }
      explanation: >-
        The operations overlap, so the write's instant may lie before or after the read's. In this run Bob gets
        v{bob-reads.version}.
    notes: Ask where in Alice's bar her dot can lie, before and after Bob's result is known.

  - title: A second reader
    stop: carol-asks
    say: >-
      Bob got v{bob-reads.version} at {bob-reads.time}. Carol reads at {carol-asks.time}, while
      Alice waits until {write-2.time}.
    ask:
      question: Which results would be linearizable for Carol?
      context: >-
        Alice overwrites v{write-1.version} with v{write-2.version} from {put.time} to {write-2.time}. Bob's read returns
        v{bob-reads.version} at {bob-reads.time}. Carol's read begins at {carol-asks.time}.
      choices:
        - { text: "Only v{write-1.version}", feedback: The write has begun and can have taken effect. }
        - { text: "Only v{write-2.version}", when: ["{bob-reads.version} == {write-2.version}", "{bob-reads.time} < {carol-asks.time}"] }
        - { text: Either of the two versions, when: otherwise, feedback: "What does Bob's result say about the write's instant?" }
      reveal: write-2
      figures: { Carol read: "v{carol-reads.version}" }
      explanation: >-
        Bob's result shows that the write took effect before {bob-reads.time}. Once any client has seen a value, no later
        read may return an older one.
    check: ["{carol-reads.time} < {write-2.time}", "{carol-reads.version} == {write-2.version}"]
    notes: The two replicas broke exactly this rule when Bob went back in time.

  - title: A write that times out
    run: late
    view: history
    from: { at: put, minus: 300ms }
    stop: carol-asks
    say: >-
      Alice's write of the next version timed out at {write-2.time}, and she does not retry. At {bob-reads.time}, Bob
      still read v{bob-reads.version}.
    ask:
      question: Which results would be linearizable for Carol at {carol-asks.time}?
      context: >-
        Alice's write timed out at {write-2.time}, and she does not retry. At {bob-reads.time}, Bob still read the old
        version. Nobody else writes.
      choices:
        - { text: The old or the new version, when: ["{bob-reads.version} == {write-1.version}", "{carol-reads.version} > {write-1.version}"] }
        - { text: "Only the old one, as Bob saw", feedback: Alice's request may still be in the network. }
        - { text: Only the new version, feedback: The request may also have been lost. }
      reveal: carol-reads
      figures: { Carol read: "v{carol-reads.version}" }
      explanation: >-
        A write without a response may take effect at any later time, or never. Here it arrives late, and Carol gets
        v{carol-reads.version}. So report a timeout as "unknown", not as "failed".
    check: "{write-2.outcome} == unknown"
    notes: This is the double charge of the ambassador lesson, seen from the data's side.

  - title: The price of fresh reads
    compare: [cut-copies, cut-primary]
    view: stage
    from: cut
    stop: end
    figures:
      Reads answered: "{count cut-read}"
      Stale reads: "{count cut-stale}"
      Reads failed: "{count cut-failure}"
    say: >-
      A network partition cuts off Alice and the primary, and she writes again. Bob's reads must now be stale or fail. This
      is the CAP theorem: during a partition, a store cannot be both linearizable and available.
    check:
      - "{cut-copies: count cut-failure} == 0"
      - "{cut-copies: count cut-stale} > 0"
      - "{cut-primary: count cut-read} == 0"
    notes: CAP stands for consistency, availability and partition tolerance. Without a partition, a store can have both of the first two.

  - title: Building a linearizable store
    say: Several exercises record what the clients see, and fail if no choice of instants explains that history.
    points:
      - Let one place order the operations on each key, and never read from a copy that may lag.
      - Reply only after the operation has taken effect.
      - A crash erases memory and unsynced writes. Flush a write to disk (fsync) before any reply reveals it.
      - A retry is the same operation. Remember its id and result, so that it takes effect once.
    notes: Linearizability concerns one key at a time. It does not make two writes a transaction.

  - title: Real systems
    table:
      - [System, What a read returns]
      - [etcd, "Linearizable by default; a cheaper mode may be stale"]
      - [Apache ZooKeeper, "Possibly stale data, because each server answers reads by itself"]
      - [PostgreSQL standby, Eventually consistent data]
      - [MongoDB, "Your own writes, in a causally consistent session with majority reads and writes"]
    notes: For more, run cqrs/my-own-order and leader-election/leader-pause.

  - title: What to remember
    points:
      - Eventual consistency allows stale reads, and even reads that go back in time.
      - A session gives one client read-your-writes and monotonic reads.
      - With linearizability, each operation takes effect at one instant between its request and its response.
      - During a partition, a store must give up either linearizability or availability (CAP).

  - title: "Before the exercises: a history that is not linearizable"
    run: lag
    view: history
    from: write-2
    stop: stale
    say: >-
      Back to the slow replica. Alice's write of v{write-2.version} ended before Bob's read began, so it took effect
      first. Bob still got v{stale.version}: these three operations prove that the store is not linearizable.
    check: "{stale.version} < {write-2.version}"
    notes: When an exercise fails on linearizability, Watch shows such a history.
