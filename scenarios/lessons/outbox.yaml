lesson: 2
title: Dual writes, the outbox and sagas
order: 11
minutes: 20
summary: Work that spans two systems can stop halfway. An outbox finishes it later, and a saga undoes it.
goals:
  - Find a dual write, and predict what a failure between its two writes leaves behind.
  - Combine a transactional outbox with idempotency keys, so that each order is charged once.
  - Decide what a saga must undo after an error, and after a timeout.
terms: [transaction, dual write, transactional outbox, at-least-once, idempotency key, saga, compensating transaction,
  change data capture, dead-letter queue]
readings:
  - title: Reliable Microservices Data Exchange With the Outbox Pattern (Debezium blog)
    url: https://debezium.io/blog/2019/02/19/reliable-microservices-data-exchange-with-the-outbox-pattern/
    about: The dual-write problem, and an outbox built from PostgreSQL, Debezium and Kafka.
  - title: Implementing Stripe-like Idempotency Keys in Postgres
    url: https://brandur.org/idempotency-keys
    about: How a server stores keys and results, so that a repeated request charges a card once.
  - title: Saga pattern (Azure Architecture Center)
    url: https://learn.microsoft.com/en-us/azure/architecture/patterns/saga
    about: Two ways to coordinate a saga, and the anomalies that concurrent sagas can cause.

runs:
  dual:
    scenario: systems/dual-write.yaml
    title: A dual write
    faults: [{ id: down, during: 2500ms..5500ms, outage: broker }]
  swapped:
    scenario: systems/dual-write.yaml
    title: Publish first, then store
    set: { system.shop.handles.put.steps: [broker, orders] }
    faults: [{ id: down, during: 2500ms..3500ms, outage: orders }]
  outbox:
    scenario: systems/outbox.yaml
    title: With an outbox
    faults: [{ id: down, during: 2500ms..5500ms, outage: broker }]
  repeat:
    scenario: systems/outbox.yaml
    title: The relay crashes
    set: { run_for: 5900ms }
    faults:
      - { id: late, during: 2900ms..3500ms, delay: broker -> relay, by: 500ms }
      - { id: crash, at: 3600ms, for: 1s, kill: relay }
  half-done:
    scenario: systems/saga.yaml
    title: Without a saga
    set: { system.shop.handles.put.steps: [{ call: warehouse, operation: put }, { call: bank, operation: charge }] }
    faults: [{ id: down, during: 2500ms..4500ms, outage: bank }]
  saga:
    scenario: systems/saga.yaml
    title: With a saga
    faults: [{ id: down, during: 2500ms..4500ms, outage: bank }]
  unknown:
    scenario: systems/saga.yaml
    title: No answer from the bank
    faults: [{ id: late, during: 2500ms..3300ms, delay: bank -> shop, by: 600ms }]
  overtaken:
    scenario: systems/saga.yaml
    title: The warehouse is slow
    faults: [{ id: slow, during: 2500ms..3100ms, slow: warehouse, factor: 7 }]
  marked:
    scenario: systems/saga.yaml
    title: The warehouse remembers an undo
    set: { system.warehouse.remembers_undo: true }
    faults: [{ id: slow, during: 2500ms..3100ms, slow: warehouse, factor: 7 }]

moments:
  stored: { event: write_committed }
  charge: { event: effect_applied }
  third: { request: put, of: customer, nth: 3 }
  third-answer: { response: put, of: customer, nth: 3 }
  third-stored: { event: write_committed, after: third, before: { at: third, plus: 900ms } }
  third-charge: { event: effect_applied, after: third, before: { at: third, plus: 900ms } }
  given-up: { event: gave_up, of: shop }
  release: { request: delete, of: shop }
  refund: { request: refund, of: shop }

steps:
  - title: The order book and the kitchen
    say: >-
      A waiter writes your order in the book, and then tells the kitchen.
      If something interrupts the two steps, no meal comes.
    table:
      - [In the restaurant, In a distributed system]
      - [Writing in the order book, "A transaction in the database: all of it happens, or none"]
      - [Telling the kitchen, A message to a broker]
      - [A carbon copy that a runner takes to the kitchen, An outbox and its relay]
      - [The number on that copy, An idempotency key]
      - [Taking a dish off the bill, A compensating transaction]
    notes: Ask who has written "save, then send" in one function. Nearly everyone has.

  - title: Two writes for one order
    run: dual
    view: stage
    from: { at: stored, minus: 300ms }
    stop: { at: charge, plus: 50ms }
    highlight: { nodes: [orders, broker] }
    say: >-
      The shop stores each order in its database (orders), and then publishes it to the broker. Billing reads the message
      and has the bank charge the card. No transaction covers both writes, so this is a dual write.
    notes: While nothing fails, no test will show a problem.

  - title: The broker is down
    from: down
    stop: { at: down.end, minus: 1ms }
    say: >-
      The broker has been down since {down.time}, and is about to return. Meanwhile the shop has stored three orders and
      confirmed them to the customer, but could not publish them.
    ask:
      question: What happens to these three orders?
      context: >-
        A shop stores each order, publishes it to a broker once, and confirms it. Billing charges each published order.
        The broker is down while three orders arrive, and then returns.
      choices:
        - text: Billing charges them a little later
          when: "{count charge} == {count stored}"
          feedback: Billing reads only the broker, and the broker never got these messages.
        - { text: They are never charged, when: "{count stored - count charge} == 3" }
        - text: The database rolls them back
          when: otherwise
          feedback: Each transaction had committed before the shop tried to publish.
      reveal: end
      figures: { Orders stored: "{count stored}", Orders charged: "{count charge}" }
      explanation: >-
        Nothing records that a message is still owed. Retries would cover a short outage, but they live in the shop's
        memory, so a crash of the shop loses them too.
    check: "{count stored - count charge} == 3"
    notes: An error for the customer would not help either. The order would still be in the database.

  - title: Publish first?
    run: swapped
    view: stage
    from: down
    stop: { at: third, minus: 1ms }
    say: >-
      Let us swap the two writes. The shop now publishes an order first, and stores it afterwards. This time the database
      is down when the next order arrives.
    ask:
      question: What is left of this order?
      context: >-
        A shop publishes each order to a broker, and then stores it in a database. Billing charges each published order.
        The database is down when an order arrives.
      choices:
        - { text: A charge without an order, when: ["{count third-charge} == 1", "{count third-stored} == 0"] }
        - text: Nothing, because the request fails
          when: "{count third-charge} == 0"
          feedback: The request fails, but the shop cannot take its message back.
        - text: An order without a charge
          when: otherwise
          feedback: That was the other sequence. Here the message goes out first.
      reveal: { at: third, plus: 800ms }
      figures: { Copies in the database: "{count third-stored}", Charges for this order: "{count third-charge}" }
      explanation: The customer gets an error and still pays. Whichever write comes first, the second one can fail.
    check: ["{count third-charge} == 1", "{count third-stored} == 0"]
    notes: No sequence of two independent writes is safe. We need a single write.

  - title: The transactional outbox
    run: outbox
    view: stage
    from: { at: stored, minus: 300ms }
    stop: { at: charge, plus: 50ms }
    highlight: { nodes: [orders, relay] }
    say: >-
      Now the shop writes only to its database. One transaction stores the order and puts its message in a table, the
      transactional outbox. A relay reads that table, publishes each message, and then marks it as sent.
    notes: The relay can also read the database's log instead of polling the table. That is change data capture.

  - title: The same outage
    compare: [dual, outbox]
    view: stage
    from: down
    stop: end
    figures: { Orders stored: "{count stored}", Orders charged: "{count charge}" }
    say: >-
      The broker is down for {time from down to down.end} again. With an outbox, the messages wait in the database, and
      the relay publishes them afterwards. The charges are late, but none is missing.
    check: ["{outbox: count stored} == {outbox: count charge}", "{dual: count stored} > {dual: count charge}"]
    notes: Event sourcing has the same effect, because the stored event is the message.

  - title: The relay crashes
    run: repeat
    view: stage
    from: { at: third, minus: 300ms }
    stop: { at: crash, plus: 100ms }
    highlight: { nodes: relay }
    say: >-
      The relay has published the third order, and billing has charged it. But the relay has crashed before it could mark
      the message as sent. It will restart in a moment.
    check: ["{count third-charge} == 1", "{count charge - count stored} == 1"]
    ask:
      question: How often is the third order charged in the end?
      context: >-
        A relay publishes an order from an outbox, and billing charges it. The relay crashes before it marks the message
        as sent, and then restarts. The bank carries out every request that it gets.
      choices:
        - { text: 0, feedback: The bank has already charged it. }
        - { text: 1, feedback: "What does the restarted relay find in the outbox?" }
        - 2
        - { text: 3, feedback: "After its restart, the relay marks the message as sent." }
      answer: "{count charge - count stored + 1}"
      reveal: end
      figures: { Orders stored: "{count stored}", Charges: "{count charge}" }
      explanation: >-
        The message still counts as unsent, so the relay publishes it again. An outbox gives at-least-once delivery.
        Marking a message first would lose it instead.
    notes: Publishing and marking is a dual write too. But this one errs on the side that we can repair.

  - title: Charge each order once
    view: stage
    say: >-
      Each attempt to charge an order carries the same idempotency key. The bank can store these keys, and answer a repeat
      without charging again. Let it charge every order exactly once, although the relay crashes.
    figures: { Orders stored: "{count stored}", Charges: "{count charge}" }
    try:
      goal: ["{count charge} == {count stored}"]
      knobs:
        - { path: system.bank.idempotent, label: The bank stores keys, values: [false, true] }
        - { path: system.bank.idempotency_ttl, label: It keeps a key for, values: [1min, 500ms] }
      hint: The repeat arrives only after the relay has restarted.
      explanation: >-
        The outbox delivers each order at least once, and the key lets it take effect at most once. A key must be kept
        until the last possible repeat has arrived.
    notes: The key must come from the order. A new random key for each attempt would protect nothing.

  - title: When a step can be refused
    run: half-done
    view: stage
    from: { at: third, minus: 300ms }
    stop: { at: third-answer, plus: 50ms }
    highlight: { nodes: warehouse }
    say: >-
      This shop reserves a parcel at the warehouse and then charges the card, while the customer waits. The charge has
      just failed, but the parcel stays reserved. An outbox would keep trying, whereas this customer needs a yes or no now.
    check: "{third-answer.outcome} != ok"
    notes: The warehouse and the bank have separate databases, so no rollback reaches both.

  - title: A saga undoes its steps
    compare: [half-done, saga]
    view: stage
    from: down
    stop: { at: down.end, plus: 100ms }
    figures: { Failed orders: "{count given-up}", Parcels released: "{count release}" }
    say: >-
      A saga gives each step a compensating transaction, or undo: release the parcel, refund the charge. If a step fails,
      the saga undoes the earlier ones in reverse order. Until then, others can see the reserved parcel.
    check: ["{saga: count release} == {saga: count given-up}", "{half-done: count release} == 0"]
    notes: An undo is a new action, not a rollback. The customer's statement shows both the charge and the refund.

  - title: A step times out
    run: unknown
    view: stage
    from: { at: third, minus: 300ms }
    stop: { at: given-up, minus: 1ms }
    say: >-
      The parcel is reserved, and the shop has asked the bank to charge the card. No answer has come within the timeout of
      {setting system.shop.calls.bank.timeout}, so the shop is about to cancel the order.
    ask:
      question: What must the saga undo?
      context: >-
        A saga reserves a parcel, and then asks a bank to charge a card. That call times out, and the saga cancels the order.
      choices:
        - text: Only the reservation, since the charge failed
          when: ["{count release} == 1", "{count refund} == 0"]
          feedback: A timeout is not a refusal. The bank may have charged the card.
        - { text: The charge and the reservation, when: ["{count release} == 1", "{count refund} == 1"] }
        - text: Nothing, until the bank has answered
          when: otherwise
          feedback: The answer may never come, and the parcel would stay reserved.
      reveal: third-answer
      figures: { Refunds: "{count refund}", Parcels released: "{count release}" }
      explanation: >-
        The outcome of the charge is unknown, so the saga undoes it too. Here the bank had charged the card, and only its
        answer was late. An undo must therefore be harmless if its step never happened.
    check: ["{count refund} == 1", "{count release} == 1", "{sagas_broken of shop} == 0"]
    notes: An undo is a call too. It can fail and be repeated, so it must be idempotent.

  - title: The undo comes first
    run: overtaken
    view: stage
    from: { at: third, minus: 300ms }
    stop: { at: given-up, minus: 1ms }
    highlight: { nodes: warehouse }
    say: >-
      The warehouse is still working on a reservation when the shop's timeout expires. The shop will now ask it to release
      that parcel. A release is quick, so another worker finishes it first.
    ask:
      question: What becomes of the parcel?
      context: >-
        A warehouse is slow to reserve a parcel. The saga times out and sends a release, which the warehouse finishes
        before the reservation. A release deletes a reservation if there is one.
      choices:
        - { text: It stays reserved for good, when: "{sagas_broken of shop} == 1" }
        - text: It is free, because the saga released it
          when: "{sagas_broken of shop} == 0"
          feedback: The release finds nothing to delete. What does the first worker do afterwards?
        - text: The order goes through after all
          when: otherwise
          feedback: The shop has given up, and never charges the card.
      reveal: { at: given-up, plus: 550ms }
      figures: { Cancelled orders that keep a parcel: "{sagas_broken of shop}" }
      explanation: >-
        The undo overtook its step. The cure is to remember each undo, and to refuse a step that arrives after its undo.
    check: ["{sagas_broken of shop} == 1", "{marked: sagas_broken of shop} == 0"]
    notes: composed/order-saga shows this race and its cure under load.

  - title: Finish it, or undo it?
    table:
      - [The problem, What helps]
      - [A stored change must be announced, "A transactional outbox, or change data capture from the database's log"]
      - [A message or a call may be repeated, An idempotency key at the receiver]
      - [One message fails at every attempt, "A dead-letter queue, so that it does not block the others"]
      - [A later step may be refused, A saga with an undo for each earlier step]
      - [All the data is in one database, One transaction and none of the above]
    notes: A saga that must survive a crash needs its own stored state. It often starts from an outbox.

  - title: What to remember
    points:
      - A dual write can stop halfway, in either sequence. Write once, and let a relay do the rest.
      - An outbox delivers at least once, so the receiver must be idempotent.
      - A saga undoes each step that may have happened, including one that timed out.
