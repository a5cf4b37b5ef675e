orrery: 1
title: A queue
result: "A request took {mean latency of user}."
run_for: 500ms
system:
  user:
    kind: client
    arrivals: poisson rate=20/s
    calls: { server: &policies { timeout: 2s } }
  other: { kind: client, calls: { server: { <<: *policies } } }
  server: { kind: service, workers: 2, service_time: empirical file=samples.txt }
