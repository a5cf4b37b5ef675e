# Two stores commit the same versions of one key at nearly the same times, and no message names its store. The view
# applies them all within a second, so no change of the first store may count as unapplied.
orrery: 2
title: A view applies the same version of a key from two stores
run_for: 12s
system:
  ann: { kind: client, arrivals: constant rate=1/s, keys: uniform items=1, mix: { put: 100% }, calls: { east: { timeout: 1s } } }
  bob: { kind: client, arrivals: constant rate=1/s, keys: uniform items=1, mix: { put: 100% }, calls: { west: { timeout: 1s } } }
  east: { kind: service, data: key-value, service_time: 1ms }
  west: { kind: service, data: key-value, service_time: 100ms }
  east-relay: { kind: relay, subscribes_to: east, publishes_to: news }
  west-relay: { kind: relay, subscribes_to: west, publishes_to: news }
  news: { kind: broker, partitions: 1, initial_delay: 100ms }
  page: { kind: read-model, subscribes_to: news, projection: { service_time: 200ms } }
expect:
  - { metric: projection_lag, stat: max, of: page, at_most: 2s }
  - { metric: unfinished_age, stat: max, of: page, at_most: 2s }
