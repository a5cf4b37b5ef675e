orrery: 2
title: "Shadow traffic: finding wrong responses before users do"
patterns: [strangler-fig]
terms: [shadow traffic, response comparison, response noise]
story: >
  Shadow traffic tests a new service on copies of real requests. Response comparison, as in Twitter's Diffy, checks
  its responses against the old service's. The new service (prices) is wrong for 1% of the products. Even correct
  responses to the same request differ 1% of the time, for example in a timestamp. To measure this response noise, a
  proxy (facade) sends each request from the clients (shopper) twice to the old service (old-prices), as well as to
  the new one. A controller (migration) cancels the rollout when mismatches between the two services clearly exceed
  the noise. Without shadow traffic, the controller sees no failed requests and continues, so users receive wrong
  prices.
result: >
  With shadow traffic, {with-shadow: answers_differ of facade} of the responses differed against noise of
  {with-shadow: answer_noise of facade}. The route was rolled back before it served any user. Without shadow traffic,
  users received {no-shadow: wrong_answers of facade} wrong prices.
run_for: 60s
network: { preset: lan }

system:
  shopper: { kind: client, count: 4, arrivals: poisson rate=100/s, keys: uniform items=4000, operation: price, calls: { facade: { timeout: 1s } } }
  facade:
    kind: facade
    noise: 1%
    translation: { wrong: 1% }
    calls: { old-prices: { timeout: 800ms }, prices: { timeout: 800ms } }
  migration:
    kind: migration
    plan: shadow, 5%, 50%, retired
    guards: { differences: { tolerated: 0.3% } }  # the default, 1%, would tolerate this bug
  old-prices: { kind: service, workers: 32, service_time: exponential mean=10ms }
  prices: { kind: service, workers: 16, service_time: exponential mean=4ms }

variants:
  - { id: with-shadow, title: Shadow stage first, set: {} }
  - { id: no-shadow, title: Canary only, set: { system.migration.plan: '5%, 50%, retired' } }

knobs:
  - { path: system.facade.translation.wrong, label: Incorrect products, range: 0%..10% }
  - { path: system.facade.noise, label: Response noise, range: 0%..20% }

expect:
  - { invariants: all }
  - { metric: success_rate, of: shopper, at_least: 99.9% }
  - { metric: wrong_answers, of: facade, is: 0, variant: with-shadow }
  - { metric: rollbacks, of: migration, is: 1, variant: with-shadow }
  - { metric: new_share, of: facade, is: 0%, variant: with-shadow }
  - { metric: wrong_answers, of: facade, at_least: 50, variant: no-shadow }
  - { metric: rollbacks, of: migration, is: 0, variant: no-shadow }

show: { claim: wrong_answers of facade }
