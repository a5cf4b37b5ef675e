#include "patterns/ambassador/peer_security.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/words.h"
#include "parts/calls/spans.h"
#include "parts/kit/node_kind.h"
#include "patterns/ambassador/connection_events.h"

namespace orrery::ambassador {

namespace {

constexpr Name kCertificateExpiry{"certificate-expiry"};

constexpr Parameter kConnectionRows[] = {
    {"connection_pool", ParameterType::section, "none", "",
     "Connection pool: the proxy opens connections to its backends on demand and reuses them. A new connection costs "
     "one round trip, plus the TLS handshake. If neither this nor `tls` is set, connections cost nothing"},
    {"connection_pool.connect_timeout", ParameterType::duration, "none", "1us..24h",
     "Time limit for opening a connection, including the TLS handshake. The call's connect_timeout limits it too. If "
     "neither is set, the limit is 5s (Envoy: connect_timeout)"},
    {"connection_pool.idle_timeout", ParameterType::duration, "1h", "1us..24h",
     "Time without a request after which the proxy closes a connection (Envoy: idle_timeout)"},
    {"connection_pool.max_requests_per_connection", ParameterType::integer, "0", "0..1000000000",
     "Number of requests after which the proxy closes a connection. 1 disables reuse, and 0 means no limit (Envoy: "
     "max_requests_per_connection)",
     described_as("1: opens a connection for each request")},
    {"connection_pool.max_idle", ParameterType::integer, "none", "1..1000000",
     "Maximum number of idle connections to all backends together; the proxy closes the least recently used one. "
     "It applies to each process, or with `sharing: never` to each client connection (nginx: keepalive)"},
    {"connection_pool.order", ParameterType::choice, "lifo", "lifo|fifo",
     "Idle connection that a request takes: lifo is the most recently used; fifo is the least recently used, as in "
     "HAProxy"},
    {"connection_pool.purge_interval", ParameterType::duration, "none", "1ms..24h",
     "Interval at which the proxy closes about half of the connections that exceed its recent peak demand (HAProxy: "
     "pool-purge-delay)"},
    {"connection_pool.sharing", ParameterType::choice, "always", "always|aggressive|safe|never",
     "Which requests may reuse a connection. With safe, the first request of a client connection may not. With "
     "aggressive, it may take one that has been reused before. With never, each client connection has its own "
     "connections to the backends (HAProxy: http-reuse)"},
    {"connection_pool.wait_for", ParameterType::choice, "any", "any|own",
     "What a request waits for if no connection is idle. With any, it takes the first that becomes free, and one "
     "failed connection fails all waiting requests, as in Envoy. With own, it waits for the connection that it "
     "opens, as in nginx and HAProxy"},
    {"connection_pool.extra_attempt", ParameterType::boolean, "false", "",
     "Whether an attempt whose reused connection breaks is left out of retry.max_attempts, as in nginx. retry.on and "
     "retry.non_idempotent still apply"},
    {"tls", ParameterType::section, "none", "",
     "TLS on the connections to the backends. Round trips, delays and certificate checks are modelled; cryptography "
     "is not"},
    {"tls.mode", ParameterType::choice, "mutual", "mutual|simple",
     "simple: only the backend presents a certificate; mutual: the proxy presents one too (Istio: DestinationRule "
     "tls.mode)"},
    {"tls.version", ParameterType::choice, "1.3", "1.2|1.3",
     "TLS version. The handshake takes two round trips with 1.2 and one with 1.3 (Envoy: "
     "tls_maximum_protocol_version)"},
    {"tls.handshake_time", ParameterType::distribution, "2ms", "0ns..24h",
     "Computation time of one handshake at both ends together, in addition to its round trips"},
    {"certificate", ParameterType::section, "none", "",
     "Expiring certificate, which the proxy obtains when it starts or restarts and on rotate-certificate. If unset, "
     "its certificate never expires"},
    {"certificate.ttl", ParameterType::duration, "24h", "1ms..8760h",
     "Time for which a certificate is valid. After that, new TLS connections that need it fail (Istio: SECRET_TTL)",
     against(harms::kFailures, "<certificate.ttl*4>")},
    {"peer_authentication", ParameterType::choice, "permissive", "permissive|strict",
     "Requests that the proxy accepts from its callers. permissive: all; strict: only those sent over mutual TLS "
     "(Istio: PeerAuthentication mtls.mode)"},
    {"authorization", ParameterType::section, "none", "",
     "Access control: the proxy responds to all other callers with 403, which they do not retry (Istio: "
     "AuthorizationPolicy; Envoy: RBAC filter)",
     described_as("none: has no authorization policy[ to restrict its callers]")},
    {"authorization.principals", ParameterType::text, "", "",
     "Ambassador groups that may call this proxy, such as [shop-proxy, admin-proxy]. They prove their identity with "
     "mutual TLS (Istio: source.principals)"},
};

bool is_proxy(const GroupSpec& group) { return group.kind->name == "ambassador"; }

bool presents_certificate(const GroupSpec& proxies) {
  if (proxies.values.has("tls") && proxies.values.word("tls.mode") == "mutual") return true;
  return std::ranges::any_of(system_of(proxies.values).groups(), [&](const GroupSpec& caller) {
    return is_proxy(caller) && caller.values.has("tls") && caller.values.calls().front().target == proxies.name;
  });
}

}  // namespace

constinit const std::span<const Parameter> connection_rows = kConnectionRows;

std::string misfit_of_security(const GroupSpec& proxies) {
  if (proxies.values.has("certificate") && !presents_certificate(proxies))
    return "certificate is never presented: use mutual TLS on this proxy or TLS on one that calls it, or remove it";
  if (!proxies.values.has("authorization")) return {};
  std::vector<std::string_view> known;
  for (const GroupSpec& group : system_of(proxies.values).groups())
    if (is_proxy(group) && group.name != proxies.name) known.push_back(group.name);
  const std::string expected = "the names of other ambassador groups, since only a proxy has a certificate";
  const std::vector<std::string_view> principals = words(proxies.values.word("authorization.principals"));
  if (principals.empty()) return "authorization.principals: " + unexpected(expected, "").text;
  for (const std::string_view principal : principals)
    if (std::ranges::count(known, principal) == 0)
      return fmt::format("authorization.principals: {}{}", unexpected(expected, principal).text,
                         suggestion(principal, known));
  return {};
}

std::optional<std::set<NodeId>> authorized_nodes(const ParameterValues& values) {
  if (!values.has("authorization")) return std::nullopt;
  std::set<NodeId> nodes;
  for (const std::string_view principal : words(values.word("authorization.principals")))
    if (const GroupSpec* group = system_of(values).find(principal))
      nodes.insert(group->nodes.begin(), group->nodes.end());
  return nodes;
}

PeerSecurity::PeerSecurity(const ParameterValues& values)
    : ttl_(values.has("certificate") ? std::optional(values.duration("certificate.ttl")) : std::nullopt),
      is_strict_(values.word("peer_authentication") == "strict"),
      authorized_(authorized_nodes(values)) {}

void PeerSecurity::start(Context& ctx) { issue(ctx, false); }

void PeerSecurity::rotate(Context& ctx) {
  if (!ttl_) return ctx.reject_order("it has no `certificate` setting");
  issue(ctx, true);
}

void PeerSecurity::issue(Context& ctx, bool is_rotation) {
  if (!ttl_) return;
  certificate_.not_after = ctx.clock() + *ttl_;
  ctx.record(kCertificateIssued, {.expiry = certificate_.not_after, .is_rotation = is_rotation});
  ctx.reset_timer(expiry_, kCertificateExpiry, *ttl_);
}

bool PeerSecurity::on_timer(Context& ctx, TimerId timer) {
  if (timer != expiry_) return false;
  ctx.record(kCertificateExpired);
  return true;
}

void PeerSecurity::on_handshake(Context& ctx, NodeId caller, const Handshake& handshake) {
  HandshakeReply reply = reply_to(handshake, ctx.clock());
  reply.certificate = certificate_;
  if (handshake.certificate && reply.is_accepted) {
    authenticated_.insert(caller);
    ctx.record(kPeerAuthenticated, {.caller = caller, .clock = ctx.clock()});
  }
  ctx.send(caller, reply);
}

// Envoy closes a plain-text connection to a strict port, which the caller sees as a failure that it can retry.
std::optional<Result> PeerSecurity::deny(Context& ctx, NodeId caller, const ServiceCall& call) const {
  const bool is_authenticated = authenticated_.contains(caller);
  const bool needs_tls = is_strict_ && !is_authenticated;
  if (!needs_tls && (!authorized_ || (is_authenticated && authorized_->contains(caller)))) return std::nullopt;
  spans::record_reason(ctx, kRequestDenied, caller, call.origin, needs_tls ? 0 : 1);
  return needs_tls ? Result(AnswerStatus::rejected) : kForbidden;
}

}  // namespace orrery::ambassador
