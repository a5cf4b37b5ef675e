orrery: 2
title: "Shared subscription: without it, three subscribers each handle every message"
patterns: [publish-subscribe]
terms: [shared subscription, topic filter]
story: >
  An MQTT 5 shared subscription divides messages among subscribers instead of copying them to all. Twenty smoke
  detectors publish alarms to a broker (mosquitto), and three subscribers (caller) phone the fire brigade for each
  alarm that they receive. A subscriber selects topics with a pattern called a topic filter. The filter alarms/+
  matches every detector's topic. With this filter, every subscriber receives every alarm, so each alarm causes three
  calls. The filter $share/brigade/alarms/+ puts the subscribers in a group named brigade, and the broker delivers
  each alarm to just one member.
result: >
  The callers made {each: handled of caller} calls with individual subscriptions, and {shared: handled of caller} with a
  shared subscription.
run_for: 60s
network: { preset: lan }

system:
  detector: { kind: mqtt-client, count: 20, connects_to: mosquitto, topic: "alarms/{n}", arrivals: poisson rate=0.5/s }
  mosquitto: { kind: mqtt-broker }
  caller: { kind: mqtt-client, count: 3, connects_to: mosquitto, filter: alarms/+, session_expiry: 5min }

variants:
  - { id: each, title: Individual subscriptions, set: {} }
  - { id: shared, title: Shared subscription, set: { system.caller.filter: "$share/brigade/alarms/+" } }

knobs:
  - { path: system.caller.count, label: Subscribers, range: 1..10 }

expect:
  - { invariants: all }
  - { metric: handled, of: caller, variant: each, at_least: 2.9 times shared }
  - { metric: lost_messages, of: caller, is: 0 }
