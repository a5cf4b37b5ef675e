# refused: requires delivery.ordering
orrery: 1
title: A setting lacks what it depends on
run_for: 1s
system:
  ledger: { kind: event-store, delivery: { sequenced_dead_letters: true } }
