orrery: 1
title: Two copies of one message are told apart
run_for: 10s
system:
  news: { kind: topic }
  shop: { kind: publisher, publishes_to: news, arrivals: poisson rate=20/s }
  mailer: { kind: subscriber, subscribes_to: news, poison: 5%, max_attempts: 5, dead_letters_to: letters, count: 2, subscription: own }
  letters: { kind: topic }
  reader: { kind: subscriber, subscribes_to: letters }
expect:
  - { invariants: all }
  - { metric: handled, of: mailer, during: 5s..10s, at_least: 1 }
accept: [repeated effects at reader]
