orrery: 1
title: Service two
story: A service with measured service times.
run_for: 2s
system:
  users: { kind: client, arrivals: poisson rate=20/s, calls: { web: { timeout: 100ms } } }
  web: { kind: service, workers: 4, service_time: empirical file=times.csv }
variants:
  - { id: many, title: Four workers }
  - { id: few, title: One worker, set: { system.web.workers: 1, accept: [failed requests at users] } }
