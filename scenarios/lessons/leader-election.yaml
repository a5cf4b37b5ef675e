lesson: 2
title: Leader election
pattern: leader-election
order: 9
minutes: 20
summary: Several servers agree on one leader by majority vote, and replace it when it fails.
goals:
  - Predict which server wins a Raft election.
  - Explain why a leader without a majority cannot commit a write.
  - Choose the number of servers for the failures that you must survive.
terms: [leader, follower, candidate, election timeout, term, heartbeat, quorum, split brain, split vote, Raft]
readings:
  - title: The Raft Consensus Algorithm
    url: https://raft.github.io/
    about: An introduction to consensus, and a cluster of five servers that runs in your browser.
  - title: Leases (Kubernetes documentation)
    url: https://kubernetes.io/docs/concepts/architecture/leases/
    about: How the components of Kubernetes use a lease to keep one instance active.

runs:
  alone:
    scenario: systems/replicated-writes.yaml
    title: One server
    set: { system.server.count: 1 }
    faults: [{ id: crash, at: 3s, crash: server }]
  takeover:
    scenario: systems/no-majority.yaml
    title: Taking over without a vote
    faults: [{ id: cut, at: 2500ms, partition: leader of server <-> others of server }]
  three:
    scenario: systems/election.yaml
    title: Random timeouts
    faults: [{ id: crash, at: 2500ms, crash: leader of server, for: 2s }]
  # No message arrives in these two runs, so every timeout expires and can be quoted.
  silent:
    scenario: systems/election.yaml
    set: { run_for: 1s }
    faults: [{ at: 1ms, isolate: server }]
  silent-later:
    scenario: systems/election.yaml
    set: { run_for: 4s }
    faults: [{ id: crash, at: 2500ms, crash: leader of server }, { at: 2501ms, isolate: server }]
  equal:
    scenario: systems/election.yaml
    title: Equal timeouts
    set: { system.server.election_timeout: 500ms..500ms, run_for: 2400ms }
  writes:
    scenario: systems/replicated-writes.yaml
    title: A client writes
    faults: [{ id: cut, at: 3400ms, partition: leader of server <-> others of server, for: 3s }]

moments:
  waiting: { at: start, plus: 250ms }
  timeout-1: { timer: election-timeout, of: server-1 }
  timeout-2: { timer: election-timeout, of: server-2 }
  timeout-3: { timer: election-timeout, of: server-3 }
  campaign: { event: campaign_started }
  vote-request: { message: RequestVote }
  winner: { event: became_leader }
  beat-b: { message: AppendEntries, before: crash, nth: last }
  beat-a: { message: AppendEntries, before: beat-b, nth: last }
  timeout-a: { timer: election-timeout, of: "{beat-a.node}", after: crash }
  timeout-b: { timer: election-timeout, of: "{beat-b.node}", after: crash }
  successor: { event: became_leader, after: crash }
  rejoined: { message: AppendEntries, of: "{crash.node}", after: crash.end }
  late-role: { state: role, of: "{crash.node}", nth: last }
  late-success: { response: any, after: crash, where: { outcome: ok } }
  first-write: { response: put }
  old-leader: { state: role, where: { value: leader }, before: cut, nth: last }
  rival: { event: became_leader, after: cut }
  usurper: { state: role, where: { value: leader }, after: cut }
  resignation: { state: role, of: "{old-leader.node}", after: cut }
  stranded: { event: entry_appended, of: "{old-leader.node}", after: cut }
  stranded-commit: { event: entries_committed, of: "{old-leader.node}", after: cut }
  repaired: { event: log_truncated, of: "{old-leader.node}" }

steps:
  - title: The class representative
    say: A class elects one student to speak for it. If that student leaves, it votes again.
    table:
      - [In class, In a cluster]
      - [The representative, "The leader: the one server that decides the order of all writes"]
      - [The other students, "The followers, which keep copies of the data"]
      - [More than half of all hands, "A majority, also called a quorum"]
      - [The school year, "The term: a number that grows with each election"]
      - [Everyone can see who is absent, "Not so here: a crashed server and a broken cable look the same"]
    notes: The last row is the whole difficulty. Also, servers have no opinions.

  - title: One server is fragile
    run: alone
    view: stage
    from: start
    stop: end
    say: >-
      One server orders all writes with ease, until it crashes at {crash.time}. After that, no write succeeds.
    check: "{count late-success} == 0"
    notes: So we keep copies on several servers. They must apply writes in the same order, and a leader decides that order.

  - title: Why not just take over?
    run: takeover
    view: stage
    from: { at: cut, minus: 500ms }
    stop: { at: usurper, plus: 300ms }
    highlight: { nodes: ["{old-leader.node}", "{usurper.node}"] }
    say: >-
      When the leader falls silent, the server with the next highest number (its id) takes over. But a network partition
      had only cut {old-leader.node} off, so now two leaders can accept different writes: split brain.
    check: ["{count resignation} == 0", "{usurper.node} != {old-leader.node}"]
    notes: Ask how the followers could have told a partition from a crash. They cannot.

  - title: Everyone waits
    run: three
    view: stage
    from: start
    stop: waiting
    say: >-
      In the Raft algorithm, every server starts as a follower and waits for a random time, its election timeout. If it
      hears from no leader by then, it asks the others for their votes.
    notes: The bar on each card counts down that server's timeout.

  - title: The first election
    say: >-
      A server votes for the first candidate that asks, provided that the candidate's log of writes is at least as up to
      date as its own. Here all logs are empty.
    ask:
      question: Which server becomes the leader?
      context: >-
        Three Raft servers have empty logs and no leader. The election timeouts of server-1, server-2 and server-3
        expire in {silent: time from waiting to timeout-1}, {silent: time from waiting to timeout-2} and
        {silent: time from waiting to timeout-3}. Messages take under a millisecond.
      choices:
        - { text: server-1, feedback: "It had {silent: time from waiting to timeout-1} left. A server's number plays no part." }
        - { text: server-2, feedback: "It had {silent: time from waiting to timeout-2} left. A server's number plays no part." }
        - { text: server-3, feedback: "It had {silent: time from waiting to timeout-3} left. A server's number plays no part." }
        - { text: "Nobody: each votes for itself", feedback: A server votes for itself only when its own timeout expires. }
      answer: "{winner.node}"
      reveal: { at: winner, plus: 5ms }
      highlight: { nodes: "{winner.node}" }
      explanation: >-
        {winner.node} had the least time left, {time from waiting to campaign}, so it asked first. The others voted for
        it and restarted their timeouts.
    check: ["{winner.node} == {campaign.node}", "{silent: campaign.time} == {campaign.time}"]
    notes: Another seed draws other timeouts.

  - title: A candidate and a term
    from: { at: campaign, minus: 100ms }
    stop: { at: vote-request, minus: 20us }
    highlight: { nodes: "{campaign.node}" }
    say: >-
      Look again at the timeout. {campaign.node} becomes a candidate: it starts term {campaign.a}, votes
      for itself and asks the others.
    notes: Terms number the elections. Every message carries one, so that news from an old term can be recognised.

  - title: A majority decides
    stop: { at: winner, minus: 20us }
    say: >-
      The votes are on their way back, and {winner.b} of the 3 are a majority. A server votes once in a term and stores
      its vote on disk, so no two candidates can both have a majority.
    notes: Any two majorities share a server. Without the disk, a restart could make it vote twice.

  - title: Heartbeats
    stop: { at: beat-a, minus: 20us }
    say: >-
      The leader sends a short message, a heartbeat, every {setting system.server.heartbeat}. Each one restarts the
      followers' timeouts, so they never expire.
    notes: Watch the countdowns start again. A follower draws a new random timeout each time.

  - title: The leader crashes
    stop: crash
    say: "{crash.node} has crashed. Nobody tells the followers, but the heartbeats stop."
    ask:
      question: Which server leads next?
      context: >-
        {crash.node}, the leader of three Raft servers, crashes. The election timeout of {beat-a.node} expires in
        {silent-later: time from crash to timeout-a}, and that of {beat-b.node} in
        {silent-later: time from crash to timeout-b}. Their logs are equal.
      choices:
        - { text: "{beat-a.node}", feedback: "At the crash, it had {silent-later: time from crash to timeout-a} left." }
        - { text: "{beat-b.node}", feedback: "At the crash, it had {silent-later: time from crash to timeout-b} left." }
        - text: Nobody, until {crash.node} is back
          feedback: A candidate needs a majority, not every vote. Two of three are enough.
      answer: "{successor.node}"
      reveal: { at: successor, plus: 5ms }
      figures: { Without a leader: "{time from crash to successor}" }
      highlight: { nodes: "{successor.node}" }
      explanation: >-
        {successor.node} times out first and wins term {successor.a} with the other survivor's vote. The cluster had no
        leader for {time from crash to successor}.
    check: "{successor.a} == {winner.a + 1}"
    notes: A shorter timeout shortens this gap, but mistakes a slow leader for a dead one more often.

  - title: The old leader returns
    stop: { at: crash.end, minus: 1ms }
    say: "{crash.node} is about to restart. It led term {winner.a}, and {successor.node} leads term {successor.a}."
    ask:
      question: What does {crash.node} become?
      context: >-
        {crash.node} led term {winner.a} of a Raft cluster and crashed. {successor.node} now leads term {successor.a}
        and sends heartbeats. {crash.node} restarts.
      choices:
        - { text: The leader again, when: "{late-role.value} == leader", feedback: Its votes were for a term that is over. }
        - { text: A follower, when: "{late-role.value} == follower" }
        - text: A candidate in a new election
          when: "{late-role.value} == candidate"
          feedback: A heartbeat arrives before its election timeout expires.
      reveal: { at: rejoined, plus: 300ms }
      explanation: >-
        The next heartbeat carries term {rejoined.term}. A server that sees a higher term than its own adopts it and
        follows.
    notes: Raft has no favourite server. Changing the leader without need would only cost time.

  - title: Why the timeouts are random
    compare: [equal, three]
    view: stage
    from: start
    stop: { at: start, plus: 2300ms }
    say: >-
      With equal timeouts, all three become candidates at once and vote for themselves: a split vote, in every term.
      Random timeouts let one server ask first.
    check: ["{equal: count winner} == 0", "{equal: count campaign} > 9"]
    notes: Compare the terms. Real clocks are never exactly equal, but a narrow range still causes many split votes.

  - title: What the leader is for
    run: writes
    view: stage
    from: winner
    stop: { at: cut, minus: 1ms }
    say: >-
      The leader appends each write to its log and copies it to the followers. Each cell shows an entry's term. Once a
      majority has stored an entry of the leader's own term, it is committed and the client gets its response.
    notes: The next lesson, on the Raft log, explains why the term matters.

  - title: The leader is cut off
    stop: { at: stranded, minus: 20us }
    highlight: { nodes: "{old-leader.node}" }
    say: >-
      For {time from cut to cut.end}, a partition separates {old-leader.node} from the other servers, but not from the
      client. It still believes that it leads, and will append the write that is on its way.
    ask:
      question: Does {old-leader.node} commit this write?
      context: >-
        {old-leader.node} leads three Raft servers. A partition separates it from both followers for
        {time from cut to cut.end}. A client can still reach it and sends a write, which it appends to its log.
      choices:
        - text: Yes, at once, because it is the leader
          when: ["{count stranded-commit} > 0", "{stranded-commit.time} < {cut.end.time}"]
          feedback: Being the leader is not enough. How many servers have stored the entry?
        - { text: "No, not even afterwards", when: "{count stranded-commit} == 0" }
        - text: Yes, when the partition ends
          when: ["{count stranded-commit} > 0", "{stranded-commit.time} >= {cut.end.time}"]
          feedback: The other two hear no heartbeats. What will they have done by then?
      reveal: { at: cut.end, minus: 1ms }
      explanation: >-
        One server of three is no majority, so the entry stays uncommitted. The other two elect {rival.node}, which can
        commit.
    notes: >-
      Two servers now call themselves leader, as at the start of the lesson. But only one has a majority. The client
      times out and repeats its write there.

  - title: The partition ends
    stop: { at: repaired, plus: 400ms }
    highlight: { nodes: "{old-leader.node}" }
    say: >-
      {old-leader.node} sees term {rival.a}, steps down and replaces its uncommitted entries. It confirmed no write, but
      it would have returned stale data had it answered reads without asking a majority.
    notes: Raft does not prevent two servers from believing that they lead.

  - title: Survive two crashes
    run:
      scenario: systems/election.yaml
      faults: [{ id: crash, at: 2500ms, crash: leader of server and any follower of server }]
    view: stage
    say: The leader and one follower crash together. Find the smallest cluster that elects a new leader.
    figures: { New leader: "{successor.node}" }
    try:
      goal: ["{count successor} > 0", "{setting system.server.count} < 6"]
      knobs: [{ path: system.server.count, label: Servers, values: [3, 4, 5, 6] }]
      hint: A majority is more than half of all servers, including those that are down. Use no more than you need.
      explanation: >-
        Three survivors of five are a majority, and two of four are not. To survive f crashes you need 2f + 1 servers.
    notes: Ask for a vote on four before you try it. Four servers survive no more crashes than three.

  - title: The cost, and when not to use it
    say: Elect a leader when there must be one order of writes.
    points:
      - No write commits unless a leader can reach a majority.
      - An old leader may still act. Other systems must reject it by its term, which is called fencing.
      - Every write waits for a majority, which is slow across continents.
      - All writes pass through one server. More followers add fault tolerance, but no write capacity.
      - If the work is safe to do twice, any server can do it, and you need no leader.
    notes: Applications rarely implement Raft. They hold a lease in a system that does, such as etcd.

  - title: Real systems
    table:
      - [System, How it elects]
      - [etcd, "Raft; by default a heartbeat every 100 ms and an election timeout from 1 s"]
      - [Kubernetes, "Stores its state in etcd; its controllers compete for a lease, which does not fence"]
      - [Apache Kafka, Its controllers elect a leader with a variant of Raft]
      - [Apache ZooKeeper, "Zab, another protocol with a leader and majorities"]
    notes: For more, run leader-election/split-votes, leader-election/lease-failover and leader-election/fencing-token.

  - title: What to remember
    points:
      - The first server to time out asks for votes, and a majority makes it the leader of one term.
      - A leader that sees a higher term steps down.
      - A leader without a majority commits nothing, and its data may be stale.
