# The calls follow compose-post and read-home-timeline in DeathStarBench's social network (Gan et al., ASPLOS 2019).
# Service times and worker counts are assumptions, not measurements.
orrery: 2
title: "Social network: a restart causes a cache stampede on the database"
patterns: [cache]
terms: [cache stampede]
story: >
  DeathStarBench's social network composes a post in two parallel stages, and adds it to the home timeline of each
  follower. A reader fetches a timeline and then its posts, through a shared cache in front of the post database. At 8 s
  the cache restarts empty. Readers ask for the same few popular posts, so the database gets the same queries many times
  over: a cache stampede. They time out before they can fill the cache. If the cache coalesces concurrent misses, each
  post is read once.
result: >
  After the restart, {stampede: success_rate of reader during 10s..14s} of the timelines were served with independent
  misses, and {coalesced: success_rate of reader during 10s..14s} with coalesced ones.
run_for: 14s

system:
  author:
    kind: client
    operation: compose
    keys: zipf items=962 exponent=0.99
    arrivals: poisson rate=5/s
    calls: { nginx: { timeout: 2s } }
  reader:
    kind: client
    operation: read
    keys: zipf items=962 exponent=0.99
    arrivals: ramp from=1/s to=100/s over=6s
    calls: { nginx: { timeout: 2s } }
  nginx:
    kind: service
    workers: 256
    service_time: 100us
    calls: { compose-post: { timeout: 1500ms }, home-timeline: { timeout: 1500ms } }
    handles: { compose: { steps: [compose-post] }, read: { steps: [home-timeline] } }
  compose-post:
    kind: service
    workers: 64
    service_time: 500us
    calls:
      text: { timeout: 500ms }
      user: { timeout: 500ms }
      media: { timeout: 500ms }
      unique-id: { timeout: 500ms }
      post-storage: { timeout: 500ms }
      user-timeline: { timeout: 500ms }
      home-timeline: { timeout: 500ms }
    handles:
      compose:
        steps:
          - parallel: [text, user, media, unique-id]
          - parallel:
              - { call: post-storage, operation: put, key: uniform items=1000000 first=1000 }
              - { call: user-timeline, operation: put }
              - { call: home-timeline, operation: write }
  text:
    kind: service
    workers: 16
    service_time: 1ms
    calls: { url-shorten: { timeout: 300ms }, user-mention: { timeout: 300ms } }
    handles:
      compose:
        steps:
          - parallel:
              - { call: url-shorten, operation: put, chance: 50% }
              - { call: user-mention, operation: get, times: 0..3, key: uniform items=962 }
  home-timeline:
    kind: service
    workers: 256
    service_time: 300us
    calls: { social-graph: { timeout: 200ms }, home-redis: { timeout: 200ms }, post-storage: { timeout: 1s } }
    handles:
      write:
        steps:
          - { call: social-graph, operation: get }
          - parallel: [{ call: home-redis, operation: put, times: 1..10, key: uniform items=962, key_by: key }]
      read:
        steps:
          - { call: home-redis, operation: get }
          - parallel: [{ call: post-storage, operation: get, times: 5, key: zipf items=40 exponent=0.5 }]
  post-storage: { kind: service, workers: 1024, service_time: 100us, calls: { post-cache: { timeout: 500ms } } }
  post-cache: { kind: shared-cache, calls: { post-db: { timeout: 300ms } } }
  post-db: { kind: database, workers: 1, service_time: 14ms }
  url-shorten: { kind: service, workers: 16, service_time: 300us, calls: { url-db: { timeout: 200ms } } }
  user-mention: { kind: service, workers: 16, service_time: 300us, calls: { user-db: { timeout: 200ms } } }
  user-timeline: { kind: service, workers: 16, service_time: 300us, calls: { timeline-db: { timeout: 200ms } } }
  social-graph: { kind: service, workers: 16, service_time: 200us, calls: { graph-db: { timeout: 200ms } } }
  user: { kind: service, workers: 16, service_time: 200us }
  media: { kind: service, workers: 16, service_time: 200us }
  unique-id: { kind: service, workers: 16, service_time: 100us }
  url-db: { kind: database }
  user-db: { kind: database }
  timeline-db: { kind: database }
  graph-db: { kind: database }
  home-redis: { kind: service, data: key-value, service_time: 50us, disk: { sync: 0ms } }

faults:
  - { id: restart, at: 8s, kill: post-cache, for: 100ms }

variants:
  - { id: stampede, title: Each miss queries the database }
  - { id: coalesced, title: Concurrent misses share one query, set: { system.post-cache.coalesce: true } }

expect:
  - { invariants: all }
  - { metric: success_rate, of: reader, during: 6s..8s, at_least: 95% }
  - { metric: success_rate, of: reader, during: 10s..14s, at_most: 60%, variant: stampede }
  - { metric: success_rate, of: reader, during: 10s..14s, at_least: 99%, variant: coalesced }
accept: [failed requests at author, failed requests at reader, half-done operations at compose-post]
show:
  hide: [text, user, media, unique-id, url-shorten, user-mention, user-timeline, social-graph, url-db, user-db, timeline-db, graph-db]
