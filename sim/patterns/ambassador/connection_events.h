// An ambassador's events about connections, certificates, authorization and its upstream log.
#pragma once

#include <cstdint>

#include "base/core/observed.h"
#include "parts/protocol/operation.h"

namespace orrery {
enum class AttemptOutcome : std::uint8_t;
}  // namespace orrery

namespace orrery::ambassador {

enum class Security : std::uint8_t { plain, tls, mutual_tls };
struct ConnectionOpened {
  NodeId endpoint = kNoNode;
  Duration connect_time = {};  // since the first packet
  Security security = {};
  ORRERY_FIELDS(endpoint, connect_time, security, _);
};
inline constexpr EventOf<ConnectionOpened> kConnectionOpened{
    "connection_opened", Tone::plain, Weight::detail,
    "opens a {security|plain-text|TLS|mutual TLS} connection to {endpoint}"};

enum class CloseReason : std::uint8_t {
  idle,
  request_limit,
  abandoned,
  reset,
  by_server,
  surplus,
  client_left,
  unlisted
};

struct ConnectionClosed {
  NodeId endpoint = kNoNode;
  CloseReason reason = {};
  ORRERY_FIELDS(endpoint, _, reason, _);
};
inline constexpr EventOf<ConnectionClosed> kConnectionClosed{
    "connection_closed", Tone::plain, Weight::detail,
    "closes a connection to {endpoint}: {reason|idle timeout|request limit reached|its request was cancelled|"
    "connection reset|the server closed it|too many are idle|its client has disconnected|it has left the endpoint "
    "list}"};

struct StaleConnection {
  NodeId endpoint = kNoNode;
  OperationNumber operation = 0;
  bool is_half_open = false;  // after a reboot; otherwise after the server's idle timeout
  ORRERY_FIELDS(endpoint, operation, is_half_open, _);
};
inline constexpr EventOf<StaleConnection> kStaleConnection{
    "stale_connection", Tone::failing, Weight::detail,
    "has sent operation {operation} on a connection that {endpoint} had {is_half_open|closed as idle|lost in a "
    "reboot}"};

struct AttemptGranted {
  NodeId endpoint = kNoNode;
  OperationNumber operation = 0;
  ORRERY_FIELDS(endpoint, operation, _, _);
};
inline constexpr EventOf<AttemptGranted> kAttemptGranted{
    "attempt_granted", Tone::plain, Weight::detail,
    "does not count an attempt at operation {operation}, because a reused connection to {endpoint} broke"};

enum class ConnectError : std::uint8_t { timeout, reset, client_certificate, server_certificate, server_full };

struct ConnectFailed {
  NodeId endpoint = kNoNode;
  ConnectError error = {};
  ORRERY_FIELDS(endpoint, _, error, _);
};
inline constexpr EventOf<ConnectFailed> kConnectFailed{
    "connect_failed", Tone::failing, Weight::detail,
    "cannot connect to {endpoint}: {error|connect timeout|connection refused or reset|its own certificate has expired|"
    "the server's certificate has expired|the server is at max_connections}"};

inline constexpr Name kRotateCertificate{"rotate-certificate"};  // an admin command

struct CertificateIssued {
  Instant expiry = {};       // on the proxy's clock
  bool is_rotation = false;  // it replaces a certificate
  ORRERY_FIELDS(_, expiry, is_rotation, _);
};
inline constexpr EventOf<CertificateIssued> kCertificateIssued{"certificate_issued", Tone::serving, Weight::story,
                                                               "{is_rotation|obtains|rotates} its certificate"};
inline constexpr EventOf<> kCertificateExpired{"certificate_expired", Tone::failing, Weight::story,
                                               "now has an expired certificate"};

struct PeerAuthenticated {
  NodeId caller = kNoNode;
  Instant clock = {};  // the proxy's
  ORRERY_FIELDS(caller, clock, _, _);
};
inline constexpr EventOf<PeerAuthenticated> kPeerAuthenticated{"peer_authenticated", Tone::plain, Weight::detail,
                                                               "verifies the certificate of {caller}"};

struct RequestDenied {
  NodeId caller = kNoNode;
  OperationNumber operation = 0;
  bool is_unauthorized = false;  // denied by `authorization`; otherwise by `peer_authentication`
  NodeId client = kNoNode;
  ORRERY_FIELDS(caller, operation, is_unauthorized, client);
};
inline constexpr EventOf<RequestDenied> kRequestDenied{
    "request_denied", Tone::failing, Weight::detail,
    "denies {caller}'s request for operation {operation}: {is_unauthorized|mutual TLS is required|the caller is not "
    "authorized}"};

struct UpstreamEnded {
  NodeId endpoint = kNoNode;
  OperationNumber operation = 0;
  AttemptOutcome outcome = {};
  std::int64_t duration_us = 0;
  ORRERY_FIELDS(endpoint, operation, outcome, duration_us);
};
// The upstream log: one of these for each request to an endpoint, unless it was redirected or lost to a hedged request.
inline constexpr EventOf<UpstreamEnded> kUpstreamSucceeded{
    "upstream_succeeded", Tone::plain, Weight::detail,
    "logs operation {operation} to {endpoint}: ok after {duration_us} us"};
inline constexpr EventOf<UpstreamEnded> kUpstreamFailed{
    "upstream_failed", Tone::failing, Weight::detail,
    "logs operation {operation} to {endpoint}: {outcome||error|rejected|deadline expired|timeout|connection failure} "
    "after {duration_us} us"};

}  // namespace orrery::ambassador
