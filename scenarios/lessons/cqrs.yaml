lesson: 1
title: CQRS
pattern: cqrs
order: 5
minutes: 18
exercise: cqrs
summary: Command query responsibility segregation sends writes to one model, and reads to copies that follow it.
goals:
  - Trace a change from the write model to a read model.
  - Predict whether a read is stale.
  - Let users see their own writes.
terms: [CQRS, command, query, write model, read model, projection, stale read, eventual consistency, read-your-writes]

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
      - [The pick-up counter, "A read model: a copy of the data, arranged for queries"]
      - [You can see that your cup is not ready, "Not so here: a read model returns old data without a warning"]
    notes: CQRS stands for command query responsibility segregation. The walk from the till to the counter takes time.

  - title: One model for everything
    run: shared
    view: stage
    from: start
    stop: { request: get, nth: 4 }
    highlight: { nodes: database }
    say: >-
      One database serves a seller's few price changes and the visitors' many queries. It needs
      {setting system.database.service_time} for each, and a query arrives every {time from query-1 to query-2}.
    ask:
      question: The queries overload the database. What happens to the seller's commands?
      context: >-
        One database handles commands and queries from one short queue, in {setting system.database.service_time}
        each, and rejects requests when the queue is full. A query arrives every {time from query-1 to query-2}. A
        seller sends a few commands a second.
      choices:
        - text: They all succeed, because there are so few
          when: "{success_rate of seller} == 100%"
          feedback: They wait in the same queue as the queries, and it is full.
        - { text: Many of them are rejected too, when: "{success_rate of seller} < 85%" }
      reveal: end
      figures: { Commands succeeded: "{success_rate of seller}", Queries succeeded: "{success_rate of visitor}" }
      explanation: >-
        Commands and queries compete for one server, so only {success_rate of seller} of the commands succeed. People
        who only look are blocking those who work.
    notes: There is a second conflict. Tables that make writes safe are rarely the shape that a page wants to read.

  - title: Two paths
    run: price
    view: stage
    from: start
    stop: write-1
    highlight: { nodes: router }
    say: Now a router separates the two. It sends commands to the write model, and queries to a read model.
    notes: We slow everything down and follow one price. The seller writes it, and the visitor reads it.

  - title: A command
    view: cqrs-diagram
    highlight: { nodes: write-model }
    say: >-
      The write model stores the new price as version {write-1.version}, shown as v{write-1.version}, and confirms it.
      It does not wait for the read model.
    notes: Key 1 is our product. The dashed box is a version that the read model does not have yet.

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
      A background process, the projection, applies each change to the read model. Here that takes
      {setting system.read-model.projection.time}: the projection lag.
    notes: A healthy lag is usually milliseconds. Under load or after a failure it can be minutes.

  - title: A fresh read
    stop: fresh
    highlight: { nodes: read-model }
    say: The read model answers from its own copy, with v{fresh.version}. The write model does no work for this query.
    notes: The copy can have any shape, such as a search index or a finished page. It can even be another product.

  - title: The price changes again
    stop: write-2
    say: >-
      The seller has just written v{write-2.version}, and the lag is still {setting system.read-model.projection.time}. Consider
      the query that arrives {time from write-2 to asked} from now.
    ask:
      question: What does that query return?
      context: >-
        A read model holds v{write-1.version} of a price, and applies each change {setting system.read-model.projection.time} after
        it is written. The write model confirms v{write-2.version}. A query reaches the read model
        {time from write-2 to asked} later.
      choices:
        - { text: "v{write-1.version}", feedback: It depends on whether the query or the projection comes first. }
        - { text: "v{write-2.version}", feedback: It depends on whether the query or the projection comes first. }
        - { text: An error, feedback: The read model does not know that it is behind. It answers with what it has. }
      answer: "v{answered.version}"
      reveal: answered
      explanation: >-
        The read model gets v{write-2.version} after {setting system.read-model.projection.time}, and the query arrives after
        {time from write-2 to asked}. So it returns v{answered.version}.
    notes: Draw a time line with the write, the projection and the query. Another seed moves the query.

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
        - text: They wait until the read model is back
          feedback: The write model confirms a command without waiting for the projection.
        - { text: They succeed as usual, when: "{success_rate of seller} == 100%" }
      reveal: { at: crash.end, minus: 1ms }
      explanation: >-
        The write model does not depend on the read model. It stores the changes, and the read model falls further
        behind.
    notes: Queries do fail meanwhile. A second read model would serve them.

  - title: The read model restarts
    stop: crash.end
    say: >-
      The read model restarts with v{kept.c} on its disk. The write model is at v{count newest}, and each change takes
      {setting system.read-model.projection.time} to apply.
    ask:
      question: A query arrives {time from crash.end to first-back} later. Which version does it get?
      context: >-
        A read model restarts with v{kept.c} on its disk, while the write model is at v{count newest}. It serves queries
        at once, and needs {setting system.read-model.projection.time} for each missed change.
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
    say: >-
      In a session, the client tells the router the newest version that it has seen. Make sure that the seller never
      misses a change of its own.
    figures: { Own writes missed: "{own_writes_missed of seller}", Visitor's stale reads: "{stale_reads of visitor}" }
    try:
      goal: "{own_writes_missed of seller} == 0"
      knobs:
        - { path: system.seller.session, label: Seller uses a session, values: [false, true] }
        - { path: system.router.on_stale, label: "If the copy is too old, read from", values: [any, primary] }
      hint: The router must know that the copy is too old, and then ask the primary, which is the write model.
      explanation: >-
        The session reveals that the read model is behind, and the router sends only those queries to the write model.
        The visitor still gets stale reads.
    notes: Primary means the write model. A shorter lag would make the problem rarer, but only this removes it.

  - title: The cost, and when not to use it
    say: Use CQRS where reads far outnumber writes, or need another shape. Most applications are fine with one database.
    points:
      - Every page must cope with stale data.
      - A decision, such as selling the last seat, must be checked in the write model.
      - There are two models and a projection to build, monitor and repair.
      - It adds no capacity for writes. Every read model must apply every change.
    notes: Apply it to the one part of a system that needs it, not to the whole system.

  - title: Real systems
    table:
      - [Write model, Projection, Read model]
      - [PostgreSQL primary, Streaming replication, "A standby with the same tables: the simplest case"]
      - [MySQL or PostgreSQL, Debezium and Kafka, A search index in Elasticsearch]
      - [A DynamoDB table, Built in, "A global secondary index, whose reads are eventually consistent"]
    notes: For more, run cqrs/my-own-order, cqrs/burst and cqrs/rebuild.

  - title: What to remember
    points:
      - Commands go to the write model, and queries to read models that follow it.
      - A query that arrives within the projection lag is stale.
      - A session gives a user read-your-writes, without making every read fresh.
