orrery: 1
title: A broker drops every silent client after 1.5 keep-alives, although their sessions last
run_for: 10s
system:
  hub: { kind: mqtt-broker }
  sensor: { kind: mqtt-client, count: 4, connects_to: hub, topic: data, arrivals: poisson rate=3/s, keep_alive: 3s, session_expiry: 1h }
faults:
  - { at: 4s, pause: sensor }
expect:
  - { event: connection_lost, of: hub, during: 4s..8.6s, is: 4 }
