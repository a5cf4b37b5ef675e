// The TLS handshake between a proxy and an endpoint, after TCP has connected. There is no cryptography; a
// certificate is a principal and an expiry time.
#pragma once

#include <cstdint>
#include <optional>

#include "base/core/message.h"
#include "parts/protocol/operation.h"

namespace orrery {

// The principal of a certificate is the group of the node that presents it.
struct Certificate {
  Instant not_after = Instant::max();
  bool is_valid_at(Instant now) const { return now < not_after; }
};

// One round trip. The rounds count from 1.
struct Handshake {
  static constexpr Name name{"Handshake"};
  std::int64_t connection = 0;  // unique for the sender, also across restarts
  std::int64_t round = 0;
  std::optional<Certificate> certificate = {};  // in the last round of mutual TLS

  void describe(Description& out) const {
    out.add("connection", connection);
    out.add("round", round);
  }
  TcpConnectionId connection_id() const { return connection; }
};

struct HandshakeReply {
  static constexpr Name name{"HandshakeReply"};
  static constexpr MessageLook look = MessageLook::reply;
  std::int64_t connection = 0;
  bool is_accepted = true;  // false: the client's certificate has expired
  Certificate certificate = {};

  void describe(Description& out) const {
    out.add("connection", connection);
    out.add("accepted", is_accepted);
  }
  TcpConnectionId connection_id() const { return connection; }
};

inline HandshakeReply reply_to(const Handshake& handshake, Instant now) {
  return {handshake.connection, !handshake.certificate || handshake.certificate->is_valid_at(now)};
}

// The response to a caller that is not authorized, with its HTTP status as the value. Like a conflict, it is not
// retried and does not count as a failure of the endpoint.
inline constexpr Result kForbidden{AnswerStatus::rejected, 403};
inline bool is_forbidden(const Result& result) {
  return result.status == kForbidden.status && result.value == kForbidden.value;
}

}  // namespace orrery
