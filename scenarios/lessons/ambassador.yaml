lesson: 2
title: Ambassador
pattern: ambassador
order: 1
minutes: 18
exercise: ambassador
summary: A proxy beside the application makes its remote calls, and deals with slow and failing servers.
goals:
  - Trace a request through load balancing, a per-try timeout and a retry.
  - Choose a per-try timeout.
  - Recognise when a retry does harm.
terms: [sidecar, proxy, load balancing, round robin, per-try timeout, retry, idempotency key, retry budget, hedging]
readings:
  - title: Ambassador pattern (Azure Architecture Center)
    url: https://learn.microsoft.com/en-us/azure/architecture/patterns/ambassador
    about: When a proxy beside the application pays off, and when a library is better.
  - title: Request Hedging (gRPC documentation)
    url: https://grpc.io/docs/guides/request-hedging/
    about: How a client sends a second copy of a slow request, and how it limits the extra load.
  - title: Circuit breaking (Envoy documentation)
    url: https://www.envoyproxy.io/docs/envoy/latest/intro/arch_overview/upstream/circuit_breaking
    about: The limits that a real sidecar puts on connections, requests and retries.

runs:
  direct:
    scenario: systems/no-sidecar.yaml
    title: Direct calls
    faults: [{ id: slow, at: 3500ms, slow: any backend, factor: 50 }]
  sidecar:
    scenario: systems/sidecar.yaml
    title: With a sidecar
    faults: [{ id: slow, at: 3500ms, slow: any backend, factor: 50 }]
  payments:
    scenario: systems/sidecar.yaml
    title: The backends charge a card
    set: { system.backend.effects: true }
    faults: [{ id: slow, at: 3500ms, slow: any backend, factor: 20 }]
  all-slow:
    scenario: systems/sidecar.yaml
    title: All backends are slow
    faults: [{ id: slow, at: 3500ms, slow: backend, factor: 8 }]
  all-slow-direct:
    scenario: systems/no-sidecar.yaml
    faults: [{ id: slow, at: 3500ms, slow: backend, factor: 8 }]
  crash:
    scenario: systems/sidecar.yaml
    title: The sidecar crashes
    faults: [{ id: crash, at: 3500ms, crash: sidecar, for: 3400ms }]

moments:
  first: { response: any }
  third: { response: any, nth: 3 }
  attempt-1: { event: attempted, of: sidecar }
  attempt-2: { event: attempted, of: sidecar, nth: 2 }
  attempt-3: { event: attempted, of: sidecar, nth: 3 }
  later-request: { request: any, after: slow }
  later-success: { response: any, after: slow, where: { outcome: ok } }
  failure: { response: any, where: { outcome: "!= ok" } }
  next-response: { response: any, after: slow }
  next-attempt: { event: attempted, of: sidecar, where: { a: "{later-request.number}" } }
  unlucky: { event: attempted, of: sidecar, after: slow, where: { peer: "{slow.node}" } }
  expiry: { timer: timeout, of: sidecar }
  retry: { event: attempted, of: sidecar, where: { b: 2 } }
  retried: { response: any, where: { number: "{retry.a}" } }
  charge: { event: effect_applied, where: { a: "{retry.a}" } }
  last-charge: { event: effect_applied, where: { a: "{retry.a}" }, nth: last }
  crash-success: { response: any, after: crash, where: { outcome: ok } }
  crash-request: { request: any, after: crash }
  outage-request: { request: any, after: crash, before: crash.end }

steps:
  - title: A personal assistant
    say: You say "get me the supplier". Your assistant dials, hangs up if nobody answers, and tries another number.
    table:
      - [In the office, In a distributed system]
      - [You, The application]
      - [Your assistant, "The ambassador: a proxy, which makes calls on the application's behalf"]
      - [The supplier's phone numbers, "The backends: servers that offer the same service"]
      - [An assistant knows what the call is about, "Not so here: the proxy cannot tell whether repeating it is safe"]
    notes: Keep the last row in mind. It returns when the call is a payment.

  - title: Calling without help
    run: direct
    view: stage
    from: start
    stop: third
    say: >-
      The application calls three backends in turn, and each responds in {setting system.backend.service_time}. It
      cannot tell a slow server from a dead one, so it gives up on a call after
      {setting system.app.calls.backend.timeout}: its timeout.
    notes: Without a timeout, a caller could wait for ever.

  - title: One backend becomes slow
    stop: slow
    highlight: { nodes: "{slow.node}" }
    say: >-
      {slow.node} now needs {setting system.backend.service_time * 50} for a request. The application still calls all
      three in turn, with its timeout of {setting system.app.calls.backend.timeout}.
    ask:
      question: How many of the next {count later-request} requests fail?
      context: >-
        An application calls three backends in turn. Its timeout is {setting system.app.calls.backend.timeout}, and it
        does not retry. One backend now needs {setting system.backend.service_time * 50} for a request, and the others {first.latency}.
      choices:
        - { text: 0, feedback: "The slow backend does respond, but after the application has given up." }
        - { text: 1, feedback: The application does not remember the failure. It calls that backend again. }
        - "{count failure}"
        - { text: "{count later-request}", feedback: Requests to the healthy backends do not wait for the slow one. }
      answer: "{count failure}"
      reveal: end
      figures: { Failed: "{count failure} of {count later-request}" }
      explanation: Every third request goes to {slow.node} and times out, although two healthy backends could serve it.
    check: "{count failure * 3} == {count later-request}"
    notes: >-
      The application could handle this itself. But then every team writes the same code, in every language, and each
      change to it needs a release.

  - title: The sidecar
    run: sidecar
    from: start
    stop: first
    highlight: { nodes: sidecar }
    say: >-
      Now the application sends every request to a proxy on its own machine, called a sidecar. The sidecar calls a
      backend and passes the response back.
    notes: Ambassador names the job, and sidecar the place. The application believes that it calls one reliable server.

  - title: Load balancing
    stop: third
    say: >-
      The sidecar spreads the calls over the backends, which is load balancing. It takes turns, a rule called round
      robin: {attempt-1.peer}, {attempt-2.peer}, {attempt-3.peer}, and again from the start.
    notes: Each call from the sidecar to a backend is an attempt. So far every request has needed one.

  - title: The same fault again
    stop: slow
    highlight: { nodes: "{slow.node}" }
    say: >-
      {slow.node} becomes slow. The turns so far were {attempt-1.peer}, {attempt-2.peer} and {attempt-3.peer}.
    ask:
      question: Does the next request go to the slow backend?
      context: >-
        A sidecar balances by round robin. Its last three calls went to {attempt-1.peer}, {attempt-2.peer} and
        {attempt-3.peer}, in this order. Now {slow.node} becomes slow.
      choices:
        - { text: "Yes, it is its turn", when: "{next-attempt.peer} == {slow.node}", feedback: "The turn is {next-attempt.peer}'s." }
        - { text: "No, it is another one's turn", when: otherwise, feedback: "The turn is {next-attempt.peer}'s." }
        - text: No, the sidecar avoids a slow backend
          feedback: Nobody tells the sidecar about the fault. It can find out only by calling.
      reveal: next-attempt
      explanation: Round robin starts again with {next-attempt.peer}. It takes no account of how the backends are doing.
    check: "{next-attempt.peer} == {attempt-1.peer}"
    notes: We can see the fault in the picture. No node in the system can.

  - title: The per-try timeout
    stop: { at: unlucky, plus: 100ms }
    say: >-
      Request {unlucky.a} is stuck at {slow.node}. The sidecar waits only {setting system.sidecar.calls.backend.timeout}
      for one attempt, its per-try timeout, and then makes another: a retry.
    ask:
      question: Which backend gets the retry?
      context: >-
        A sidecar takes turns among {attempt-1.peer}, {attempt-2.peer} and {attempt-3.peer}, in this order, for every
        attempt. An attempt on {slow.node} reaches its timeout, and the sidecar retries.
      choices:
        - { text: backend-1, feedback: "A retry takes the next turn, which is the one after {slow.node}." }
        - { text: backend-2, feedback: "A retry takes the next turn, which is the one after {slow.node}." }
        - { text: backend-3, feedback: "A retry takes the next turn, which is the one after {slow.node}." }
      answer: "{retry.peer}"
      reveal: retry
      explanation: >-
        The retry goes through load balancing like any attempt, so it reaches {retry.peer}. Asking the same slow backend
        again would gain nothing.
    notes: The application knows nothing of this. It is still waiting for its one response.

  - title: The price of a retry
    say: >-
      The first attempt was abandoned after {setting system.sidecar.calls.backend.timeout}, and the retry began
      {time from expiry to retry} later. A healthy backend needs {first.latency}.
    ask:
      question: How long does the application wait for request {unlucky.a} in all?
      context: >-
        A sidecar sends a request to a backend that needs {setting system.backend.service_time * 50}. After a per-try timeout of
        {setting system.sidecar.calls.backend.timeout} and a pause of {time from expiry to retry}, it retries on a
        backend that needs {first.latency}.
      choices:
        - { text: "{first.latency}", feedback: That is the retry alone. The wait for the first attempt counts too. }
        - text: "{setting system.sidecar.calls.backend.timeout}"
          feedback: At that point the retry has not even begun.
        - "{retried.latency}"
        - { text: "{setting system.backend.service_time * 50}", feedback: The sidecar does not wait for the slow backend to finish. }
      answer: "{retried.latency}"
      reveal: retried
      explanation: >-
        The per-try timeout, a pause (backoff) of {time from expiry to retry} and a normal call add up to {retried.latency}. A
        failure has become a short delay.
    notes: Real proxies lengthen the backoff after each failure, and randomise it.

  - title: What the application sees
    stop: end
    highlight: { nodes: app }
    say: >-
      The sidecar made {upstream_requests of sidecar} attempts for {operations of app} requests. The application got one
      successful response to each, and has no retry code.
    check: ["{success_rate of app} == 100%", "{upstream_requests of sidecar} > {operations of app}"]
    notes: The tiles at the bottom count the attempts of each request. Hidden failures need monitoring, or nobody fixes them.

  - title: With and without
    compare: [direct, sidecar]
    view: stage
    from: slow
    stop: end
    figures: { Succeeded: "{success_rate of app}", Normal latency: "{first.latency}" }
    say: >-
      With one slow backend, the sidecar raises the success rate from {direct: success_rate of app} to
      {sidecar: success_rate of app}. The extra hop adds less than a millisecond to every call.
    check:
      - "{sidecar: success_rate of app} > {direct: success_rate of app}"
      - "{sidecar: first.latency - direct: first.latency} < 1ms"
    notes: Compare the failures on the two applications' cards.

  - title: Configure the sidecar
    run: sidecar
    view: ambassador-diagram
    say: >-
      A healthy backend needs {setting system.backend.service_time}, and the application waits
      {setting system.app.calls.sidecar.timeout}. Make every request succeed while one backend is slow.
    figures: { Succeeded: "{success_rate of app}", Attempts: "{upstream_requests of sidecar}" }
    try:
      goal: "{success_rate of app} == 100%"
      knobs:
        - { path: system.sidecar.calls.backend.timeout, label: Per-try timeout, values: [1s, 200ms, 20ms] }
        - { path: system.sidecar.calls.backend.retry.max_attempts, label: Attempts, values: [1, 2] }
      hint: The timeout must let a healthy call finish, and leave time for a second one.
      explanation: >-
        Too short a timeout abandons healthy calls. With too long a timeout, the application has given up before the
        retry begins.
    notes: Show both wrong timeouts with two attempts. In practice, start a little above the slowest healthy calls.

  - title: When the call is a payment
    run: payments
    from: unlucky
    stop: retried
    say: >-
      Now a backend charges a card for each request that it finishes. Request {retry.a} timed out on {slow.node} and
      then succeeded on {retry.peer}.
    ask:
      question: How often is the card charged for request {retry.a}?
      context: >-
        A backend charges a card whenever it finishes a request. A sidecar sends request {retry.a} to a backend that is
        slow but working, times out, and retries successfully on another. The backends share no state.
      choices:
        - { text: 0, feedback: "The retry succeeded, so it charged the card." }
        - { text: 1, feedback: "The application got one response. But what is the slow backend doing now?" }
        - 2
        - { text: 3, feedback: There were only two attempts. }
      answer: "{count charge}"
      reveal: last-charge
      figures: { Charges: "{count charge}", Charged by: "{all charge.node}" }
      explanation: >-
        A timeout ends the waiting, not the work. {last-charge.node} finishes the abandoned attempt
        and charges the card again.
    notes: Let the class vote first. Most people expect one charge.

  - title: Retry only what is safe to repeat
    say: >-
      A call is idempotent if making it twice has the same effect as making it once. A timeout counts as a failure, but
      the work may still be done, so tell the caller that the outcome is unknown.
    table:
      - [Call, "Safe to retry?"]
      - [Read the balance, "Yes"]
      - [Set the address to 1 Main Street, "Yes, unless another change comes in between"]
      - [Charge 20 coins, "No"]
      - ["Charge 20 coins, with a unique id (an idempotency key)", "Yes on the same backend; on another only if they share the ids"]
    notes: This is where the assistant analogy ends. Only the application knows which row a call belongs to.

  - title: When every backend is slow
    run: all-slow
    from: third
    stop: slow
    say: >-
      All three backends now need {all-slow-direct: next-response.latency}. The application would wait
      {setting system.app.calls.sidecar.timeout}, but the per-try timeout is still
      {setting system.sidecar.calls.backend.timeout}.
    ask:
      question: What happens to the next requests?
      context: >-
        All backends need {all-slow-direct: next-response.latency} for a request, and the application waits up to
        {setting system.app.calls.sidecar.timeout}. Its sidecar makes up to two attempts, with a per-try timeout of
        {setting system.sidecar.calls.backend.timeout}.
      choices:
        - text: They succeed on the first attempt
          when: "{count retry} == 0"
          feedback: The sidecar abandons an attempt before the backend can finish it.
        - text: They fail after two attempts
          when: ["{count later-success} == 0", "{count retry} == {count later-request}"]
        - text: They succeed on the retry
          when: ["{count retry} > 0", "{count later-success} > 0"]
          feedback: The retry goes to a backend that is just as slow.
      reveal: end
      explanation: >-
        The per-try timeout is too short, so all {count later-request} requests time out; direct calls would all
        succeed. The retry cannot help, and doubles the backends' work.
    check: "{all-slow-direct: count failure} == 0"
    notes: >-
      If the backends are slow from overload, the retries make it worse. That is a retry storm. A retry budget limits
      it, and so does the circuit breaker of the next lesson.

  - title: When the sidecar crashes
    run: crash
    view: stage
    from: third
    stop: crash
    say: >-
      The sidecar is down from {crash.time} to {crash.end.time}. It makes up to two attempts for a request, and all
      backends are healthy.
    ask:
      question: >-
        The application sends {count crash-request} more requests, one a second from {crash-request.time} on. How many
        succeed?
      context: >-
        An application calls three healthy backends through its sidecar, which makes up to two attempts. The sidecar is
        down from {crash.time} to {crash.end.time}.
      choices:
        - { text: 0, feedback: The sidecar serves requests again once it has restarted. }
        - "{count crash-request - count outage-request}"
        - { text: "{count crash-request - 1}", feedback: "The retries are the sidecar's work, so none is made while it is down." }
        - { text: "{count crash-request}", feedback: "The application knows only the sidecar's address, and does not retry." }
      answer: >-
        {count crash-success}
      reveal: end
      figures: { Failed: "{count failure}", Succeeded after the restart: "{count crash-success}" }
      explanation: >-
        Every call goes through the sidecar, so the {count outage-request} requests during its crash fail. Other
        applications have their own sidecars and carry on.
    notes: A shared proxy would cut off every application.

  - title: The cost, and when not to use it
    say: A sidecar pays off when many services, in several languages, need the same rules for their calls.
    points:
      - Each call takes an extra hop, and each machine runs another process that can fail.
      - Retries add load just when the backends are in trouble. A retry budget limits them to a share of all calls. Start none after the caller's deadline.
      - If the application retries too, the numbers of attempts multiply.
      - With few services in one language, a client library does the same job more cheaply.
    notes: Three layers that each make three attempts can turn one request into 27.

  - title: Real systems
    table:
      - [System, What it is]
      - [Envoy, "A proxy with load balancing, per-try timeouts, retries and TLS"]
      - [Istio, "A service mesh: it can put an Envoy beside every service, and configures them all"]
      - [Linkerd, A service mesh with its own small proxy]
      - [gRPC, "A library. Its hedging sends a second copy of a slow call without giving up the first, and takes the first answer"]
      - [Cloud SQL Auth Proxy, An ambassador that authorizes and encrypts connections to a database]
    notes: For more, run ambassador/outlier-detection, ambassador/retry-storm and composed/layered-retries.

  - title: What to remember
    points:
      - An ambassador takes timeouts, retries and load balancing out of the application.
      - A retry helps when one backend is slow. When all are, a short per-try timeout fails every request.
      - A timeout does not stop the work, so retry only idempotent calls.
