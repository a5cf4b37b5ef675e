# refused: add an `election`
orrery: 1
title: Two change captures copy each other's writes
run_for: 1s
system:
  facade: { kind: facade, captures: capture, calls: { old: { timeout: 1s }, new: { timeout: 1s } } }
  migration: { kind: migration, facades: facade }
  capture: { kind: change-capture, count: 2, calls: { old: { timeout: 1s }, new: { timeout: 1s } } }
  old: { kind: service, data: key-value }
  new: { kind: service, data: key-value }
