// An ambassador's events about connections, certificates, authorization and its upstream log.
#pragma once

#include "base/core/observed.h"

namespace orrery::ambassador {

// peer: the endpoint. a: time since the first packet, in nanoseconds; b: 0 plain text, 1 TLS, 2 mutual TLS.
inline constexpr DomainEvent kConnectionOpened{"connection_opened", Tone::plain, Weight::detail,
                                               "opens a {b|plain-text|TLS|mutual TLS} connection to {peer}"};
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
// b: a CloseReason.
inline constexpr DomainEvent kConnectionClosed{
    "connection_closed", Tone::plain, Weight::detail,
    "closes a connection to {peer}: {b|idle timeout|request limit reached|its request was cancelled|connection reset|"
    "the server closed it|too many are idle|its client has disconnected|it has left the endpoint list}"};
// peer: the endpoint, a: the client's operation, b: 0 after the server's idle timeout, 1 after a reboot.
inline constexpr DomainEvent kStaleConnection{
    "stale_connection", Tone::failing, Weight::detail,
    "has sent operation {op} on a connection that {peer} had {b|closed as idle|lost in a reboot}"};
// peer: the endpoint, a: the client's operation.
inline constexpr DomainEvent kAttemptGranted{
    "attempt_granted", Tone::plain, Weight::detail,
    "does not count an attempt at operation {op}, because a reused connection to {peer} broke"};
enum class ConnectError : std::uint8_t { timeout, reset, client_certificate, server_certificate, server_full };
// b: a ConnectError.
inline constexpr DomainEvent kConnectFailed{
    "connect_failed", Tone::failing, Weight::detail,
    "cannot connect to {peer}: {b|connect timeout|connection refused or reset|its own certificate has expired|the "
    "server's certificate has expired|the server is at max_connections}"};

inline constexpr Name kRotateCertificate{"rotate-certificate"};  // an admin command
// a: the expiry time on the proxy's clock, in nanoseconds; b: 1 if it replaces a certificate.
inline constexpr DomainEvent kCertificateIssued{"certificate_issued", Tone::serving, Weight::story,
                                                "{b|obtains|rotates} its certificate"};
inline constexpr DomainEvent kCertificateExpired{"certificate_expired", Tone::failing, Weight::story,
                                                 "now has an expired certificate"};
// peer: the caller, a: the time on the proxy's clock, in nanoseconds.
inline constexpr DomainEvent kPeerAuthenticated{"peer_authenticated", Tone::plain, Weight::detail,
                                                "verifies the certificate of {peer}"};
// peer: the caller, a: the client's operation, b: 0 under peer_authentication, 1 under authorization.
inline constexpr DomainEvent kRequestDenied{
    "request_denied", Tone::failing, Weight::detail,
    "denies {peer}'s request for operation {op}: {b|mutual TLS is required|the caller is not authorized}"};

// The upstream log: one of these for each request to an endpoint, unless it was redirected or lost to a hedged request.
// peer: the endpoint, a: the client's operation, b: the AttemptOutcome, c: the duration in microseconds.
inline constexpr DomainEvent kUpstreamSucceeded{"upstream_succeeded", Tone::plain, Weight::detail,
                                                "logs operation {op} to {peer}: ok after {c} us"};
inline constexpr DomainEvent kUpstreamFailed{
    "upstream_failed", Tone::failing, Weight::detail,
    "logs operation {op} to {peer}: {b||error|rejected|deadline expired|timeout|connection failure} after {c} us"};

}  // namespace orrery::ambassador
