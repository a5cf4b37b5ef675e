orrery: 1
title: Bursts for a crashing subscriber
run_for: 18s
network: { preset: lan, stream: { reset_after: 2s } }
system:
  subscriber: { kind: subscriber, count: 2, subscribes_to: topic, delivery: pull, ack_deadline: 890ms, max_lease: 6000ms, extension_max: 4000ms, exactly_once: true, retention: 6000ms, retain_acked: true }
  topic: { kind: topic }
  publisher: { kind: publisher, publishes_to: topic, count: 2, arrivals: burst rate=200/s size=8 every=1s, keys: zipf items=50 exponent=0.99, batch_size: 4KiB, in_flight: 10 }
faults:
  - { at: 423us, crash: subscriber-1, for: 2000000us }
  - { at: 2001012us, crash: subscriber-1, for: 1000us }
expect: [{ invariants: all }]
