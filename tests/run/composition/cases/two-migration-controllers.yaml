# refused: one node of kind
orrery: 1
title: Two controllers run one migration
run_for: 1s
system:
  facade: { kind: facade, captures: capture, calls: { old: { timeout: 1s }, new: { timeout: 1s } } }
  migration: { kind: migration, count: 2, facades: facade }
  capture: { kind: change-capture, calls: { old: { timeout: 1s }, new: { timeout: 1s } } }
  old: { kind: service, data: key-value }
  new: { kind: service, data: key-value }
