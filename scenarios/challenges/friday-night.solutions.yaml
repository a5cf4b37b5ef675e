breaker-and-shedding:
  - circuit-breaker at eta -> maps
  - fallback at eta -> maps
  - standby
  - timeout at trips -> database
  - retry at trips -> database
  - load-shedding at gateway
# The timeout outlasts the failover, so the rider's own retry finds the new primary.
bulkhead-and-short-queue:
  - bulkhead at eta -> maps
  - system.eta.calls.maps.bulkhead.max_concurrent = 8
  - fallback at eta -> maps
  - system.eta.calls.maps.timeout = 750ms
  - standby
  - timeout at trips -> database
  - system.trips.calls.database.timeout = 1500ms
  - queue-limit at gateway
  - system.gateway.queue.limit = 20
