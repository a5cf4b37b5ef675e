experiment: 2
title: "Metastable failure: retries sustain overload after an outage"
story: >
  Clients retry once after a timeout, which doubles the load on a slow database. If the normal load exceeds half of
  the database's capacity of 300 requests per second, the overload continues after the outage that triggered it has
  ended.
scenario: composed/metastable-failure
set: { run_for: 1300s }
variant: stuck
vary:
  - system.user.arrivals: [poisson rate=145.5/s, poisson rate=154.5/s, poisson rate=280/s]
seeds: 1..10
measures:
  - success_rate of user during 1200s..1300s as success rate
  - arrival_rate of database during 1200s..1300s as database request rate
  - goodput of user during 60s..240s as goodput after the outage
judged: false
source: >
  Bronson, Aghayev, Charapko & Zhu, Metastable Failures in Distributed Systems, HotOS 2021, section 2.1
published:
  - { level: poisson rate=145.5/s, is: 100%, within: 3% }
  - { level: poisson rate=154.5/s, is: 0%, within: 3% }
  - { level: poisson rate=280/s, is: 0%, within: 3% }
  - { level: poisson rate=280/s, measure: database request rate, is: 560/s, within: 3% }
  - { level: poisson rate=280/s, measure: goodput after the outage, is: 0/s, within: 8.4/s }  # 3% of the load
