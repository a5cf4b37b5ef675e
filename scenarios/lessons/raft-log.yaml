lesson: 2
title: The Raft log
pattern: leader-election
order: 10
minutes: 20
exercise: leader-election
summary: A leader replicates a log, so that a committed write survives every later election.
goals:
  - Say when a log entry is committed.
  - Predict which server can win an election, from the logs.
  - Keep retries and reads linearizable.
terms: [log replication, state machine replication, commit index, election restriction, log truncation, no-op entry,
  read index, fsync]
readings:
  - title: The Raft Consensus Algorithm
    url: https://raft.github.io/
    about: Replicated state machines in brief, with links to the Raft paper, the dissertation and talks.
  - title: Raft library (etcd)
    url: https://github.com/etcd-io/raft
    about: A production implementation. Its README says what must be on disk before a message is sent.

runs:
  far:
    scenario: systems/raft-log.yaml
    title: Two distant followers
    set: { run_for: 3500ms }
    faults:
      - { at: 2s, delay: server-1 <-> server-2, by: 30ms }
      - { at: 2s, delay: server-1 <-> server-3, by: 80ms }
  # server-3 restarts so much earlier than server-2 that it times out first.
  behind:
    scenario: systems/raft-log.yaml
    title: A follower misses writes
    faults:
      - { id: down, during: 1900ms..4010ms, crash: server-3 }
      - { id: crash, at: 4s, crash: server-1 }
      - { id: blip, during: 4s..4505ms, crash: server-2 }
  # Several users write at once, so the isolated leader collects a long log.
  diverged:
    scenario: systems/raft-log.yaml
    title: A leader is cut off
    set: { system.client.arrivals: closed think=2s outstanding=2, run_for: 10s }
    faults:
      - { id: cut, during: 3900ms..6s, partition: server-1 <-> others of server }
      - { id: stop-client, at: 4200ms, crash: client }
      - { id: crash, at: 5999ms, crash: most term of leader of server }
  once:
    scenario: systems/raft-log.yaml
    title: With request ids
    set: { run_for: 5500ms }
    faults: [{ id: cut, during: 2300ms..3100ms, partition: server-1 -> client }]
  twice:
    scenario: systems/raft-log.yaml
    title: Without request ids
    set: { run_for: 5500ms, system.server.deduplicate: false }
    faults: [{ id: cut, during: 2300ms..3100ms, partition: server-1 -> client }]

moments:
  request: { request: add, nth: 2 }
  response: { response: add, nth: 2 }
  third: { response: add, nth: 3 }
  appended: { event: entry_appended, of: server-1, after: request }
  near-copy: { event: entry_appended, of: server-2, after: request }
  near-ack: { message: AppendEntriesReply, where: { peer: server-2, index: "{appended.a}" }, after: near-copy }
  far-ack: { message: AppendEntriesReply, where: { peer: server-3, index: "{appended.a}" }, after: near-copy }
  all-applied: { event: entry_applied, where: { a: "{appended.a}" }, nth: last }
  end-2: { event: entry_appended, of: server-2, before: crash, nth: last }
  end-3: { event: entry_appended, of: server-3, before: crash, nth: last }
  campaign: { event: campaign_started, after: crash }
  successor: { event: became_leader, after: crash }
  refusal: { message: AppendEntriesReply, where: { success: "no" }, after: successor }
  caught-up: { event: entry_applied, of: server-3, where: { a: "{end-2.a + 1}" } }
  old-end: { event: entry_appended, of: server-1, before: crash, nth: last }
  new-end: { event: entry_appended, of: "{crash.node}", before: crash, nth: last }
  repaired: { event: log_truncated, of: server-1 }
  logged: { event: entry_appended, of: server-1, after: { at: start, plus: 1100ms } }
  served: { response: get, after: { at: cut, plus: 100ms }, where: { outcome: ok, latency: "< 100ms" }, before: { at: cut, plus: 450ms } }

steps:
  - title: The minutes of a meeting
    say: >-
      Servers that apply the same commands in the same order reach the same state. This is state machine replication,
      and the log fixes the order.
    table:
      - [In a meeting, In Raft]
      - [The minutes, "The log, of which each server has a copy"]
      - [A numbered motion, "An entry: a command, its index and the term of the leader that appended it"]
      - [The motion is carried, "The entry is committed: no later leader can remove it"]
      - [Everyone hears the result, "Not so here: the leader may crash before it tells anyone"]
    notes: Recall terms, votes and majorities from the lesson on leader election.

  - title: The leader appends
    run: far
    view: stage
    from: { at: request, minus: 300ms }
    stop: { at: appended, plus: 15ms }
    highlight: { nodes: server-1 }
    say: >-
      The leader appends the client's write as entry {appended.a} and sends it to the followers. Each cell shows an
      entry's term, and is dashed until the server knows that it is committed.
    notes: Entry 1 holds no write. We come back to it.

  - title: Waiting for the followers
    say: >-
      A follower flushes the entry to disk (fsync) and then acknowledges it. With the round trip, that takes
      {time from appended to near-ack} for server-2, and {time from appended to far-ack} for server-3.
    ask:
      question: How early may the leader respond to the client?
      context: >-
        The leader of three Raft servers appends a write. The acknowledgement of server-2 will arrive after
        {time from appended to near-ack}, and that of server-3 after {time from appended to far-ack}.
      choices:
        - { text: As soon as its own disk has it, when: "{response.time} < {near-ack.time}", feedback: Its crash would then lose the write. }
        - { text: After server-2 acknowledges, when: ["{response.time} > {near-ack.time}", "{response.time} < {far-ack.time}"] }
        - { text: After server-3 acknowledges, when: "{response.time} > {far-ack.time}", feedback: The leader's own copy counts too. }
      reveal: response
      explanation: >-
        The leader and server-2 are a majority, so this entry of the leader's term is committed. The leader applies it
        and responds, without waiting for the slowest server.
    notes: Ask for the answer with five servers. It is the second fastest follower.

  - title: The commit index
    stop: all-applied
    say: >-
      The leader's messages carry its commit index, the last entry known to be committed. Each follower applies the
      entries up to it, in order.
    notes: A follower stores an entry before it knows the entry's fate.

  - title: Who may lead?
    run: behind
    view: stage
    from: { at: down, minus: 200ms }
    stop: { at: campaign, minus: 1ms }
    say: >-
      While server-3 was down, the others committed up to entry {end-2.a}. Then both crashed, and only server-2 is back.
      Now server-3, whose log ends at entry {end-3.a}, times out first and asks for votes.
    ask:
      question: Which server becomes the leader?
      context: >-
        Of three Raft servers, server-1 is down. The log of server-2 ends at entry {end-2.a}, and that of server-3 at
        entry {end-3.a}, both of term {end-2.b}. The election timeout of server-3 expires first.
      choices:
        - server-2
        - { text: server-3, feedback: "What would become of the committed entries that it lacks?" }
        - { text: Neither of them, feedback: "Two of three are a majority, and server-3 can vote for server-2." }
      answer: "{successor.node}"
      reveal: successor
      highlight: { nodes: "{successor.node}" }
      explanation: >-
        A server refuses its vote to a candidate whose log is less up to date than its own: the election restriction.
        Every majority includes a server with each committed entry, so every leader has them all.
    check: ["{campaign.node} == server-3", "{end-3.a} < {end-2.a}"]
    notes: The logs survived on disk. The cells are dashed because a restarted server has lost its commit index.

  - title: The consistency check
    stop: { at: refusal, minus: 20us }
    highlight: { nodes: server-3 }
    say: >-
      With new entries, a leader sends the index and term of the entry just before them. A follower refuses unless it
      has that entry, as server-3 does here for entry {refusal.index}. The red dot is its refusal.
    notes: By induction, two logs that share an index and term are equal up to there.

  - title: Catching up
    stop: caught-up
    say: >-
      After a refusal, the leader starts further back until the logs match, and sends everything from there. Now
      server-3 has all {caught-up.a} entries.
    notes: The leader keeps the next index to send for each follower.

  - title: Longer, or newer?
    run: diverged
    view: stage
    from: cut
    stop: { at: cut.end, plus: 1ms }
    say: >-
      Cut off, server-1 appended up to entry {old-end.a}, in term {old-end.b}. The other two logs end at entry
      {new-end.a}, of term {new-end.b}. Their leader has crashed, and the partition is over.
    ask:
      question: Which of the two running servers can win the election?
      context: >-
        One of three Raft servers is down. The log of server-1 ends at entry {old-end.a}, of term {old-end.b}. That of
        the other running server ends at entry {new-end.a}, of term {new-end.b}.
      choices:
        - { text: Only the one with the longer log, when: "{successor.node} == server-1", feedback: No majority ever stored its last entries. }
        - { text: Only the one with the shorter log, when: "{successor.node} != server-1" }
        - { text: "Either, whichever of them asks first", feedback: One of them refuses its vote to the other. }
      reveal: successor
      highlight: { nodes: "{successor.node}" }
      explanation: >-
        The log whose last entry has the higher term is more up to date. The length decides only between equal terms.
        The winner has just appended an entry of its own.
    check: ["{old-end.a} > {new-end.a}", "{old-end.b} < {new-end.b}"]
    notes: Comparing lengths alone is a common mistake in the homework.

  - title: Conflicting entries
    say: >-
      {successor.node} leads term {successor.a}, and the consistency check will find where the log of server-1 agrees
      with its own.
    ask:
      question: How many entries does server-1 remove?
      context: >-
        The log of server-1 has {old-end.a} entries, all of term {old-end.b}. A new leader's log has {repaired.a} entries
        of that term, followed by entries of later terms.
      choices:
        - { text: 0, feedback: Two entries with the same index and different terms conflict. }
        - { text: "{old-end.a - new-end.a}", feedback: "Compare the terms at each index, not the lengths." }
        - "{old-end.a - repaired.a}"
        - { text: "{old-end.a}", feedback: The entries on which the logs agree stay. }
      answer: "{old-end.a - repaired.a}"
      reveal: { at: repaired, plus: 400ms }
      highlight: { nodes: server-1 }
      explanation: >-
        The logs agree up to entry {repaired.a}, and the leader's entries replace the rest. This log truncation happens
        only at a conflict, never because a delayed message has fewer entries.
    notes: None of the removed entries was committed, and no client was told that they were.

  - title: A majority is not always enough
    say: >-
      An entry of an earlier term can be on a majority and still be lost. In this example, the logs list the terms of
      their entries.
    table:
      - [What happens, Server A, Server B, Server C]
      - ["A leads term 2, appends an entry and crashes", "1, 2", "1", "1"]
      - ["C wins term 3 with B's vote, appends an entry and crashes", "1, 2", "1", "1, 3"]
      - ["A wins term 4, copies its old entry to B and crashes", "1, 2", "1, 2", "1, 3"]
      - ["C wins term 5, since 3 is higher than 2, and overwrites it", "1, 3", "1, 3", "1, 3"]
    notes: This is figure 8 of the Raft paper, reduced to three servers. Ask whether A could have responded in the third row.

  - title: The commit rule
    run: behind
    from: successor
    stop: caught-up
    highlight: { nodes: "{successor.node}" }
    say: >-
      So a leader counts copies only for an entry of its own term, which then commits all entries before it. To have one
      at once, it appends a no-op entry: here entry {caught-up.a}, of term {successor.a}.
    notes: Had B stored an entry of term 4, it would have refused its vote to C.

  - title: A retry in the log
    compare: [twice, once]
    view: stage
    from: { at: request, minus: 200ms }
    stop: { at: third, plus: 300ms }
    figures: { Counter after three increments: "{third.value}" }
    say: >-
      A response is delayed, so the client retries. Without request ids, its increment is logged and applied twice. With
      them, the leader recognises the retry and returns the stored result.
    check: "{twice: third.value} > {once: third.value}"
    notes: >-
      The table of ids is part of the replicated state, so a new leader has it too. A retry that arrives before the first
      attempt is applied can still enter the log again; the servers then skip it when they apply it.

  - title: Reads need a majority too
    run:
      scenario: systems/raft-log.yaml
      set:
        system.client.mix: { get: 100% }
        system.client.arrivals: closed think=100ms
        system.server.check_quorum: true
        run_for: 2500ms
      faults: [{ id: cut, at: 2s, partition: server-1 <-> others of server }]
    view: stage
    say: >-
      A cut-off leader cannot tell whether it has been replaced, so its data may be stale. Choose how it serves reads:
      none without a majority, and none through the log.
    figures: { Reads served while cut off: "{count served}", Entries for reads: "{count logged}" }
    try:
      goal: ["{count served} == 0", "{count logged} == 0"]
      knobs: [{ path: system.server.reads, label: Reads, values: [lease, read-index, log] }]
      hint: A lease trusts the clocks for a while. Read index first asks a majority whether the leader still leads.
      explanation: >-
        Read index confirms the leadership with a round of heartbeats. A lease is safe only if clock drift is bounded.
        Reads through the log are slower, but the simplest choice for the homework.
    notes: leader-election/clock-drift shows a lease that returns stale data.

  - title: What must be on disk
    say: A server flushes each of these before it sends a message that depends on it.
    table:
      - [State, If a crash erased it]
      - [The current term, The server could follow a leader that has been replaced]
      - [Its vote in that term, "It could vote twice, and elect two leaders"]
      - [The log, A committed entry could be left without a majority]
    notes: >-
      The commit index need not be stored, but the log does not give it, because the last entries may be uncommitted. It
      restarts at 0 and comes from a leader. The server then rebuilds its state machine by applying the log up to there.

  - title: Real systems
    table:
      - [System, Its log]
      - [etcd, "One Raft log; reads are linearizable by default, and snapshots let it discard old entries"]
      - [Apache Kafka, "Its controllers elect as in Raft, but followers fetch the log from the leader"]
      - [CockroachDB, One Raft log for each range of keys]
    notes: For more, run leader-election/slow-disk, leader-election/snapshot-catch-up and leader-election/leader-pause.

  - title: What to remember
    points:
      - An entry of the leader's own term is committed once a majority has stored it, and so are all before it.
      - A vote needs a log that is at least as up to date. Compare the last term, and then the length.
      - The consistency check finds where two logs agree, and the leader's entries replace the rest.
