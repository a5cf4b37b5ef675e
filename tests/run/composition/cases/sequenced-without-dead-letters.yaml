# refused: sequenced_dead_letters requires dead_letters_to
orrery: 1
title: A setting lacks what it depends on
run_for: 1s
system:
  bus: { kind: broker }
  sink: { kind: consumer, subscribes_to: bus, max_attempts: 2, sequenced_dead_letters: true }
