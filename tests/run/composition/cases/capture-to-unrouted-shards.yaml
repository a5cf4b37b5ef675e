# refused: call them through a shard-router
orrery: 1
title: A cutover would fence only one of the shards
run_for: 1s
system:
  facade: { kind: facade, captures: capture, calls: { old: { timeout: 1s }, new: { timeout: 1s } } }
  migration: { kind: migration, facades: facade }
  capture: { kind: change-capture, calls: { old: { timeout: 1s }, new: { timeout: 1s } } }
  old: { kind: service, data: key-value }
  new: { kind: shard, count: 3, directory: directory }
  directory: { kind: shard-directory, shards: new }
