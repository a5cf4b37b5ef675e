orrery: 1
title: A broker that resumes sends nothing on a connection that has timed out
run_for: 8s
network: { preset: lan, stream: { reset_after: 2s } }
system:
  news: { kind: mqtt-broker }
  screen: { kind: mqtt-client, connects_to: news, topic: a, filter: a, arrivals: constant rate=10/s }
faults:
  - { during: 1s..4s, loss: news -> screen, probability: 100% }
  - { during: 1500ms..5s, pause: news }
expect:
  - { invariants: session-delivery }
