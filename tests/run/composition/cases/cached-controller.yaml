# refused: a broker needs the responses of its controller
orrery: 1
title: A broker caches the responses of its controller
run_for: 5s
system:
  controller: { kind: controller }
  news: { kind: broker, calls: { controller: { timeout: 200ms, cache: {} } } }
  writer: { kind: publisher, publishes_to: news }
