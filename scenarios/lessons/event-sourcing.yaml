lesson: 2
title: Event sourcing
pattern: event-sourcing
order: 7
minutes: 19
exercise: event-sourcing
summary: Store every change as an event, and compute the current state from the events.
goals:
  - Tell a command from an event, and compute a state by replay.
  - Explain how an expected version stops two writers from breaking a rule.
  - Keep replays short with snapshots.
terms: [event sourcing, event store, event stream, command handler, event replay, optimistic concurrency, snapshot]
readings:
  - title: Event Sourcing pattern (Azure Architecture Center)
    url: https://learn.microsoft.com/en-us/azure/architecture/patterns/event-sourcing
    about: The benefits and the costs, including snapshots and events whose format must change.
  - title: CQRS Command Handler Workflow (Marten documentation)
    url: https://martendb.io/scenarios/command_handler_workflow.html
    about: Code that loads a stream, decides, and appends only if its version is unchanged.

runs:
  overwritten: { scenario: systems/overwritten.yaml, title: Update in place }
  account: { scenario: systems/account.yaml, title: One account }
  crash:
    scenario: systems/account.yaml
    title: The bank crashes
    faults: [{ id: crash, at: 7400ms, crash: bank, for: 400ms }]
  blind: { scenario: systems/two-withdrawals.yaml, title: No version check, set: { system.bank.expects: nothing } }
  checked: { scenario: systems/two-withdrawals.yaml, title: With an expected version }
  long: { scenario: systems/long-stream.yaml, title: Full replay }
  snapshots: { scenario: systems/long-stream.yaml, title: Snapshots, set: { system.bank.snapshot_every: 20 } }

moments:
  put-1: { request: put }
  put-2: { request: put, nth: 2 }
  read: { response: get }
  deposit: { event: deposited }
  withdrawal: { event: withdrawn }
  balance-1: { response: deposit }
  balance-2: { response: any, where: { outcome: ok }, nth: 2 }
  asked: { request: withdraw, after: { response: deposit, nth: 2 }, nth: 2 }
  before-asked: { response: any, where: { outcome: ok }, before: asked, nth: last }
  answered: { response: withdraw, where: { number: "{asked.number}" } }
  late-deposit: { request: deposit, after: crash.end }
  late-balance: { response: deposit, where: { number: "{late-deposit.number}" } }
  old-deposit: { event: deposited, before: late-deposit }
  old-withdrawal: { event: withdrawn, before: late-deposit }
  loaded: { event: aggregate_loaded, nth: 3 }
  append-1: { message: AppendEvents, after: loaded, where: { peer: bank-1 } }
  append-2: { message: AppendEvents, after: loaded, where: { peer: bank-2 } }
  conflict: { event: append_conflicted }
  refused: { response: withdraw, where: { outcome: failed } }
  last-balance: { response: deposit, nth: last }
  busy: { request: deposit, after: { at: start, plus: 4800ms } }
  busy-deposit: { event: deposited, before: busy }
  busy-load: { event: aggregate_loaded, after: busy }

steps:
  - title: A journal
    say: In a journal you add entries and never erase one. Read it from the start, and you know how things stood on any day.
    table:
      - [In the journal, In a system]
      - [An entry, "An event: a fact in the past tense, such as \"deposited 50\""]
      - [The journal, "A stream: the events of one account, in order"]
      - [The shelf of journals, "The event store, a database that only appends"]
      - [Rereading it, "Replay: computing the state from the events"]
      - [A journal has one author, "Not so here: several servers may write at the same moment"]
    notes: Accountants have worked like this for centuries. They correct a mistake with a new entry.

  - title: A database forgets
    run: overwritten
    view: stage
    from: start
    stop: read
    figures: { The teller writes: "{put-1.value}", The job writes: "{put-2.value}", The customer reads: "{read.value}" }
    say: >-
      The teller sets a balance to {put-1.value}, and a nightly job overwrites it with {put-2.value}. The customer asks
      where the money went, and the database knows only "{read.value}".
    check: "{read.value} == {put-2.value}"
    notes: Was it a fee, a withdrawal or a bug? An update destroys the old value, and never records the reason.

  - title: Store what happened
    run: account
    from: { at: deposit, minus: 500ms }
    stop: balance-1
    highlight: { labels: "deposited {deposit.c}" }
    say: >-
      This bank stores no balance. It appends the event "deposited {deposit.c}" to the account's stream, and never
      changes it again.
    notes: Only the event is on disk. The column "state after it" and the account's box are computed.

  - title: Replay
    stop: { response: deposit, nth: 2 }
    say: >-
      To get the balance, start at zero and apply the events in order. The server that does this for each request is the
      command handler.
    notes: Add up the rows aloud. In functional programming this is a fold.

  - title: A command is only a request
    stop: { at: asked, minus: 1ms }
    say: >-
      A command asks for a change, and the handler refuses one that would overdraw the account. The next command is
      "withdraw {asked.value}".
    ask:
      question: What is appended to the stream?
      context: >-
        The events of an account add up to a balance of {before-asked.value}. Its command handler allows no overdraft.
        It receives the command "withdraw {asked.value}".
      choices:
        - text: The event "withdrawn {asked.value}"
          when: "{answered.outcome} == ok"
          feedback: The replay gives a balance of {before-asked.value}.
        - text: Nothing
          when: "{answered.outcome} == failed"
          feedback: The replay gives a balance of {before-asked.value}.
        - { text: The account's new balance, feedback: The stream holds changes. The balance is always computed. }
      reveal: answered
      explanation: >-
        The handler replays the stream, gets {before-asked.value} and compares it with {asked.value}. An accepted
        command becomes an event, and a refused one leaves no trace.
    notes: Commands are in the imperative and can fail. Events are in the past tense and are final.

  - title: Time travel
    stop: { response: deposit, nth: 3 }
    highlight: { labels: "→ balance {balance-2.value}" }
    say: >-
      Stop the replay early, and you get the past: after the second event, the balance was {balance-2.value}. The
      events also show why, so the stream is an audit log.
    notes: You can answer questions that nobody had thought of when the events were stored.

  - title: The handler crashes
    run: crash
    from: { at: crash, minus: 500ms }
    stop: { at: late-deposit, minus: 1ms }
    say: >-
      The handler lost its memory in a crash, and is running again. The store holds {count old-deposit} × "deposited
      {deposit.c}" and {count old-withdrawal} × "withdrawn {withdrawal.c}".
    ask:
      question: The next command deposits {late-deposit.value}. What balance does the handler report?
      context: >-
        A command handler has crashed, lost its memory and restarted. The account's stream holds {count old-deposit} ×
        "deposited {deposit.c}" and {count old-withdrawal} × "withdrawn {withdrawal.c}".
      choices:
        - { text: "{late-deposit.value}", feedback: "The handler's memory is gone, but the balance was never kept there." }
        - { text: "{late-balance.value - late-deposit.value}", feedback: That is the balance before the new deposit. }
        - "{late-balance.value}"
        - { text: "{count old-deposit + 1 * deposit.c}", feedback: The replay applies the withdrawals too. }
      answer: "{late-balance.value}"
      reveal: late-balance
      figures: { Balance: "{late-balance.value}" }
      explanation: >-
        The replay gives {late-balance.value - late-deposit.value}, and the deposit makes it {late-balance.value}. The
        events are all that the handler needs.
    notes: There is no special recovery code. The handler does what it does for every command.

  - title: Two withdrawals at once
    run: blind
    view: stage
    from: balance-1
    stop: loaded
    say: >-
      The account holds {deposit.c}. Two handlers each receive "withdraw {withdrawal.c}" at the same moment, and both
      have just replayed the stream.
    ask:
      question: The store appends whatever it is sent. What is the balance afterwards?
      context: >-
        An account holds {deposit.c}. Two command handlers each replay its stream at the same moment, check that
        "withdraw {withdrawal.c}" causes no overdraft, and append an event. The store accepts every append.
      choices:
        - { text: "{deposit.c}", feedback: "Each handler sees enough money, so neither refuses." }
        - { text: "{deposit.c - withdrawal.c}", feedback: "Each handler believes that. But how many events are appended?" }
        - "{deposit.c - withdrawal.c - withdrawal.c}"
      answer: "{0 - count withdrawal * withdrawal.c + deposit.c}"
      reveal: end
      figures: { Balance: "{0 - count withdrawal * withdrawal.c + deposit.c}" }
      explanation: >-
        Both handlers checked the same old balance, so both appended. Each was right on its own, and together they broke
        the rule.
    notes: This is a race condition, and where the journal analogy ends. Ask for remedies before you go on.

  - title: The expected version
    run: checked
    view: stage
    highlight: { nodes: bank }
    from: balance-1
    stop: loaded
    say: >-
      A stream's version is its number of events. Now each handler tells the store: append this only if the stream is
      still at version {append-1.expected}.
    notes: This is optimistic concurrency. Nobody takes a lock, and the store checks and appends in one step.

  - title: The same race again
    say: >-
      Both handlers expect version {append-1.expected}. The append of bank-1 will arrive in
      {time from loaded to append-1}, and that of bank-2 in {time from loaded to append-2}.
    ask:
      question: Whose withdrawal is stored?
      context: >-
        Two handlers each send a withdrawal to an event store, on the condition that the stream is still at version
        {append-1.expected}, as it is now. The append of bank-1 arrives in {time from loaded to append-1}, and that of
        bank-2 in {time from loaded to append-2}.
      choices:
        - { text: That of bank-1, when: "{all withdrawal.peer} == bank-1", feedback: The order of arrival decides. }
        - { text: That of bank-2, when: "{all withdrawal.peer} == bank-2", feedback: The order of arrival decides. }
        - { text: Both, when: "{count withdrawal} == 2", feedback: The first append changes the version. }
        - { text: Neither, when: "{count withdrawal} == 0", feedback: The first to arrive finds the version that it expects. }
      reveal: { at: refused, plus: 1ms }
      figures: { Stored: "{withdrawal.peer}", Rejected: "{conflict.peer}" }
      highlight: { nodes: "{withdrawal.peer}" }
      explanation: >-
        {withdrawal.peer} arrives first and takes the stream to version {withdrawal.b}. The store rejects the append of
        {conflict.peer}: a version conflict.
    notes: The store knows nothing about money. It only compares two numbers.

  - title: After the conflict
    compare: [blind, checked]
    view: event-sourcing
    from: loaded
    stop: end
    figures: { Withdrawals stored: "{count withdrawal}" }
    say: >-
      With the check, the rejected handler replays the stream again, finds only {checked: deposit.c - withdrawal.c}
      and refuses its command. The account is never overdrawn.
    check: ["{checked: count refused} == 1", "{blind: count withdrawal} == 2"]
    notes: The loser must decide again. Sending the same event with a newer version would bring the bug back.

  - title: Streams grow
    run: long
    from: start
    stop: last-balance
    figures: { First command: "{balance-1.latency}", Latest command: "{last-balance.latency}" }
    say: >-
      Each command replays the whole stream, so each is slower than the one before. After {last-balance.version - 1}
      events, a deposit takes {last-balance.latency} instead of {balance-1.latency}.
    check: "{last-balance.latency} > {balance-1.latency * 5}"
    notes: Reading is slow here on purpose. A real account reaches the same point after some years.

  - title: Snapshots
    run: snapshots
    from: start
    stop: { at: busy, minus: 1ms }
    say: >-
      A snapshot is a saved state, and a replay starts from the latest one. This handler saves one after every
      {setting system.bank.snapshot_every} events, and the stream has {count busy-deposit}.
    ask:
      question: How many events does the next command replay?
      context: >-
        A command handler saves a snapshot after every {setting system.bank.snapshot_every} events, and starts each
        replay from the latest snapshot. The stream has {count busy-deposit} events.
      choices:
        - { text: 0, feedback: A snapshot holds the state only up to its own version. }
        - "{count busy-deposit mod 20}"
        - { text: "{setting system.bank.snapshot_every}", feedback: That is the distance between two snapshots. }
        - { text: "{count busy-deposit}", feedback: The snapshot already includes most of these. }
      answer: "{busy-load.a}"
      reveal: busy-load
      explanation: >-
        The latest snapshot covers {count busy-deposit - busy-load.a} events, which leaves {busy-load.a} to replay. A
        snapshot is only a cache: without it, the events give the same state.
    notes: Ask what happens to the snapshots when the code that applies events changes.

  - title: Choose the interval
    run: { scenario: systems/long-stream.yaml }
    say: Snapshots cost writes and space. Keep every replay to at most 15 events, with at most 5 snapshots.
    figures: { Longest replay: "{max events_loaded of bank}", Snapshots: "{snapshots of store}" }
    try:
      goal: ["{max events_loaded of bank} <= 15", "{snapshots of store} <= 5"]
      knobs: [{ path: system.bank.snapshot_every, label: Events between snapshots, values: [100, 30, 15, 3] }]
      hint: The longest replay comes just before the next snapshot.
      explanation: The interval limits the replay, however long the stream grows. A shorter one means more snapshots.
    notes: Many streams, such as that of one order, stay short and never need a snapshot.

  - title: Inside an event store
    say: A store that crashes and whose clients retry stays linearizable by these rules.
    points:
      - Flush an event to disk before any reply reveals it, even the reply to a read.
      - Store the request's id in its event. A retry then gets the first result, also after a crash.
      - After a restart, rebuild the balances, the versions and the known ids by replay.
      - Answer for a past version by replaying up to it, and refuse a version that does not exist yet.
    notes: The homework is such a store. It has one writer, so it needs no expected version.

  - title: The cost, and when not to use it
    say: Use event sourcing where the history matters in itself, as with money or orders. Otherwise a table is simpler.
    points:
      - Events stay for ever, so new code must still read the oldest ones.
      - A query across streams, such as "all empty accounts", needs a read model, as in CQRS.
      - Erasing personal data is hard in a store that never forgets.
      - Many writers on one stream cause many conflicts.
    notes: Ask how to undo a wrong deposit. You append a correcting event, and both stay visible.

  - title: Real systems
    table:
      - [System, What it is]
      - [KurrentDB (formerly EventStoreDB), "An event store with streams, expected versions and subscriptions"]
      - [Marten, An event store for .NET on top of PostgreSQL]
      - [Axon Framework, "Command handlers, events and snapshots for Java"]
      - [Akka Persistence, Actors that recover their state by replaying a journal]
    notes: For more, run event-sourcing/wrong-balance, event-sourcing/lost-answer and event-sourcing/refused-transfer.

  - title: What to remember
    points:
      - The events are the truth. The state is computed from them by replay.
      - A handler replays, decides, and appends with an expected version.
      - A snapshot shortens the replay and changes no result.
