orrery: 2
title: "Session takeover: two clients with one ID disconnect each other"
patterns: [publish-subscribe]
terms: [session takeover, client ID]
story: >
  An MQTT broker allows one connection per client ID, the name that a client connects with. A second connection with
  the same ID replaces the first. This is a session takeover. A publisher (news) sends messages through a broker
  (mosquitto) to a web page that is open in two browser tabs. If both tabs use the same ID, each new connection
  disconnects the other tab, which reconnects a second later. The loop never ends, and only one tab receives messages
  at a time. With unique IDs both tabs stay connected.
result: >
  The tabs received {one-name: handled of tab} messages with a shared client ID, and {own-names: handled of tab} with
  unique IDs.
run_for: 30s
network: { preset: lan }

system:
  news: { kind: mqtt-client, connects_to: mosquitto, topic: news/today, arrivals: constant rate=5/s }
  mosquitto: { kind: mqtt-broker }
  tab: { kind: mqtt-client, count: 2, connects_to: mosquitto, filter: news/#, reconnect_after: 1s }

variants:
  - { id: one-name, title: Shared client ID, set: { system.tab.client_id: shared } }
  - { id: own-names, title: Unique client IDs, set: { system.tab.client_id: own } }

expect:
  - { invariants: all }
  - { event: taken_over, of: mosquitto, after: 20s, within: 5s, variant: one-name }
  - { metric: handled, of: tab, variant: own-names, at_least: 1.5 times one-name }
