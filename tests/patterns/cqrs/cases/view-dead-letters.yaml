orrery: 2
title: A read model publishes the changes that it cannot apply, and a rebuild does not repeat them
run_for: 6s
system:
  user:
    kind: client
    arrivals: constant rate=20/s
    keys: uniform items=4
    mix: { put: 100% }
    calls: { store: { timeout: 1s } }
  store: { kind: service, data: key-value, feed: { outbox: true } }
  page:
    kind: read-model
    subscribes_to: store
    projection: { poison_key: 1, on_failure: dead-letter, dead_letters_to: letters }
  letters: { kind: topic }
  spare: { kind: topic }
  operator: { kind: subscriber, subscribes_to: letters }
faults:
  - { at: 2010ms, stop: user }
  - { at: 3s, rebuild: page }
expect:
  - { event: dead_lettered, of: page, during: 0s..3s, is: 9 }
  - { event: projected, of: page, is: 31 }
  - { event: rebuild_ended, of: page, is: 1 }
  - { metric: handled, of: operator, is: 9 }
  - { metric: reprocessed, of: operator, is: 0 }
  - { invariants: no-lost-writes }
  - { metric: data_set_aside, of: page, is: 9 }
accept: [wrong data at page]
