// A proxy's certificate, and its checks on callers: Istio's PeerAuthentication and AuthorizationPolicy. Certificates
// are verified only during the handshake, so an open connection outlives its certificate.
#pragma once

#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "base/core/context.h"
#include "parts/kit/system_graph.h"
#include "parts/protocol/handshake.h"
#include "parts/protocol/service_call.h"

namespace orrery::ambassador {

// The ambassador's settings for connections, TLS and authorization.
extern const std::span<const Parameter> connection_rows;
// Why those settings do not fit the rest of the system, or an empty text.
std::string misfit_of_security(const GroupSpec& proxies);
// The nodes of the groups in `authorization.principals`; nothing if every caller is authorized.
std::optional<std::set<NodeId>> authorized_nodes(const ParameterValues& values);

class PeerSecurity {
 public:
  explicit PeerSecurity(const ParameterValues& values);

  void start(Context& ctx);
  void rotate(Context& ctx);
  bool on_timer(Context& ctx, TimerId timer);  // false if the timer is not its own
  const Certificate& certificate() const { return certificate_; }

  void on_handshake(Context& ctx, NodeId caller, const Handshake& handshake);
  // Nothing if the caller may send requests. Otherwise records the denial and returns the response.
  std::optional<Result> deny(Context& ctx, NodeId caller, const ServiceCall& call) const;

 private:
  void issue(Context& ctx, bool is_rotation);

  const std::optional<Duration> ttl_;
  const bool is_strict_;
  const std::optional<std::set<NodeId>> authorized_;

  Certificate certificate_;
  TimerId expiry_;
  std::set<NodeId> authenticated_;  // since the start; a restart resets their connections
};

}  // namespace orrery::ambassador
