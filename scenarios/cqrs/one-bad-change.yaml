orrery: 1
title: "Poison event: a projection must stop or skip it"
patterns: [cqrs]
terms: [poison event, projection, stale read]
story: >
  A projection applies changes to a read model, and a poison event is a change that always fails. Frameworks such as
  Marten and Axon can either stop at it or skip it. A writer (clerk) updates products in a database (shop). A reader
  (visitor) queries the read model (page), which fails on every change to product 7. Retrying forever blocks all later
  changes, so every product becomes stale. Skipping leaves only product 7 out of date, but readers get no error. Both
  policies need an alert and a fix. Compare the stale reads.
result: >
  When the projection retried forever, {stops: stale_reads of visitor} of the reads were stale. When it skipped the
  poison events, {skips: stale_reads of visitor} were.
run_for: 30s
network: { preset: lan }

system:
  clerk: { kind: client, arrivals: poisson rate=50/s, keys: uniform items=50, mix: { put: 100% }, calls: { shop: { timeout: 1s } } }
  visitor: { kind: client, arrivals: poisson rate=200/s, keys: uniform items=50, mix: { get: 100% }, calls: { page: { timeout: 1s } } }
  shop: { kind: service, data: key-value, workers: 8, service_time: 1ms }
  page: { kind: read-model, follows: shop, workers: 4, service_time: 500us, projection: { poison_key: 7 } }

variants:
  - { id: stops, title: Retry forever, set: { system.page.projection.on_poison: stop } }
  - { id: skips, title: Skip the event, set: { system.page.projection.on_poison: skip } }

expect:
  - { invariants: all-shown, is: violated }
  - { metric: stale_reads, of: visitor, at_least: 80%, variant: stops }
  - { metric: stale_reads, of: visitor, at_most: 5%, variant: skips }
