// The libraries and proxies that the call policies follow.
#pragma once

#include "parts/kit/node_kind.h"

namespace orrery {

inline constexpr FollowedProduct kEnvoy{
    "Envoy, API v3", "documentation and source; Envoy was not run",
    "HTTP/2 multiplexing; worker threads, each with its own connections; idle connections counting towards "
    "max_connections; routing by path or header; xDS; priority levels, weights and shares of localities, and slow "
    "start"};

inline constexpr FollowedProduct kCallPolicyProducts[] = {
    {"resilience4j 2.2.0", "recorded traces for the circuit breaker; documentation for the other modules",
     "ignoreExceptions for failures of the target; races between threads; the thread pool bulkhead",
     "breaker, retry, bulkhead, rate_limit"},
    {"Hystrix 1.5.12", "source, and measurements under load",
     "a timeout that includes the wait in the thread pool's queue; a pool that several commands share; the limit on "
     "concurrent fallbacks; request collapsing; the probe rules of 1.5.18, which has no half-open state",
     "breaker.like: hystrix, execution.isolation"},
    {kEnvoy.product, kEnvoy.checked, kEnvoy.not_modelled, "balance, outlier_detection, retry.on, retry_budget"},
    {"nginx 1.22.1 and HAProxy 2.6.12", "source, and measurements under load",
     "nginx's lower weight for a host that has just failed",
     "max_fails, retry.previous_hosts, backups, host_limit, slow_start"},
    {"tower 0.5.3", "source; tower was not run", "waiting until an endpoint is ready", "balance: peak-ewma"},
    {"gRPC, proposals A6 (retries) and A62 (pick_first)", "documentation; gRPC was not run",
     "transparent retries; server pushback; name resolution; connection backoff; keepalive pings",
     "retry_budget: tokens, hedge, balance: pick-first"},
};

}  // namespace orrery
