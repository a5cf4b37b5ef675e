orrery: 1
title: New nodes own ranges without having their rows
run_for: 40s
system:
  writer: { kind: client, arrivals: constant rate=100/s, keys: uniform items=300, mix: { put: 100% }, calls: { ring: { timeout: 1s, consistency: QUORUM } } }
  reader: { kind: client, arrivals: constant rate=20/s, keys: uniform items=300, mix: { get: 100% }, calls: { ring: { timeout: 1s, consistency: QUORUM } } }
  ring: { kind: quorum-store, like: cassandra-4.1, count: 6, members: 3, ring_delay: 1s, auto_bootstrap: false }
faults:
  - { at: 10s, stop: writer }
  - { at: 12s, add-shard: ring-4 }
  - { at: 16s, add-shard: ring-5 }
  - { at: 20s, add-shard: ring-6 }
variants:
  - { id: empty }
  - { id: streamed, set: { system.ring.auto_bootstrap: true } }
expect:
  - { event: bootstrap_skipped, of: ring, is: 3, variant: empty }
  - { invariants: no-lost-writes, is: violated, variant: empty }
  - { invariants: quorum-reads, is: violated, variant: empty }
  - { invariants: monotonic-quorum-reads, is: violated, variant: empty }
  - { invariants: all, variant: streamed }
