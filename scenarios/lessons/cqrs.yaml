lesson: 2
title: CQRS
pattern: cqrs
order: 6
minutes: 18
exercise: cqrs
summary: Command query responsibility segregation uses one model for writes, and others that are shaped for reads.
goals:
  - Trace a change from the write model to a read model.
  - Predict whether a read is stale.
  - Let users see their own writes.
terms: [CQRS, command, query, write model, read model, projection, stale read, eventual consistency, read-your-writes]
readings:
  - title: CQRS pattern (Azure Architecture Center)
    url: https://learn.microsoft.com/en-us/azure/architecture/patterns/cqrs
    about: Separate models in one store or in two, and how they combine with event sourcing.
  - title: Materialized View pattern (Azure Architecture Center)
    url: https://learn.microsoft.com/en-us/azure/architecture/patterns/materialized-view
    about: How to shape a read model for its queries, and when to update or rebuild it.

runs:
  shared:
    scenario: systems/one-database.yaml
    title: One model for everything
  two: { scenario: systems/read-load.yaml, set: { system.read-model.count: 2 } }
  three: { scenario: systems/read-load.yaml, title: Three read models, set: { system.read-model.count: 3 } }
  price: { scenario: systems/read-model.yaml, title: A price changes }
  crash:
    scenario: systems/read-model.yaml
    title: The read model crashes
    set: { run_for: 20500ms }
    faults: [{ id: crash, at: 5800ms..10500ms, crash: read-model, for: 7s }]
  own:
    scenario: systems/read-model.yaml
    title: The seller checks the price
    set: { system.seller.mix: { put: 30%, get: 70% }, system.seller.arrivals: closed think=600ms, run_for: 20s }

moments:
  query-1: { request: get }
  query-2: { request: get, nth: 2 }
  write-1: { response: put }
  write-2: { response: put, nth: 2 }
  applied-1: { event: projected }
  fresh: { response: get, after: { request: get, after: applied-1 } }
  asked: { request: get, after: write-2, nth: 2 }
  answered: { response: get, where: { number: "{asked.number}" } }
  write-3: { response: put, nth: 3 }
  stale: { response: get, after: { request: get, after: write-1 } }
  applied-3: { event: projected, nth: 3 }
  outage-command: { request: put, after: crash, before: crash.end }
  outage-write: { response: put, after: crash, before: crash.end, where: { outcome: ok } }
  kept: { event: projected, before: crash, nth: last }
  newest: { event: event_stored, before: crash.end }
  first-back: { response: get, after: { request: get, after: crash.end }, where: { outcome: ok } }
  caught-up: { event: projected, after: crash.end }
  command: { message: Call, of: write-model, where: { operation: put } }
  diverted: { message: Call, of: write-model }
  own-write: { response: put, of: seller, before: own-read, nth: last }
  own-read: { response: get, of: seller, after: { response: put, of: seller } }

steps:
  - title: Order here, pick up there
    say: A busy café has one line for ordering and another for picking up. Each is staffed for its own job.
    table:
      - [In the café, In a system]
      - [Placing an order, "A command: a request that changes data"]
      - [Looking for your cup, "A query: a request that only reads data"]
      - [The till, "The write model, which checks and stores each change"]
      - [The pick-up counter, "A read model: the data, arranged for queries"]
      - [You can see that your cup is not ready, "Not so here: a read model returns old data without a warning"]
    notes: CQRS stands for command query responsibility segregation. The walk from the till to the counter takes time.

  - title: One model for everything
    run: shared
    view: stage
    from: start
    stop: query-2
    highlight: { nodes: database }
    say: >-
      One database serves a seller's few price changes and a visitor's query every {time from query-1 to query-2}. It
      needs {setting system.database.service_time} for each request, and its queue has
      {setting system.database.queue.limit} places.
    ask:
      question: About how long does the slowest successful command take?
      context: >-
        One database handles commands and queries in order of arrival, in {setting system.database.service_time} each.
        It rejects requests while {setting system.database.queue.limit} are waiting. A query arrives every
        {time from query-1 to query-2}, and a seller sends a few commands a second.
      choices:
        - { text: "{setting system.database.service_time}", feedback: Commands wait in the same queue as the queries. }
        - { text: "{setting system.database.service_time * 2}", feedback: "Queries arrive faster than they leave, so the queue fills." }
        - text: "{setting system.database.service_time * setting system.database.queue.limit + setting system.database.service_time}"
          when: ["{max latency of seller} > 400ms", "{max latency of seller} < 570ms"]
        - { text: "{setting system.seller.calls.database.timeout}", feedback: A full queue rejects requests instead of growing. }
      reveal: end
      figures: { Slowest command: "{max latency of seller}", Commands succeeded: "{success_rate of seller}" }
      explanation: >-
        The queries keep the queue full. A command waits behind all of them, and only {success_rate of seller} of the
        commands get a place at all.
    notes: There is a second conflict. Tables that make writes safe are rarely the shape that a page wants to read.

  - title: Two paths
    run: price
    view: stage
    from: start
    stop: write-1
    highlight: { nodes: router }
    say: >-
      CQRS sends commands to a write model, and queries to a read model. The two can share one database, but here the
      read model has its own store, so that it can be scaled.
    notes: We slow everything down and follow one price. The seller writes it, and the visitor reads it.

  - title: A command
    view: cqrs-diagram
    highlight: { nodes: write-model }
    say: >-
      The price has the key {write-1.key}. The write model stores it as version {write-1.version}, shown as
      v{write-1.version}, and confirms it. It does not wait for the read model.
    notes: The dashed box is a version that the read model does not have yet.

  - title: A stale read
    stop: stale
    say: >-
      The next query does not find the price, although it was confirmed {time from write-1 to stale} ago. A query that
      misses a confirmed write is a stale read.
    check: "{stale.version} < {write-1.version}"
    notes: Nothing has failed. Stale reads are the normal operation of this design.

  - title: The projection
    stop: applied-1
    highlight: { labels: projection }
    say: >-
      A background process, the projection, applies each change to the read model. Here that takes about
      {setting system.read-model.projection.service_time}: the projection lag.
    notes: A healthy lag is usually milliseconds. Under load or after a failure it can be minutes.

  - title: A fresh read
    stop: fresh
    highlight: { nodes: read-model }
    say: >-
      The read model answers from its own copy, with v{fresh.version}. Unlike a replica, it can have any shape, such as
      a search index or a finished page.
    notes: The write model does no work for this query.

  - title: The price changes again
    stop: write-2
    say: >-
      The seller has just written v{write-2.version}, and the lag is still {setting system.read-model.projection.service_time}. Consider
      the query that arrives {time from write-2 to asked} from now.
    ask:
      question: What does that query return?
      context: >-
        A read model holds v{write-1.version} of a price, and applies each change {setting system.read-model.projection.service_time} after
        it is written. The write model confirms v{write-2.version}. A query reaches the read model
        {time from write-2 to asked} later.
      choices:
        - { text: "v{write-1.version}", feedback: It depends on whether the query or the projection comes first. }
        - { text: "v{write-2.version}", feedback: It depends on whether the query or the projection comes first. }
        - { text: An error, feedback: The read model does not know that it is behind. It answers with what it has. }
      answer: "v{answered.version}"
      reveal: answered
      explanation: >-
        The read model gets v{write-2.version} after {setting system.read-model.projection.service_time}, and the query arrives after
        {time from write-2 to asked}. So it returns v{answered.version}.
    notes: Compare the times of the command and the query. Another seed moves the query.

  - title: Eventual consistency
    stop: applied-3
    say: >-
      After one more change and its lag, both sides hold v{write-3.version}. If the writes stop, every copy catches up:
      this promise is eventual consistency.
    notes: The promise names no deadline. Ask where that is fine (a count of likes) and where it is not (the last seat).

  - title: Scaling the reads
    run: shared
    view: stage
    stop: end
    say: >-
      Return to the overloaded shop, with a query every {time from query-1 to query-2}. A read model also needs
      {three: setting system.read-model.service_time} for each.
    ask:
      question: How many read models are needed to serve every query?
      context: >-
        A query arrives every {time from query-1 to query-2}. Each read model serves one at a time, in
        {three: setting system.read-model.service_time}. A router spreads the queries evenly.
      choices:
        - { text: 1, feedback: One read model is no faster than the single database was. }
        - text: 2
          when: "{two: success_rate of visitor} == 100%"
          feedback: "Two serve only {two: success_rate of visitor}. Divide the service time by the time between queries."
        - { text: 3, when: ["{two: success_rate of visitor} < 100%", "{three: success_rate of visitor} == 100%"] }
        - { text: 4, feedback: "That works, but fewer are enough." }
      figures: { Served by two read models: "{two: success_rate of visitor}", By three: "{three: success_rate of visitor}" }
      explanation: >-
        Between two and three queries arrive while one is served. Two read models serve {two: success_rate of visitor}
        of them, and three serve {three: success_rate of visitor}.
    notes: Read models never coordinate with each other, so adding one is easy.

  - title: One model or several?
    compare: [shared, three]
    view: stage
    from: start
    stop: end
    figures:
      Commands succeeded: "{success_rate of seller}"
      Queries succeeded: "{success_rate of visitor}"
      Stale reads: "{stale_reads of visitor}"
    say: >-
      With read models, both kinds of request get through. In return, {three: stale_reads of visitor} of the queries
      are stale.
    check: ["{three: success_rate of seller} > 95%", "{shared: stale_reads of visitor} == 0", "{three: stale_reads of visitor} > 0"]
    notes: This is the trade. The share is high because every visitor reads the one price that keeps changing.

  - title: The read model crashes
    run: crash
    from: write-1
    stop: crash
    say: The only read model is down for {time from crash to crash.end}. The seller keeps sending commands.
    ask:
      question: What happens to those commands?
      context: >-
        In a CQRS system, the only read model is down for {time from crash to crash.end}. The write model is healthy,
        and a seller sends it commands.
      choices:
        - text: They fail
          when: "{count outage-write} == 0"
          feedback: A command never touches the read model.
        - { text: They succeed as usual, when: "{success_rate of seller} == 100%" }
        - text: They wait until the read model is back
          feedback: The write model confirms a command without waiting for the projection.
      reveal: { at: crash.end, minus: 1ms }
      explanation: >-
        The write model does not depend on the read model. It stores the changes, and the read model falls further
        behind.
    notes: Queries do fail meanwhile. A second read model would serve them.

  - title: The read model restarts
    stop: crash.end
    say: >-
      The read model restarts with v{kept.c} on its disk. The write model is at v{count newest}, and each change takes
      {setting system.read-model.projection.service_time} to apply.
    ask:
      question: A query arrives {time from crash.end to first-back} later. Which version does it get?
      context: >-
        A read model restarts with v{kept.c} on its disk, while the write model is at v{count newest}. It serves queries
        at once, and needs {setting system.read-model.projection.service_time} for each missed change.
      choices:
        - { text: Nothing, feedback: The read model's copy is on its disk and survives the crash. }
        - "v{kept.c}"
        - { text: "v{count newest}", feedback: It must first apply the changes that it missed. }
      answer: "v{first-back.version}"
      reveal: first-back
      explanation: >-
        The read model resumes where it stopped, and answers while it catches up. Reads are at their stalest just after
        a recovery.
    notes: Nothing is lost. Even a read model without its disk can be rebuilt, because the write model has the truth.

  - title: Where is my change?
    run: own
    from: { at: own-write, minus: 500ms }
    stop: own-read
    say: >-
      The seller saves v{own-write.version}, reloads the page, and does not see it. Users forgive old data from others,
      but not the loss of their own change.
    check: "{own-read.version} < {own-write.version}"
    notes: What does the seller do next? Save again, probably. The guarantee that is missing is called read-your-writes.

  - title: Read your own writes
    run:
      scenario: systems/read-model.yaml
      set:
        system.seller.mix: { put: 30%, get: 70% }
        system.seller.arrivals: closed think=600ms
        system.seller.session: true
        system.seller.calls.router.timeout: 8s
        system.router.calls.read-model.timeout: 7s
        run_for: 20s
    stop: own-read
    say: >-
      The seller's session token tells the router when the read model is too old. Let the seller see every change of its
      own, without sending any query to the write model.
    figures: { Own writes missed in all: "{own_writes_missed of seller}", Queries at the write model: "{count diverted - count command}" }
    try:
      goal: ["{own_writes_missed of seller} == 0", "{success_rate of seller} == 100%", "{count diverted} == {count command}"]
      knobs:
        - { path: system.router.on_stale, label: If the read model is too old, values: [any, wait, primary] }
        - { path: system.router.max_wait, label: Longest wait, values: [100ms, 6s] }
      hint: With any, the router accepts the old data. With primary, or after the longest wait, it asks the write model.
      explanation: >-
        Waiting for the projection spares the write model, and costs the seller time. Asking the write model also gives
        read-your-writes, and is the usual fallback.
    notes: >-
      Asking the write model is faster, but brings back the load. The homework combines both, and also tries another
      read model.

  - title: The cost, and when not to use it
    say: Use CQRS where reads far outnumber writes, or need another shape. Most applications are fine with one database.
    points:
      - Every page must cope with stale data.
      - A decision, such as selling the last seat, must be checked in the write model.
      - There are two models and a projection to build, monitor and repair.
      - It takes the queries off the write model, but all commands still go to that one model.
    notes: Apply it to the one part of a system that needs it, not to the whole system.

  - title: Real systems
    table:
      - [Write model, Projection, Read model]
      - [Tables in one database, None, "Separate query code on the same database: the simplest case, with no lag"]
      - [MySQL or PostgreSQL, Debezium and Kafka, A search index in Elasticsearch]
      - [A DynamoDB table, Built in, "A global secondary index, whose reads are eventually consistent"]
    notes: For more, run cqrs/my-own-order, cqrs/burst and cqrs/rebuild.

  - title: What to remember
    points:
      - Commands go to the write model, and queries to read models that follow it.
      - A query that arrives within the projection lag is stale.
      - A session gives a user read-your-writes, without making every read fresh.
