lesson: 2
title: Circuit breaker
pattern: circuit-breaker
order: 2
minutes: 18
exercise: circuit-breaker
summary: Stop calling a service that keeps failing, so that its failure does not become yours.
goals:
  - Explain how one slow service takes down its callers.
  - Predict when a breaker opens, and when it closes again.
  - Weigh a quick reaction against false alarms.
terms: [cascading failure, fallback, circuit breaker, sliding window, failure rate threshold, half-open, probe call, false trip,
  bulkhead]
readings:
  - title: Circuit Breaker pattern (Azure Architecture Center)
    url: https://learn.microsoft.com/en-us/azure/architecture/patterns/circuit-breaker
    about: The three states, and how a breaker works together with retries and timeouts.
  - title: Bulkhead pattern (Azure Architecture Center)
    url: https://learn.microsoft.com/en-us/azure/architecture/patterns/bulkhead
    about: How separate pools keep one slow service from using up all of a caller's resources.

runs:
  unprotected: { scenario: systems/cascade.yaml, title: Without a breaker }
  protected:
    scenario: systems/cascade.yaml
    title: With a breaker
    set: { system.shop.calls.reviews.breaker: { window: { calls: 4 }, wait_open: 4s, half_open_calls: 1 } }
  breaker:
    scenario: systems/breaker.yaml
    title: An outage
    faults:
      - { id: early-error, at: 110ms..900ms, outage: reviews, for: 200ms }
      - { id: late-error, at: 1110ms..1790ms, outage: reviews, for: 200ms }
      - { id: outage, at: 2100ms, outage: reviews }
      - { id: repair, at: 4700ms..5700ms, heal: reviews }
  short:
    scenario: systems/breaker.yaml
    title: A short outage
    faults: [{ id: outage, at: 2100ms, outage: reviews, for: 1200ms }]
  flaky:
    scenario: systems/breaker.yaml
    title: A small window
    set:
      system.shop.arrivals: constant rate=10/s
      system.shop.calls.reviews.breaker.window.calls: 4
      system.reviews.error_rate: 25%
      run_for: 10s
  flaky-unprotected:
    scenario: systems/breaker.yaml
    set:
      system.shop.arrivals: constant rate=10/s
      system.reviews.error_rate: 25%
      run_for: 10s
    faults: [{ at: 1ms, set-breaker: shop, call: reviews, state: disabled }]

moments:
  first: { response: any }
  first-request: { request: any }
  second-request: { request: any, nth: 2 }
  early-failure: { response: any, before: outage, where: { outcome: failed } }
  opened: { event: breaker_opened }
  fatal-failure: { event: error_answered, after: outage, before: opened }
  rejection: { event: breaker_refused }
  rejected: { response: any, after: opened, where: { number: "{rejection.a}" } }
  probing: { event: breaker_probing }
  probe-1: { event: attempted, after: probing }
  probe-2: { event: attempted, after: probing, nth: 2 }
  probe-3: { event: attempted, after: probing, nth: 3 }
  verdict: { state: breaker, after: probe-3 }
  failed-probe: { event: error_answered, after: probing, before: verdict }
  closed: { event: breaker_closed }
  needless: { event: breaker_refused, after: outage.end }
  false-trip: { event: breaker_opened, before: outage }
  true-trip: { event: breaker_opened, after: outage }

steps:
  - title: The fuse box
    say: A faulty heater trips a circuit breaker, which protects the rest of the house. Later you try the switch again.
    table:
      - [In the house, In a distributed system]
      - [The current, Calls to another service]
      - [A faulty heater, That service fails or hangs]
      - [A closed circuit lets current flow, A closed breaker lets calls pass]
      - [An open circuit stops it, An open breaker rejects calls]
      - [You reset the switch by hand, "Not so here: the breaker tries a few test calls by itself"]
    notes: A breaker repairs nothing.

  - title: A shop with reviews
    run: unprotected
    view: stage
    from: start
    stop: { at: hang, minus: 50ms }
    highlight: { nodes: shop }
    say: >-
      For each page, one of the shop's {setting system.shop.workers} workers calls the reviews service and waits. If the
      call fails, the shop shows the page without reviews: a fallback.
    notes: A worker is a thread. A page takes {first.latency}. With a timeout and a fallback, this design looks safe.

  - title: The reviews service hangs
    stop: hang
    highlight: { nodes: reviews }
    say: >-
      Each call now holds one of the shop's {setting system.shop.workers} workers until its timeout of
      {setting system.shop.calls.reviews.timeout}. A visitor arrives every {time from first-request to second-request}.
    ask:
      question: How many visitors still get a page?
      context: >-
        A shop has {setting system.shop.workers} workers and a short queue. For each page, a worker waits for a reviews
        service, and shows the page without reviews after a timeout of {setting system.shop.calls.reviews.timeout}. The
        service hangs. A visitor arrives every {time from first-request to second-request}.
      choices:
        - text: All of them, without reviews
          when: "{success_rate of visitor during hang} > 95%"
          feedback: The fallback works. But how long is a worker busy before it can use it?
        - text: Fewer than half
          when: ["{success_rate of visitor during hang} > 20%", "{success_rate of visitor during hang} < 50%"]
        - text: None
          when: "{success_rate of visitor during hang} < 5%"
          feedback: After each timeout, a worker does serve its page and becomes free.
      reveal: { at: end, minus: 100ms }
      figures: { Pages served since the hang: "{success_rate of visitor during hang}" }
      explanation: >-
        Each of the {setting system.shop.workers} workers finishes one page per timeout, so only
        {success_rate of visitor during hang} of the visitors get one. The failure has spread to the caller: a cascading
        failure.
    notes: An optional feature has taken down the shop. A slow service is more dangerous than one that fails at once.

  - title: "Closed: calls pass"
    run: breaker
    from: start
    stop: { response: any, nth: 3 }
    highlight: { labels: closed }
    say: >-
      A circuit breaker is a switch inside the caller. Normally it is closed: calls pass, and it records whether each
      one succeeds.
    notes: We look at the shop's calls alone now. The breaker is a few lines of code, not another server.

  - title: The sliding window
    stop: { at: outage, minus: 1ms }
    say: >-
      The breaker remembers the last {opened.a} calls, its sliding window. It opens when at least
      {setting system.shop.calls.reviews.breaker.failure_rate} of them have failed, the failure rate threshold.
    check: "{count early-failure} == 2"
    notes: Two failures are not enough, since every service fails now and then. Each new call pushes the oldest one out.

  - title: An outage begins
    stop: outage
    say: From now on every call fails. Remember that each new call pushes the oldest out of the window.
    ask:
      question: How many more calls must fail before the breaker opens?
      context: >-
        A breaker opens when at least {setting system.shop.calls.reviews.breaker.failure_rate} of the last {opened.a}
        calls have failed. Of calls 1 to {opened.a}, only calls {all early-failure.number} failed. From now on every
        call fails.
      choices:
        - { text: 1, feedback: One more failure is still below the threshold. }
        - { text: 3, feedback: Three are enough only if both earlier failures are still in the window. }
        - { text: 4, feedback: It takes four if one of the earlier failures slides out meanwhile. }
        - { text: 5, feedback: Earlier failures count for as long as they are in the window. }
        - { text: 10, feedback: "The threshold is a share of the window, not all of it." }
      answer: "{count fatal-failure}"
      reveal: opened
      explanation: >-
        After {count fatal-failure} more, the window holds {opened.b} failures in {opened.a} calls:
        {count fatal-failure} from the outage and {opened.b - count fatal-failure} from before.
    notes: Cover the leftmost cell with your hand for each new call.

  - title: "Open: calls are rejected"
    highlight: { labels: open }
    say: The breaker has opened. The shop is about to make its next call.
    ask:
      question: How long does the shop wait for the result?
      context: >-
        A caller's circuit breaker has just opened, and stays open for
        {setting system.shop.calls.reviews.breaker.wait_open}. The timeout of a call is
        {setting system.shop.calls.reviews.timeout}. The caller makes another call.
      choices:
        - { text: Not at all, when: "{rejected.latency} < 1us" }
        - text: Until its timeout
          when: "{rejected.latency} == {setting system.shop.calls.reviews.timeout}"
          feedback: No request is sent, so there is no response to wait for.
        - text: Until the breaker closes
          when: "{rejected.latency} > 1s"
          feedback: A breaker does not queue calls. Waiting is what it exists to prevent.
      reveal: { event: breaker_refused, nth: 4 }
      explanation: >-
        An open breaker rejects the call without sending it, which is called failing fast. The worker stays free, and
        the failing service gets a rest.
    notes: Point at the counters. Rejected calls go up, and the calls that reach the service do not.

  - title: "Half-open: testing"
    stop: probing
    highlight: { labels: half-open }
    say: >-
      An open breaker gets no news, so it must try. The first call after a wait of
      {setting system.shop.calls.reviews.breaker.wait_open} makes it half-open, and it lets
      {setting system.shop.calls.reviews.breaker.half_open_calls} probe calls through.
    notes: Ask why it does not simply close. The full load could knock over a service that has barely recovered.

  - title: The verdict of the probes
    say: >-
      The service works from {repair.time} on. The probes reach it at {probe-1.time}, {probe-2.time} and {probe-3.time}.
    ask:
      question: What does the breaker do after the third probe?
      context: >-
        A half-open breaker sends probes at {probe-1.time}, {probe-2.time} and {probe-3.time}. It applies its failure
        rate threshold of {setting system.shop.calls.reviews.breaker.failure_rate} to them. The service fails every call
        before {repair.time} and none after.
      choices:
        - { text: It closes, when: "{verdict.value} == closed", feedback: "{count failed-probe} of the probes came before the repair." }
        - { text: It opens again, when: "{verdict.value} == open", feedback: "{count failed-probe} of the probes came before the repair." }
        - text: It stays half-open and sends more probes
          when: "{verdict.value} == half_open"
          feedback: The number of probes is fixed. After the last one, the breaker decides.
      reveal: verdict
      explanation: >-
        Of the three probes, {count failed-probe} failed. Two or more reach the threshold and reopen the breaker, and
        fewer close it, so it is now {verdict.value}. A simpler breaker lets one probe decide.
    notes: These are the rules of resilience4j. Some libraries send one probe, and reopen if it fails.

  - title: The whole cycle
    view: [stage, breaker]
    from: outage
    stop: end
    say: >-
      The breaker opened {time from outage to opened} into the outage, and closed {time from repair to closed} after the
      repair. Nobody had to operate it.
    notes: The band shows the breaker's state over time. Each bar below it is a call.

  - title: Back to the shop
    compare: [unprotected, protected]
    view: stage
    from: hang
    stop: { at: end, minus: 100ms }
    figures:
      Served since the hang: "{success_rate of visitor during hang}"
      Median wait: "{p50 latency of visitor during hang}"
    say: >-
      While the reviews service hangs, the breaker raises the pages served from
      {unprotected: success_rate of visitor during hang} to {protected: success_rate of visitor during hang}. The shop
      goes straight to its fallback.
    check: "{protected: success_rate of visitor during hang} > 85%"
    notes: Ask why it is not 100%. The first calls must time out before the breaker knows anything.

  - title: The breaker outlasts the outage
    run: short
    from: outage
    stop: outage.end
    say: >-
      This outage is over at {outage.end.time}. The breaker opened at {opened.time} and stays open for
      {setting system.shop.calls.reviews.breaker.wait_open}.
    ask:
      question: The shop calls every {time from first-request to second-request}. How many more calls are rejected?
      context: >-
        A breaker opened at {opened.time} and stays open for {setting system.shop.calls.reviews.breaker.wait_open}. The
        service has been healthy since {outage.end.time}. The next call is at {needless.time}.
      choices:
        - { text: None, when: "{count needless} == 0", feedback: "The breaker sends no calls, so it cannot know of the repair." }
        - { text: Three, when: "{count needless} == 3", feedback: "That is the number of probes, and those are not rejected." }
        - { text: About nine, when: ["{count needless} >= 8", "{count needless} <= 10"] }
        - { text: About twenty, when: "{count needless} > 15", feedback: Divide the remaining wait by the time between calls. }
      reveal: probing
      figures: { Rejected after the outage: "{count needless}" }
      explanation: >-
        The breaker rejects {count needless} more calls, which would have succeeded. A shorter wait loses fewer, but
        probes a failing service more often.
    notes: This is the first price of a breaker. It makes every outage a little longer.

  - title: A false alarm
    run: flaky
    from: start
    stop: opened
    say: >-
      This service has no outage, but each call has a {setting system.reviews.error_rate} chance of failing. In a window
      of only {opened.a} calls, bad luck reaches the threshold: a false trip.
    notes: Two failures in four calls say very little about the true failure rate.

  - title: A breaker can do harm
    view: [stage, breaker]
    stop: end
    figures:
      Succeeded with this breaker: "{success_rate of shop}"
      Without a breaker: "{flaky-unprotected: success_rate of shop}"
    say: >-
      Only {success_rate of shop} of the calls succeed. Without a breaker, {flaky-unprotected: success_rate of shop}
      would.
    check: "{success_rate of shop} < {flaky-unprotected: success_rate of shop}"
    notes: The breaker has turned a partial failure into periods of total failure.

  - title: Tune the breaker
    run:
      scenario: systems/breaker.yaml
      set: { system.shop.arrivals: constant rate=10/s, system.reviews.error_rate: 25%, run_for: 11s }
      faults: [{ id: outage, at: 9s, outage: reviews }]
    view: [stage, breaker]
    say: >-
      The same service has a real outage from {outage.time}. Make the breaker open within {time from outage to end} of
      that, and never before.
    figures: { False trips: "{count false-trip}", Opens after: "{time from outage to true-trip}" }
    try:
      goal: ["{count false-trip} == 0", "{count true-trip} > 0"]
      knobs:
        - { path: system.shop.calls.reviews.breaker.window.calls, label: Window, values: [4, 20, 80] }
        - { path: system.shop.calls.reviews.breaker.failure_rate, label: Threshold, values: [50%, 75%] }
      hint: A large window averages out bad luck, but takes many calls to fill with failures.
      explanation: >-
        The window must be large enough to average out random errors, and small enough to react in time. The threshold
        belongs well above the normal failure rate.
    notes: A setting can pass by luck. Another seed shows which ones are reliable.

  - title: The cost, and when not to use it
    say: Use a breaker where waiting ties up something scarce, and the caller has something better to do.
    points:
      - It rejects some calls that would have succeeded.
      - It needs a timeout. A call that never ends is never counted.
      - Until it opens, slow calls still hold workers. A bulkhead limits how many may wait for one service at once.
      - With few calls, the window fills too slowly to be of use.
      - If one replica of many fails, route around that replica instead of cutting off the whole service.
    notes: Ask for a fallback for reviews, and then for payments. Sometimes the best one is a quick, honest error.

  - title: Real systems
    table:
      - [System, What it offers]
      - [resilience4j (Java), "These rules; by default a window of 100 calls, a 50% threshold and a wait of 60 s"]
      - [Hystrix (Java), "Netflix's library, no longer developed; a window of time and a single probe"]
      - [Polly (.NET), A breaker that combines with retries and timeouts]
      - [Envoy, "Its \"circuit breakers\" are limits on requests; its outlier detection is closer to this pattern"]
    notes: For more, run circuit-breaker/cascade, circuit-breaker/slow-not-failing and circuit-breaker/endpoint-or-target.

  - title: What to remember
    points:
      - Waiting for a slow service uses up the caller's workers.
      - Closed counts failures, open rejects at once, and half-open tests with a few probes.
      - A breaker protects the caller. It does not make the failed calls succeed.
