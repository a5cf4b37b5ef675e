orrery: 1
title: Pushes go on and back off, whichever fault takes the endpoint away
run_for: 900s
system:
  source: { kind: publisher, publishes_to: events, arrivals: poisson rate=1/s }
  events: { kind: topic }
  worker: { kind: subscriber, subscribes_to: events, delivery: push }
variants:
  - { id: kill, title: Killed, set: { faults: [{ during: 10s..610s, kill: worker }] } }
  - { id: stop, title: Stopped, set: { faults: [{ during: 10s..610s, stop: worker }] } }
  - { id: crash, title: Crashed, set: { faults: [{ during: 10s..610s, crash: worker }] } }
  - { id: pause, title: Frozen, set: { faults: [{ during: 10s..610s, pause: worker }] } }
  - { id: isolate, title: Isolated, set: { faults: [{ during: 10s..610s, isolate: worker }] } }
  - id: restart
    title: Killed while the topic is down
    set: { faults: [{ during: 9s..12s, kill: events }, { during: 10s..610s, kill: worker }] }
expect:
  - { invariants: all }
  - { event: push_paused, of: events, at_least: 15, at_most: 22 }
  - { metric: data_pending, of: worker, at_most: 1 }
accept: [repeated effects at worker]
