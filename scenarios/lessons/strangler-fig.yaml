lesson: 2
title: Strangler fig
pattern: strangler-fig
order: 4
minutes: 18
exercise: strangler-fig
summary: Replace an old system one route at a time, while it stays in service and each move can be undone.
goals:
  - Name the stages by which a route leaves a monolith.
  - Predict who is affected by a bug at each stage.
  - Decide from a canary's results whether to roll back.
terms: [monolith, big-bang migration, facade, route, shadow traffic, canary, rollback, strangler fig, change data capture]
readings:
  - title: Strangler Fig pattern (Azure Architecture Center)
    url: https://learn.microsoft.com/en-us/azure/architecture/patterns/strangler-fig
    about: The phases of a migration behind a facade, and when the pattern does not fit.
  - title: Scientist (GitHub)
    url: https://github.com/github/scientist
    about: A library that runs old and new code side by side, with advice on judging mismatches.
  - title: Debezium Features (Debezium documentation)
    url: https://debezium.io/documentation/reference/stable/features.html
    about: What change data capture from a log offers over polling and dual writes.

runs:
  big-bang:
    scenario: systems/routes.yaml
    title: Everything at once
    set: { system.migration.plan: retired, system.migration.max_concurrent: 3, system.catalog.error_rate: 100% }
  smooth: { scenario: systems/routes.yaml, title: Route by route }
  canary:
    scenario: systems/routes.yaml
    title: A long canary stage
    set:
      system.migration.plan: 50%, primary
      system.migration.guards.requests: 1000
      system.client.keys: uniform items=12
  shadow-bug:
    scenario: systems/routes.yaml
    title: A broken service in the shadow
    set: { system.catalog.error_rate: 100%, run_for: 6s }
  canary-bug:
    scenario: systems/routes.yaml
    title: A canary first
    set: { system.migration.plan: "50%, primary, retired", system.catalog.error_rate: 100% }
  doubtful:
    scenario: systems/routes.yaml
    title: A service that sometimes fails
    set:
      system.migration.plan: 50%, primary
      system.migration.interval: 3s
      system.migration.guards.errors: 30%
      system.migration.guards.requests: 2
      system.catalog.error_rate: 30%
      system.client.arrivals: constant rate=14/s
  monolith-down:
    scenario: systems/routes.yaml
    title: The monolith crashes
    set: { system.migration.plan: "50%, primary", system.migration.guards.requests: 1000, run_for: 8s }
    faults: [{ id: crash, at: 3050ms, crash: monolith }]

moments:
  shadow: { event: route_shadowed }
  split: { event: route_split }
  switched: { event: route_switched }
  retired: { event: route_retired }
  rollback: { event: route_rolled_back }
  failure: { response: any, where: { outcome: "!= ok" } }
  late-failure: { response: any, where: { outcome: "!= ok" }, after: { at: rollback, plus: 100ms } }
  service-error: { event: error_answered, of: catalog }
  to-new: { event: passed_to_new, where: { peer: catalog-1 } }
  early-user: { event: passed_to_old, where: { peer: catalog-1 } }
  visit: { message: Call, after: { at: split, plus: 50ms }, where: { key: "{early-user.b}", peer: facade-1 } }
  return: { message: Call, after: visit, where: { key: "{visit.key}", peer: facade-1 } }
  check: { event: step_judged, where: { a: "!= 0" } }
  counted-error: { event: error_answered, of: catalog, before: { at: check, minus: 3s } }
  late-request: { request: any, after: crash }
  late-success: { response: any, after: late-request, where: { outcome: ok } }
  late-canary-user: { event: passed_to_new, after: crash, where: { peer: catalog-1 } }

steps:
  - title: The strangler fig tree
    say: A strangler fig grows around a living tree, root by root. When the old tree dies, the fig stands by itself.
    table:
      - [In the forest, In a system]
      - [The old tree, "The monolith: one large program that does everything"]
      - [One root of the fig, A new service that takes over one function]
      - [The tree lives on meanwhile, The monolith keeps serving users]
      - [A fig cannot grow backwards, "Not so here: every step but the last can be undone"]
    notes: Martin Fowler named the pattern after the figs that he saw in Australia. Unlike a fig, a migration can also stall.

  - title: The big bang
    run: big-bang
    from: start
    stop: end
    figures: { Requests failed: "{count failure}" }
    say: >-
      A team rewrites the whole shop, switches over in one night and removes the old code. The new catalog has a bug,
      and there is no way back.
    check: ["{count failure} > 15", "{count rollback} == 0"]
    notes: This is a big-bang migration. All the risk falls on one day, and nothing is learned before it.

  - title: First, a facade
    run: smooth
    from: start
    stop: { at: shadow, minus: 1ms }
    highlight: { labels: facade }
    say: >-
      Start again, and put a proxy in front of the monolith: the facade. It sorts requests by route, the part of the
      shop that they address, and for now sends them all to the monolith.
    notes: Users notice nothing. From now on, moving a route is a change of configuration, and no client needs an update.

  - title: Shadow traffic
    stop: { at: split, minus: 1ms }
    highlight: { labels: shadow copies }
    say: >-
      The facade also sends copies of the /catalog requests to the new service, and the responses are compared: shadow
      traffic. Copy only reads, or a customer could be charged twice.
    notes: Real requests find cases that no test has.

  - title: A bug in the shadow
    run: shadow-bug
    from: start
    stop: { at: shadow, plus: 10ms }
    highlight: { nodes: catalog }
    say: Suppose that the new catalog service fails every request that it gets. Shadow traffic has just begun.
    ask:
      question: Which users see an error?
      context: >-
        A facade sends each /catalog request to a monolith, and a copy to a new service as shadow traffic. The new
        service fails every request.
      choices:
        - { text: No user at all, when: "{count failure} == 0" }
        - text: All users of /catalog
          when: "{count failure} >= {count service-error}"
          feedback: The new service gets only copies. Whose response goes back to the user?
        - text: About half of them
          when: ["{count failure} > 0", "{count failure} < {count service-error}"]
          feedback: The facade does not choose between the responses. It always returns the same side's.
      reveal: { at: rollback, minus: 1ms }
      figures: { Errors of the new service: "{count service-error}", Errors that users saw: "{count failure}" }
      explanation: >-
        Users get the monolith's response. The new service failed {count service-error} times, and only the team knows.
    check: "{count service-error} > 0"
    notes: This is the cheapest place to find a bug.

  - title: The canary
    run: smooth
    stop: { at: switched, minus: 1ms }
    highlight: { nodes: catalog }
    say: >-
      With a correct service the responses match, so {split.a}% of the route's users now get their response from it.
      This trial is called a canary.
    notes: Miners took a canary along to warn them of gas. A real rollout starts nearer 1%, but we have few users.

  - title: Who gets the canary?
    run: canary
    from: split
    stop: { at: return, minus: 1ms }
    say: >-
      The facade hashes the user's id to a number below 100, and sends numbers below {split.a} to the new service. The
      last /catalog request of user {visit.key} was served by {visit.node}.
    ask:
      question: The canary grows to 80%. Who then serves user {visit.key}?
      context: >-
        A facade hashes each user's id to a number below 100, and sends numbers below the canary's percentage to
        catalog-1 and the rest to monolith-1. At {split.a}%, user {visit.key} was served by {visit.node}.
      choices:
        - { text: Certainly monolith-1, feedback: The threshold rises past some users' numbers. }
        - text: Certainly catalog-1
          when: "{return.node} == catalog-1"
          feedback: The user's number is at least {split.a}. Is it below 80?
        - text: It depends on the hash
          when: "{return.node} == monolith-1"
          feedback: The user's number is below {split.a}, so it is below 80 too.
        - { text: Each of them for some requests, feedback: "The facade divides the users, not the single requests." }
      reveal: return
      highlight: { nodes: "{return.node}" }
      explanation: >-
        The user's number is fixed, so for now {return.node} serves all their requests. A rising percentage moves
        some users to the new service, and none back.
    check: "{return.node} == {visit.node}"
    notes: Ask what a shopper would see if every click went to a random side.

  - title: Cutover
    run: smooth
    stop: { at: retired, minus: 1ms }
    highlight: { labels: /catalog }
    say: >-
      The canary is healthy, so all users of the route move: the cutover. The new service is now primary, and the
      old code stays on standby.
    notes: Some bugs appear only under the full load, or at the end of the month.

  - title: Retire, and repeat
    stop: { event: route_shadowed, nth: 2, plus: 500ms }
    say: >-
      The old /catalog code is retired, the one step that cannot be undone. That route is now migrated, and the next
      begins. No request has failed.
    check: "{count failure} == 0"
    notes: Start with a route that is easy to separate.

  - title: Judging a canary
    run: doubtful
    from: split
    stop: { at: check, minus: 3s }
    say: >-
      A controller checks each canary, and returns the users to the monolith if more than
      {setting system.migration.guards.errors} of its responses fail: a rollback. Its next check covers
      the {check.c} responses so far, of which {count counted-error} failed.
    ask:
      question: What does the controller do?
      context: >-
        A controller rolls a canary back if more than {setting system.migration.guards.errors} of its responses fail,
        and otherwise advances it. Its report lists {check.c} responses, of which {count counted-error} failed.
      choices:
        - { text: It advances the route, when: "{check.a} == 1", feedback: The share of failures decides. }
        - { text: It rolls the route back, when: "{check.a} == 2", feedback: The share of failures decides. }
        - { text: It rolls all three routes back, feedback: Each route is judged and moved on its own. }
      reveal: { at: check, plus: 10ms }
      figures: { Failed in the checked period: "{count counted-error} of {check.c} ({100% * count counted-error / check.c})" }
      explanation: >-
        A share of {count counted-error} in {check.c} is {100% * count counted-error / check.c}, against a limit of
        {setting system.migration.guards.errors}. With so few responses the verdict is largely luck, so a real canary
        runs much longer.
    notes: The service's true error rate equals the limit. Other seeds give the other verdict.

  - title: A broken canary
    run: canary-bug
    from: start
    stop: { at: split, plus: 10ms }
    say: This team has skipped the shadow stage. Its canary gets {split.a}% of the users of /catalog, and fails every request.
    ask:
      question: Which requests fail?
      context: >-
        A shop has three routes. A new service gets {split.a}% of the users of /catalog as a canary, and fails every
        request. A controller checks its error rate every {setting system.migration.interval} and can roll it back.
      choices:
        - text: Only the canary's, until the rollback
          when: ["{count failure} == {count to-new}", "{count late-failure} == 0"]
        - text: Only the canary's, until the bug is fixed
          when: "{count late-failure} > 0"
          feedback: The monolith still has the route, so the users need not wait for a fix.
        - text: All requests for /catalog, until the rollback
          when: "{count failure} > {count to-new}"
          feedback: The other users of the route never left the monolith.
      reveal: { at: rollback, plus: 500ms }
      figures: { Requests failed: "{count failure}", Rolled back after: "{time from split to rollback}" }
      explanation: >-
        Only the canary's users are affected, and only for the {time from split to rollback} until the rollback. A
        canary limits both who is hurt and for how long.
    notes: The extent of the damage is often called the blast radius.

  - title: The same bug, two migrations
    compare: [big-bang, canary-bug]
    from: start
    stop: end
    figures: { Requests failed: "{count failure}" }
    say: >-
      The bug fails {big-bang: count failure} requests after the big bang, and more every second. With a canary and a
      way back, it fails {canary-bug: count failure}.
    check: "{canary-bug: count failure} < {big-bang: count failure}"
    notes: The pattern does not prevent bugs. It makes them cheap.

  - title: Plan the rollout
    run: { scenario: systems/routes.yaml, set: { system.catalog.error_rate: 100%, run_for: 8s } }
    say: The new catalog service is still broken. Choose the stages so that no user sees an error.
    figures: { Requests failed: "{count failure}" }
    try:
      goal: "{count failure} == 0"
      knobs:
        - path: system.migration.plan
          label: Stages
          values: [retired, "primary, retired", "shadow, 50%, primary, retired", "50%, primary, retired"]
      hint: Primary means that all users move while the monolith is on standby. In which stage does no user move?
      explanation: >-
        Standby limits how long a bug hurts, and a canary limits whom. Only shadow traffic finds it before any user does.
    notes: Compare the failures of all four plans.

  - title: The monolith crashes
    run: monolith-down
    from: split
    stop: crash
    say: All three new services are running, and the canary of /catalog is healthy. Now the monolith crashes.
    ask:
      question: Which requests still succeed?
      context: >-
        A facade sends {split.a}% of the users of /catalog to a new service as a canary. New services for the other two
        routes are running, but their migration has not begun. The monolith crashes.
      choices:
        - text: Those of all three routes
          when: "{count failure} == 0"
          feedback: A running service gets no traffic until its route is moved.
        - text: Those of all users of /catalog
          when: "{count late-success} > {count late-canary-user}"
          feedback: The facade divides the users by its rule. It does not send the others to an untested service.
        - text: Those of the canary's users
          when: ["{count late-success} > 0", "{count late-success} <= {count late-canary-user}"]
        - { text: None, when: "{count late-success} == 0", feedback: The canary's requests never touch the monolith. }
      reveal: end
      figures: { Succeeded since the crash: "{count late-success} of {count late-request}" }
      explanation: >-
        Only the canary's users have left the monolith. Until the last route has moved, the shop depends on the old
        system, the new one and the facade.
    notes: Ask what a crash of the facade would do. It would stop even the routes that the migration has not touched.

  - title: Moving the data
    say: >-
      A route's data must move too, while users write to it. Copying the existing keys is called the backfill, and a
      careless one breaks linearizability.
    table:
      - [What happens, Old store, New store]
      - [The backfill reads the price from the old store, "10", none]
      - [A user's write of 12 goes to the new store and is confirmed, "10", "12"]
      - [The backfill writes what it read, "10", "10: the confirmed write is lost"]
    notes: The reverse race exists too. A write that is still on its way to the old store misses the copy.

  - title: A safe move
    say: Each key has one owner at any time, and the facade changes it in this order.
    points:
      - Save the order to migrate on disk, so that the facade resumes after a crash.
      - Lock the key, so that new requests wait, and let its writes in flight finish.
      - Copy it only if the new store does not have it yet. A repeated copy is then harmless.
      - Send the waiting requests to the new store. Backfill the keys that nobody asks for in the same way.
    notes: The homework is this procedure.

  - title: The cost, and when not to use it
    say: Use it for a large system that must stay in service. A small one is cheaper to rewrite and switch at once.
    points:
      - You run and pay for two systems, often for years.
      - Data is the hard part. A rollback works only if the monolith has the new service's writes.
      - Every request must pass through the facade, a single point of failure unless you run several instances.
      - A migration that stops halfway leaves you with both systems for good.
    notes: strangler-fig/way-back shows a rollback that loses writes.

  - title: Real systems
    table:
      - [Tool, Its part]
      - [nginx, "A facade; split_clients divides users by a hash, and mirror sends shadow traffic but discards its responses"]
      - [Envoy, "A facade with weighted routes and mirroring, which compares no responses either"]
      - [Flagger, A controller for Kubernetes that advances or rolls back a canary by its metrics]
      - [Scientist, GitHub's library that runs old and new code and compares the results]
      - [Debezium, "Change data capture: it reads every change from one store's log, so that the other store can follow"]
    notes: For more, run strangler-fig/whole-shop, strangler-fig/found-by-shadow and strangler-fig/half-written.

  - title: What to remember
    points:
      - A facade lets you move one route at a time.
      - The stages are shadow, canary, cutover and retirement. Each risks more than the one before.
      - Keep the way back open until the new service has proved itself.
