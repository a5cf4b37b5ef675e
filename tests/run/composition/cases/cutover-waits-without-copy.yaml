# refused: cutover_max_backlog requires a facade
orrery: 1
title: A setting lacks what it depends on
run_for: 1s
system:
  facade: { kind: facade, calls: { old: { timeout: 1s }, new: { timeout: 1s } } }
  migration: { kind: migration, cutover_max_backlog: 5 }
  old: { kind: service }
  new: { kind: service }
