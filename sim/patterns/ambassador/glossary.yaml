- term: sidecar
  definition: >-
    A process deployed on the same host as an application to provide supporting functions. An ambassador is a sidecar
    that proxies outgoing calls.
  synonyms: [sidecar pattern]
  related: [sidecar proxy, ambassador pattern]
  see: [ambassador]
- term: proxy
  definition: >-
    An intermediary that receives requests and forwards them to another service.
  related: [egress proxy, outbound proxy, reverse proxy]
  see: [ambassador, ambassador/proxy-overhead]
- term: service mesh
  definition: A network of sidecar proxies, configured centrally, that carries the traffic between services.
  synonyms: [mesh]
  see: [ambassador]
- term: control plane
  definition: >-
    The part of a service mesh that distributes configuration to the proxies. In Orrery, admin commands play this
    role.
  see: [configure]
- term: data plane
  definition: The proxies that carry application requests in a service mesh.
  see: [ambassador/new-policies]
- term: dynamic configuration
  definition: Changing the policies or endpoints of a proxy without restarting it.
  synonyms: [runtime configuration]
  related: [hot reload]
  see: [configure]
- term: endpoint
  definition: One instance of a service to which a load balancer can send requests.
  synonyms: [backend, upstream host]
  see: [add-endpoint, remove-endpoint]
- term: upstream
  definition: In Envoy's terms, the service to which a proxy forwards requests.
  synonyms: [upstream cluster]
  see: [upstream_requests]
- term: downstream
  definition: In Envoy's terms, the client that sends requests to a proxy.
  see: [downstream_requests]
- term: proxy overhead
  definition: The latency and CPU time that a proxy adds to each request.
  synonyms: [sidecar overhead]
  related: [extra hop]
  see: [ambassador.overhead, ambassador.work]
- term: load balancing
  definition: Distributing requests among the instances of a service.
  synonyms: [LB]
  related: [load balancer, client-side load balancing]
  see: [call.balance, kind:ambassador]
- term: round robin
  definition: Load balancing that uses each endpoint in turn, regardless of its load.
  see: [call.balance]
- term: weighted round robin
  definition: Round robin in which each endpoint receives requests in proportion to its weight.
  synonyms: [WRR]
  related: [weighted load balancing]
  see: [call.weights, set-endpoint-weight]
- term: random load balancing
  definition: Load balancing that chooses an endpoint uniformly at random for each request.
  see: [call.balance, ambassador/two-choices]
- term: least request
  definition: Load balancing that prefers the endpoint with the fewest requests in flight.
  synonyms: [least outstanding requests]
  related: [least loaded]
  see: [call.balance]
- term: least connections
  definition: >-
    Load balancing that compares all endpoints and picks the one with the fewest requests in flight for its weight.
  synonyms: [least_conn, leastconn]
  see: [call.balance]
- term: backup server
  definition: An endpoint that gets requests only when the primary endpoints cannot take them.
  see: [call.backups]
- term: limit per host
  definition: >-
    The most requests that a caller has in flight to one endpoint. Further requests go elsewhere, wait or fail.
  synonyms: [max_conns]
  see: [call.host_limit, awaiting_host]
- term: power of two choices
  definition: >-
    Load balancing that samples two endpoints at random and uses the less loaded one. Queues are much shorter than
    with one random choice.
  synonyms: [P2C, two choices, power of two random choices]
  related: [supermarket model]
  see: [call.balance]
- term: ring hash
  definition: >-
    A consistent hashing load balancer that places endpoints on a ring and sends each key to the next endpoint on the
    ring.
  see: [call.balance, moved_keys]
- term: Maglev
  definition: A consistent hashing load balancer that divides a fixed-size lookup table evenly among the endpoints.
  synonyms: [Maglev hashing]
  see: [call.balance, moved_keys]
- term: session affinity
  definition: Routing all requests with the same key to the same endpoint.
  synonyms: [sticky session]
  related: [cache affinity]
  see: [call.balance]
- term: connection draining
  definition: Sending no new requests to an endpoint while its requests in flight complete.
  synonyms: [draining]
  see: [remove-endpoint, ambassador/new-policies]
- term: health check
  definition: >-
    A periodic probe of an endpoint. After several consecutive failures, the load balancer stops using the endpoint
    until it passes again. An HTTP check asks the application; a TCP check only connects, so a hung process passes it.
  synonyms: [active health check, healthcheck, health probe]
  related: [health checking, health endpoint monitoring, TCP check, HTTP check]
  see: [ambassador.health_check, ambassador.health_check.type]
- term: deep health check
  definition: >-
    A health check that calls the server's dependencies. If they share one that fails, all servers are removed at once.
  see: [ambassador.health_check.operation, ambassador.health_check.queued]
- term: outlier detection
  definition: Temporarily ejecting an endpoint from the load balancer because too many of its real requests fail.
  synonyms: [passive health check, outlier ejection]
  related: [ejection, ejected]
  see: [call.outlier_detection, host_ejected]
- term: panic threshold
  definition: The percentage of healthy endpoints below which a load balancer ignores health and uses all endpoints.
  related: [panic mode]
  see: [call.panic_threshold]
- term: grey failure
  definition: A failure that affects requests but is not detected by health checks, such as a very slow replica.
  synonyms: [gray failure]
  related: [fail-slow]
  see: [slow]
- term: straggler
  definition: A replica or request that is much slower than the others.
  related: [slow replica]
  see: [slow]
- term: tail latency
  definition: The latency of the slowest requests, usually reported as the 99th or 99.9th percentile.
  related: [long tail, tail at scale]
  see: [latency]
- term: hedged request
  definition: >-
    A duplicate of a slow request, sent to another replica after a delay. The caller uses the first response.
  synonyms: [hedging, request hedging, backup request, speculative retry]
  see: [call.hedge]
- term: hedging budget
  definition: A limit on hedged requests, as a percentage of all requests.
  see: [call.hedge.extra, ambassador/hedging-hurts]
- term: per-try timeout
  definition: The time limit for one attempt, after which the caller may retry.
  synonyms: [per-attempt timeout]
  see: [call.timeout]
- term: route timeout
  definition: A proxy's time limit for a whole request, including all retries.
  see: [call.deadline]
- term: connection limit
  definition: >-
    The maximum number of connections from a proxy to a service. Further requests wait in a bounded queue.
  related: [upstream overflow]
  see: [ambassador.limits.connections, proxy_overflows]
- term: access log
  definition: A proxy's record of each request and its outcome.
  see: [access-log-totals, ambassador.upstream_log, endpoint_error_rate]
- term: connection pool
  definition: A set of open connections that requests reuse, so that few of them pay for a handshake.
  related: [connection reuse, connection pooling, HTTP keep-alive]
  see: [ambassador.connection_pool, connections_opened]
- term: idle timeout
  definition: The time after which a connection pool or a server closes a connection that no request has used.
  see: [ambassador.connection_pool.idle_timeout, service.idle_timeout]
- term: stale connection
  definition: >-
    A pooled connection that the server has closed, or has lost in a reboot, before the caller knows it. A request on it
    fails.
  related: [half-open connection, keep-alive race, ConnectionClose]
  see: [service.idle_timeout, ambassador.connection_pool.extra_attempt]
- term: handshake
  definition: The round trips that open a connection before it can carry a request, one for TCP and one or two for TLS.
  related: [TLS handshake]
  see: [ambassador.tls.version, connect_time]
- term: mutual TLS
  definition: >-
    An encrypted connection on which both ends prove their identity with a certificate. Orrery models its round trips,
    delay and checks, but no cryptography.
  synonyms: [mTLS]
  related: [TLS, TLS termination]
  see: [ambassador.tls, ambassador.peer_authentication]
- term: certificate expiry
  definition: The end of a certificate's validity. Handshakes then fail until the certificate is rotated (replaced).
  related: [expired certificate, certificate rotation]
  see: [ambassador.certificate.ttl, rotate-certificate]
- term: authorization policy
  definition: A rule that lists the authenticated callers (principals) that may use a service.
  related: [access control, RBAC]
  see: [ambassador.authorization.principals, authorized-callers]
- term: single point of failure
  definition: A component without redundancy whose failure stops everything that depends on it.
  synonyms: [SPOF]
  see: [crash]
- term: blast radius
  definition: The part of a system that one failure affects.
  related: [failure domain, fault domain]
  see: [crash]

- term: Envoy
  type: product
  definition: >-
    A proxy often deployed as a sidecar. Orrery's ambassador follows its retries, limits, load balancers and health
    checks.
  synonyms: [Envoy proxy]
  see: [ambassador, ambassador/slow-replica]
- term: Istio
  type: product
  definition: A service mesh whose control plane configures Envoy proxies.
  see: [ambassador, ambassador/new-policies]
- term: Linkerd
  type: product
  definition: >-
    A service mesh with its own sidecar proxy. The ambassador has the same role but follows Envoy's algorithms.
  see: [ambassador]
- term: HAProxy
  type: product
  definition: A load balancer and proxy with health checks and retries.
  see: [ambassador, ambassador/endpoint-crash]
- term: nginx
  type: product
  definition: A web server that also acts as a proxy and load balancer.
  see: [ambassador]

- term: max_connections
  type: product-setting
  definition: >-
    Envoy: the maximum number of connections to an upstream cluster. PostgreSQL: the maximum number that the server
    accepts, including idle ones.
  synonyms: [maxConnections]
  see: [ambassador.limits.connections, database.max_connections, call.pool_size, too_many_connections, connections_changed]
- term: connect_timeout
  type: product-setting
  definition: >-
    Envoy, nginx and HAProxy: the time allowed for establishing a connection.
  related: [proxy_connect_timeout, timeout connect]
  see: [call.connect_timeout, ambassador.connection_pool.connect_timeout]
- term: PeerAuthentication
  type: product-setting
  definition: "Istio: whether a workload accepts only mutual TLS (STRICT) or also plain text (PERMISSIVE)."
  see: [ambassador.peer_authentication]
- term: max_pending_requests
  type: product-setting
  definition: "Envoy: the maximum number of requests waiting for a connection."
  synonyms: [http1MaxPendingRequests]
  see: [ambassador.limits.pending]
- term: max_requests
  type: product-setting
  definition: "Envoy: the maximum number of upstream requests in flight."
  synonyms: [http2MaxRequests]
  see: [ambassador.limits.requests]
- term: max_retries
  type: product-setting
  definition: "Envoy: the maximum number of concurrent retries."
  see: [ambassador.limits.retries]
- term: num_retries
  type: product-setting
  definition: "Envoy: the number of retries per request, which is one less than the number of attempts."
  see: [call.retry.max_attempts]
- term: retry_on
  type: product-setting
  definition: "Envoy: the failures that cause a retry."
  see: [call.retry.on]
- term: retry_back_off
  type: product-setting
  definition: "Envoy: the base and maximum delay between retries."
  related: [base_interval, max_interval]
  see: [call.retry.backoff]
- term: budget_percent
  type: product-setting
  definition: "Envoy: the limit on concurrent retries, as a percentage of active requests."
  see: [call.retry_budget]
- term: min_retry_concurrency
  type: product-setting
  definition: "Envoy: the number of concurrent retries that a retry budget always allows."
  see: [call.retry_budget]
- term: lb_policy
  type: product-setting
  definition: "Envoy: the load balancing algorithm."
  see: [call.balance]
- term: choice_count
  type: product-setting
  definition: "Envoy: the number of endpoints that least request samples; here, least-request choices=N."
  see: [call.balance]
- term: active_request_bias
  type: product-setting
  definition: "Envoy: how strongly requests in flight reduce an endpoint's weight; here, least-request bias=N."
  see: [call.balance]
- term: minimum_ring_size
  type: product-setting
  definition: "Envoy: the minimum number of points on the hash ring; here, ring-hash min=N."
  see: [call.balance]
- term: maximum_ring_size
  type: product-setting
  definition: "Envoy: the maximum number of points on the hash ring; here, ring-hash max=N."
  see: [call.balance]
- term: table_size
  type: product-setting
  definition: "Envoy: the size of the Maglev table; here, maglev table=N."
  see: [call.balance]
- term: load_balancing_weight
  type: product-setting
  definition: "Envoy: the relative weight of an endpoint."
  see: [call.weights]
- term: healthy_panic_threshold
  type: product-setting
  definition: "Envoy: the percentage of healthy endpoints below which panic mode starts."
  see: [call.panic_threshold]
- term: unhealthy_threshold
  type: product-setting
  definition: "Envoy: the number of consecutive failed health checks that mark an endpoint unhealthy."
  see: [ambassador.health_check.unhealthy]
- term: healthy_threshold
  type: product-setting
  definition: "Envoy: the number of consecutive successful health checks that mark an endpoint healthy."
  see: [ambassador.health_check.healthy]
- term: consecutive_5xx
  type: product-setting
  definition: "Envoy: the number of consecutive errors that eject an endpoint."
  synonyms: [consecutive5xxErrors]
  see: [call.outlier_detection.consecutive]
- term: base_ejection_time
  type: product-setting
  definition: "Envoy: the duration of an endpoint's first ejection."
  synonyms: [baseEjectionTime]
  see: [call.outlier_detection.ejection]
- term: max_ejection_percent
  type: product-setting
  definition: "Envoy: the maximum percentage of endpoints ejected at one time."
  synonyms: [maxEjectionPercent]
  see: [call.outlier_detection.max_ejected]
- term: success_rate_stdev_factor
  type: product-setting
  definition: "Envoy: how far below the mean success rate an endpoint must be to be ejected."
  see: [call.outlier_detection.deviations]
- term: hedge_on_per_try_timeout
  type: product-setting
  definition: "Envoy: retry after a per-try timeout without abandoning the earlier attempt."
  see: [call.hedge.on_timeout]
- term: hedgingDelay
  type: product-setting
  definition: "gRPC: the time to wait before sending a hedged request."
  see: [call.hedge.delay]
- term: max_fails
  type: product-setting
  definition: >-
    nginx: failed attempts within fail_timeout that mark a server as unavailable.
  see: [call.max_fails]
- term: fail_timeout
  type: product-setting
  definition: >-
    nginx: the period in which failures are counted, and for which a server is then unavailable.
  see: [call.fail_timeout]
- term: proxy_next_upstream
  type: product-setting
  definition: >-
    nginx: the failures after which a request is retried on another server.
  see: [call.retry.on]
- term: proxy_read_timeout
  type: product-setting
  definition: >-
    nginx: the time to wait for data from the upstream server. Orrery has one timeout for the whole attempt.
  see: [call.timeout]

- term: service discovery
  definition: >-
    Looking up the current instances of a service. In Orrery a supervisor lists the ready ones, and admin commands add
    or remove endpoints. The lookup itself never fails.
  related: [service registry, xDS, DNS]
  see: [add-endpoint, remove-endpoint, host_listed, host_unlisted, no_endpoint]
- term: locality-aware routing
  definition: Load balancing that prefers the endpoints in the caller's own zone.
  synonyms: [zone-aware routing]
  related: [trafficDistribution, PreferSameZone, topology-aware routing]
  see: [call.prefer_zone, ambassador/idle-zone]
- term: slow start
  definition: >-
    In load balancing, gradually increasing the traffic to an endpoint that is new or has recovered.
  see: [call.slow_start, set-endpoint-weight]
- term: peak EWMA
  definition: >-
    Load balancing by each endpoint's requests in flight and a moving average of its latency that follows a peak at
    once, as in Linkerd. Set `balance: peak-ewma`.
  related: [EWMA]
  see: [call.balance, least request]
- term: tied request
  type: not-modelled
  definition: >-
    A request queued on two replicas, where the first to start cancels the other copy. A hedged request is sent after
    a delay instead.
  see: [hedged request]
- term: Kubernetes
  type: product
  definition: >-
    A container orchestrator. Orrery does not model scheduling, but does model sidecars, health checks, etcd and the
    lease election of its controllers.
  synonyms: [k8s]
  see: [sidecar, health check, etcd]
- term: Dapr
  type: not-modelled
  definition: >-
    A runtime that provides service calls, messaging and state through a sidecar. Orrery's sidecar proxies calls only.
  see: [ambassador]
- term: Finagle
  type: not-modelled
  definition: >-
    An RPC library with client-side load balancing and retry budgets. Orrery's call policies provide similar mechanisms.
  see: [call.balance, call.retry_budget]
- term: maxconn
  type: product-setting
  definition: >-
    HAProxy: the most requests in flight to one server. The limits of a frontend and of the process are not modelled.
  see: [call.host_limit]
