orrery: 1
title: A group is not owed the messages from before its first subscription
run_for: 5s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: poisson rate=100/s }
  news: { kind: broker }
  mailer: { kind: consumer, subscribes_to: news }
  till: { kind: publisher, publishes_to: short, arrivals: poisson rate=100/s }
  short: { kind: broker, retention: 1s }
  reporter: { kind: consumer, subscribes_to: short, start_from: earliest }
  app: { kind: publisher, publishes_to: cloud, arrivals: poisson rate=20/s }
  cloud: { kind: topic }
  worker: { kind: subscriber, subscribes_to: cloud }
  sensor: { kind: mqtt-client, connects_to: hub, topic: data, qos: 1, arrivals: constant rate=20/s }
  hub: { kind: mqtt-broker }
  screen: { kind: mqtt-client, connects_to: hub, filter: data, qos: 1 }
faults:
  - { at: 2s, start: worker and screen }
expect:
  - { metric: lost_messages, of: mailer and worker and screen, is: 0 }
  # It asks for the earliest message, so it is owed those that expire while it waits for its partitions.
  - { metric: lost_messages, of: reporter, at_least: 170, at_most: 250 }
  - { metric: handled, of: mailer, at_least: 100, at_most: 300 }
  - { metric: handled, of: screen, at_least: 55, at_most: 61 }
accept: [lost writes at reporter]
