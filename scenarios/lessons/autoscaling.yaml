lesson: 2
title: Why not just autoscale?
order: 13
minutes: 25
summary: More instances help only if they arrive in time, and only at the bottleneck.
goals:
  - Work out how many instances an autoscaler asks for, and when they arrive.
  - Predict when more instances or automatic restarts make an overload worse.
  - Weigh spare capacity against its cost.
  - Scale down without losing requests.
terms: [autoscaling, headroom, bottleneck, liveness probe, readiness probe, load shedding, stabilisation window, preStop]
readings:
  - title: Horizontal Pod Autoscaling (Kubernetes documentation)
    url: https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/
    about: The formula, its tolerance, and the window that delays scaling down.
  - title: Pod Lifecycle (Kubernetes documentation)
    url: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
    about: When to use each probe, and what happens in which order when a Pod is removed.

runs:
  late: { scenario: deployment/late-autoscaler, variant: late, title: A CPU target of 70%, set: { run_for: 80s } }
  headroom: { scenario: deployment/late-autoscaler, variant: headroom, title: A CPU target of 30%, set: { run_for: 80s } }
  database: { scenario: deployment/autoscaled-database, variant: uncapped, title: A shop with a database }
  probes: { scenario: deployment/liveness-cascade, variant: queued, title: Probes wait in the queue, set: { run_for: 70s } }
  direct: { scenario: deployment/liveness-cascade, variant: direct, title: Probes bypass the queue, set: { run_for: 70s } }
  # A removal loses no request here, so that this run shows only one problem.
  eager:
    scenario: systems/waves.yaml
    title: Scaling down at once
    set: { system.shop.deployment.endpoint_delay: 0s, system.shop.deployment.pre_stop: 250ms }
  patient:
    scenario: systems/waves.yaml
    title: A window of 20 s
    set: { system.shop.deployment.autoscale.scale_down.stabilization: 20s }

moments:
  rush: { at: start, plus: 20s }
  decision: { event: scaled_up, after: rush }
  help: { event: instance_listed, after: decision }
  restart: { event: liveness_failed }
  relapse: { event: liveness_failed, nth: 4, plus: 6s }
  shrink: { event: scaled_down }
  refused: { response: any, of: user, after: shrink, where: { outcome: "!= ok" } }

steps:
  - title: Open another checkout
    say: >-
      When the queues in a supermarket grow, the manager opens another checkout. An autoscaler does that for a service.
      This lesson follows the one in Kubernetes.
    table:
      - [In the supermarket, In a distributed system]
      - [A checkout, "An instance: one running copy of the service"]
      - [The manager looks at the queues now and then, The autoscaler measures the load at fixed intervals]
      - [A cashier must come from the stockroom, A new instance needs a machine and time to start]
      - [All checkouts share one line to the bank, All instances share one database]
    notes: Ask who would rather add servers than tune timeouts and breakers. Ask again at the end.

  - title: A quiet shop
    run: late
    view: stage
    from: { at: rush, minus: 3s }
    stop: { at: rush, minus: 1ms }
    say: >-
      The shop has {setting system.shop.count} instances, and each can serve 10 requests a second. On average 11 arrive,
      so the processors (CPUs) are about half busy. The cards count thousandths of a CPU: 500m is half of one.
    notes: Each instance has one core, and a request needs it for a tenth of a second.

  - title: The rush begins
    stop: rush
    say: >-
      From now on, 33 requests arrive each second. Each of the {setting system.shop.count} instances serves 10 a second,
      and rejects requests when {setting system.shop.queue.limit} are already waiting.
    ask:
      question: How many requests succeed until more instances arrive?
      choices:
        - text: All of them, only more slowly
          when: "{success_rate of user during 22s..30s} > 90%"
          feedback: A queue stores requests but serves none. These queues are full within two seconds.
        - { text: About six in ten, when: otherwise }
        - text: Almost none
          when: "{success_rate of user during 22s..30s} < 40%"
          feedback: The instances keep working at full speed, because they reject what they cannot take.
      reveal: { at: decision, minus: 1ms }
      figures: { Served since the queues filled: "{success_rate of user during 22s..30s}" }
      explanation: The shop serves 20 of every 33 requests. Rejecting the excess at once is called load shedding.
    notes: Without the limit on the queue, every request would soon wait past its timeout.

  - title: The autoscaler looks
    say: >-
      Every {setting system.shop.deployment.autoscale.period}, Kubernetes' autoscaler computes instances × CPU use ÷ target, and
      rounds up. Its target is {setting system.shop.deployment.autoscale.cpu}. The load has tripled, and the CPUs of
      both instances are fully busy.
    check: ["{decision.a} == 2", "{decision.b} == 3"]
    ask:
      question: How many instances does it ask for in total?
      choices:
        - { text: 2, feedback: "The CPU use is above the target, so the formula gives more than there are." }
        - 3
        - { text: 5, feedback: "That would suit the load. But the autoscaler sees only the CPUs, not the rejected requests." }
        - { text: 6, feedback: "The load has tripled, but a CPU cannot be more than fully busy." }
      answer: "{decision.b}"
      reveal: { at: decision, plus: 1s }
      figures: { The most that a CPU can show: 100% }
      explanation: >-
        Even {decision.a} × 100% ÷ {setting system.shop.deployment.autoscale.cpu} rounds up to only {decision.b}. A full CPU hides
        how large the overload is, so the autoscaler needs several rounds.
    notes: The autoscaler uses a mean over 15 s, which is already 15 s old when it arrives.

  - title: Help takes time
    view: [stage, instances]
    stop: { at: help, plus: 500ms }
    highlight: { nodes: "{help.node}" }
    say: >-
      {help.node} waits {setting system.shop.deployment.provision_time} for a machine, and needs
      {setting system.shop.deployment.start_time} to start. It then passes a test request, its readiness probe, and gets
      traffic. The rush began {time from rush to help} ago.
    notes: A shorter rush would be over by now. Add up the delays on the board.

  - title: Pay in advance
    compare: [late, headroom]
    view: stage
    from: rush
    stop: { at: rush, plus: 20s }
    figures:
      Served in the whole run: "{success_rate of user}"
      Cost in instance-seconds: "{instance_seconds of shop}"
    say: >-
      A lower target keeps {headroom: setting system.shop.count} instances running before the rush. This spare capacity,
      or headroom, carries the load until help arrives. You pay for each instance in every second, even on quiet days.
    check: "{headroom: success_rate of user} > {late: success_rate of user}"
    notes: If you know when the rush comes, scale up before it.

  - title: A shop with a database
    run: database
    view: stage
    from: { at: start, plus: 9s }
    stop: { at: start, plus: 14s }
    highlight: { nodes: db }
    say: >-
      In this shop, each request needs one query to a database (db). Users now send 36 requests a second, but the
      database can answer only 25: it is the bottleneck. Each waiting request holds one of the shop's workers, and this
      autoscaler adds instances when many workers are busy.
    notes: The CPUs of the shop are almost idle.

  - title: More instances, one database
    say: >-
      The autoscaler grows the shop to {setting system.shop.deployment.autoscale.max} instances. Each sends up to
      {setting system.shop.workers} queries at once, and gives up on a query after {setting system.shop.calls.db.timeout}.
      The overloaded database answers 25 a second, oldest first, even if the caller has given up.
    ask:
      question: How many requests succeed once all instances run?
      choices:
        - { text: Almost none, when: "{success_rate of user during 70s..80s} < 5%" }
        - text: Nearly all
          when: "{success_rate of user during 70s..80s} > 90%"
          feedback: More instances of the shop do not make the database faster.
        - text: 25 a second, as before
          when: otherwise
          feedback: The database does answer that many. But how long does a query wait behind 39 others?
      reveal: { at: end, minus: 100ms }
      figures: { Served in the last 10 s: "{success_rate of user during 70s..80s}" }
      explanation: >-
        Even a queue of 40 queries takes longer than the timeout, so every answer comes too late. Abandoned queries stay in
        the queue, and it keeps growing. The small shop had protected the database by rejecting the excess.
    notes: The shop costs four times as much, and serves nobody.

  - title: Protect the database
    run: { scenario: deployment/autoscaled-database, variant: uncapped }
    view: stage
    say: You cannot change the database. Make at least half of the requests succeed in the last 10 s.
    figures:
      Served in the last 10 s: "{success_rate of user during 70s..80s}"
      Cost in instance-seconds: "{instance_seconds of shop}"
    try:
      goal: ["{success_rate of user during 70s..80s} >= 50%"]
      knobs: [{ path: system.shop.deployment.autoscale.max, label: Maximum of instances, values: [8, 3, 12] }]
      hint: Each instance sends five queries at once. The database answers about 18 within one timeout.
      explanation: >-
        Three instances send at most 15 queries at once, so the answers come in time. The shop rejects the rest. Only a
        faster database, or fewer queries, could serve everybody.
    notes: Ask which earlier patterns relieve a database. A read model and shards do.

  - title: Then restart what is slow?
    run: probes
    view: [stage, instances]
    from: { at: spike, minus: 1s }
    stop: { at: spike, plus: 7s }
    say: >-
      A liveness probe is a test request. If three in a row take over
      {setting system.web.deployment.liveness_probe.timeout}, the instance is restarted. With empty caches, it is then too
      slow even for the normal load. Here a short rush has filled the queues, and the probes wait in them too.
    ask:
      question: What do the probes do to the three instances?
      choices:
        - { text: They restart them again and again, when: "{count restart} > 3" }
        - text: Nothing, because no instance is broken
          when: "{count restart} == 0"
          feedback: A probe that times out cannot tell a busy instance from a broken one.
        - text: They restart each once, which clears the overload
          when: otherwise
          feedback: A restart empties the queue. But can the slow new process keep it short?
      reveal: relapse
      explanation: >-
        A restarting instance serves nothing. It returns slow, falls behind, and fails its probes again. So the restarts go
        on after the rush has ended.
    notes: A restarted instance has cold caches. The outage now sustains itself.

  - title: Busy is not broken
    compare: [probes, direct]
    view: stage
    from: spike
    stop: { at: spike.end, plus: 30s }
    figures:
      Restarts: "{restarts of web}"
      Requests served: "{success_rate of user}"
    say: >-
      A probe that bypasses the queue asks only whether the process responds. Nothing is restarted, and the instances
      work off their queues after the rush.
    check: "{direct: restarts of web} == 0"
    notes: A liveness probe should fail only for what a restart cures, such as a deadlock.

  - title: When autoscaling is enough
    table:
      - [The problem, What helps]
      - ["The load grows over minutes or hours", Autoscaling]
      - [The load jumps within seconds, "Headroom, load shedding, or a topic that holds the work"]
      - [The database is the bottleneck, "A maximum for the autoscaler; then a cache, a read model or shards"]
      - [A service that you call hangs, A timeout and a circuit breaker]
    notes: For more, run deployment/throttled-tail, deployment/memory-crash-loop and deployment/rollout-drops.

  - title: What to remember
    points:
      - An autoscaler reacts after the load has risen. The service must survive until then.
      - More instances help only at the bottleneck. Anywhere else, they add load to it.
      - Restarting a busy instance makes an overload worse.

  # Links name a step by its number, so new steps go after the released ones.
  - title: "Part two: scaling down"
    run: eager
    view: [stage, instances]
    from: { at: first-wave.end, minus: 2s }
    stop: { at: shrink, plus: 3s }
    say: >-
      The same formula also removes instances. After a wave of customers, the CPUs of this shop were only 10% busy.
      The target is {setting system.shop.deployment.autoscale.cpu}, so the autoscaler has scaled down from {shrink.a}
      instances to {shrink.b}.
    check: ["{shrink.a} == 4", "{shrink.b} == 1"]
    notes: Scaling down is what saves the money. Ask what could go wrong.

  - title: A second wave
    view: stage
    stop: second-wave
    say: >-
      A second wave begins, with 9 requests a second for {time from second-wave to second-wave.end}. One instance serves
      5 a second, and a new one needs {setting system.shop.deployment.start_time} to start. Four instances carried the first
      wave without an error.
    ask:
      question: How much of the second wave is served?
      choices:
        - text: All of it, like the first wave
          when: "{success_rate of user during second-wave} > 90%"
          feedback: The instances that served the first wave are gone.
        - { text: A little over half, when: otherwise }
        - text: Almost none of it
          when: "{success_rate of user during second-wave} < 45%"
          feedback: The remaining instance works at full speed, and rejects the rest.
      reveal: { at: second-wave.end, plus: 3s }
      figures: { Served in the second wave: "{success_rate of user during second-wave}" }
      explanation: Removing an instance takes a moment, but getting it back is slow. The new one is ready after the wave has passed.
    check: ["{success_rate of user during second-wave} > 50%", "{success_rate of user during second-wave} < 65%"]
    notes: Growing and shrinking in turn is called flapping.

  - title: Wait before scaling down
    compare: [eager, patient]
    view: stage
    from: first-wave.end
    stop: { at: second-wave.end, minus: 1s }
    figures:
      Served in the second wave: "{success_rate of user during second-wave}"
      Instance-seconds in the whole run: "{instance_seconds of shop}"
    say: >-
      With a stabilisation window, the autoscaler follows the highest size that it has computed within that time. A short
      lull then removes nothing, but you pay for idle instances. In Kubernetes, this window is five minutes by default.
    check: "{patient: success_rate of user during second-wave} == 100%"
    notes: The window should outlast the usual pause between two waves.

  - title: An instance leaves
    run: patient
    view: stage
    from: { at: shrink, minus: 3s }
    stop: { at: shrink, minus: 1ms }
    say: >-
      The waves are over, and the autoscaler is about to remove instances. Each of them finishes the requests that it has,
      and exits. Callers learn of a removal {setting system.shop.deployment.endpoint_delay} later.
    ask:
      question: What happens to the requests that are sent in the meantime?
      choices:
        - { text: Some are refused, when: "{count refused} > 0" }
        - text: All succeed, since the load is low
          when: "{count refused} == 0"
          feedback: There is enough capacity. But which instances do the callers still choose from?
        - text: They wait until a new instance starts
          when: otherwise
          feedback: No instance is starting, and a process that has exited has no queue.
      reveal: { at: shrink, plus: 3s }
      figures: { Requests refused: "{count refused}" }
      explanation: >-
        Callers still send requests to instances that have exited. A delayed shutdown keeps an instance serving until every
        caller knows. In Kubernetes, you put that pause in a preStop hook.
    check: "{count refused} > 0"
    notes: Every rolling update has the same race. deployment/rollout-drops shows it.

  - title: Shrink without an error
    run: { scenario: systems/waves.yaml }
    view: stage
    say: Serve every request of both waves and of the quiet times, for at most 270 instance-seconds.
    figures:
      Requests served: "{success_rate of user}"
      Cost in instance-seconds: "{instance_seconds of shop}"
    try:
      goal: ["{success_rate of user} == 100%", "{instance_seconds of shop} <= 270"]
      knobs:
        - { path: system.shop.deployment.autoscale.scale_down.stabilization, label: Stabilisation window, values: [0s, 20s, 5min] }
        - { path: system.shop.deployment.pre_stop, label: Delay of the shutdown, values: [0s, 4s] }
      hint: Requests fail for two reasons. One knob is for the second wave, and the other for each removal.
      explanation: >-
        The window bridges the pause between the waves, and ends soon enough to save money. The delay outlasts the time
        that callers need to learn of a removal.
    notes: With a window of five minutes, nothing is removed in this run. That is safe, but saves nothing.

  - title: The same in Kubernetes
    say: Grow early, shrink late, and let an instance serve until its callers know that it is leaving.
    table:
      - [In this lesson, In Kubernetes]
      - [An instance, A Pod]
      - [The autoscaler, "The HorizontalPodAutoscaler, which looks every 15 s by default"]
      - [The target for the CPU, "averageUtilization, a percentage of the CPU that a Pod requests"]
      - [The stabilisation window, behavior.scaleDown.stabilizationWindowSeconds]
      - [The delayed shutdown, "A preStop hook, which runs before the process is told to stop"]
    notes: A scenario accepts these names too. The manual lists them under Deployments.
