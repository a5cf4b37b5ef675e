orrery: 2
title: "Poison event: a projection must stop or skip it"
patterns: [cqrs]
terms: [poison event, projection, stale read]
story: >
  A projection applies a database's changes to a read model, a copy used for queries. A poison event is a change that
  the projection always fails to apply. Frameworks such as Marten and Axon can either stop at it or skip it. A writer
  (clerk) updates products in a database (shop). A reader (visitor) queries the read model (page), which fails on
  every change to product 7. Retrying forever blocks all later changes, so every product becomes stale. Skipping
  leaves only product 7 out of date, but readers get no error. Compare the stale reads, which return outdated data.
result: >
  When the projection retried forever, {stops: stale_reads of visitor} of the reads were stale. When it skipped the
  poison events, {skips: stale_reads of visitor} were.
run_for: 30s
network: { preset: lan }

system:
  clerk: { kind: client, arrivals: poisson rate=50/s, keys: uniform items=50, mix: { put: 100% }, calls: { shop: { timeout: 1s } } }
  visitor: { kind: client, arrivals: poisson rate=200/s, keys: uniform items=50, mix: { get: 100% }, calls: { page: { timeout: 1s } } }
  shop: { kind: service, data: key-value, workers: 8, service_time: 1ms }
  page: { kind: read-model, subscribes_to: shop, workers: 4, service_time: 500us, projection: { poison_key: 7 } }

variants:
  - { id: stops, title: Retry forever, set: { system.page.projection.on_failure: block } }
  - { id: skips, title: Skip the event, set: { system.page.projection.on_failure: skip } }

expect:
  - { invariants: no-lost-writes, of: page, is: violated }
  - { metric: stale_reads, of: visitor, at_least: 80%, variant: stops }
  - { metric: stale_reads, of: visitor, at_most: 5%, variant: skips }
