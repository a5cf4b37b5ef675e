orrery: 2
title: "Memory alarm: a shared connection deadlocks the queue"
patterns: [publish-subscribe]
terms: [memory alarm, backpressure]
story: >
  When RabbitMQ runs short of memory, it raises a memory alarm and blocks every connection that publishes. Holding
  senders back like this is called backpressure. A publisher (maker) sends messages to a queue (jobs), and three
  workers consume them. At 10 s the workers pause for three seconds, the backlog passes 300 messages, and the alarm is
  raised. If the workers share the publisher's connection, their acknowledgements are blocked too. The queue cannot
  delete unacknowledged messages, so the alarm never clears. With separate connections the workers drain the backlog
  and publishing resumes.
result: >
  From 30 s to 40 s the workers completed {shared: handled of worker during 30s..40s} jobs with a shared connection, and
  {own: handled of worker during 30s..40s} with separate connections.
run_for: 40s
network: { preset: lan }

system:
  maker:
    kind: publisher
    publishes_to: jobs
    arrivals: poisson rate=200/s
    keys: uniform items=1000
  jobs: { kind: topic, memory: 300 }
  worker:
    kind: subscriber
    count: 3
    subscribes_to: jobs
    service_time: 10ms
    max_in_flight: 50
    ack_deadline: 10min                # RabbitMQ's default: 30 min

faults:
  - { id: workers-stop, at: 10s, pause: worker, for: 3s }

variants:
  - { id: shared, title: Shared connection, set: { system.worker.connection_of: maker } }
  - { id: own, title: Separate connections, set: { system.worker.connection_of: none } }

knobs:
  - { path: system.jobs.memory, label: Alarm threshold in messages, values: [100, 300, 10000] }

expect:
  - { invariants: all }
  - { event: alarm_began, of: jobs, after: workers-stop, within: 3s }
  - { metric: handled, of: worker, during: 30s..40s, variant: shared, at_most: 0.1 times own }
accept: [failed requests at maker]
