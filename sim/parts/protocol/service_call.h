// The one request and the one answer among groups, and whose operation they are for: a call has an operation on whose
// behalf it is made, perhaps several services away, and a time by which its answer is of use.
#pragma once

#include <cstdint>

#include "base/core/message.h"
#include "base/core/trace_context.h"
#include "parts/protocol/consistency.h"
#include "parts/protocol/digest.h"
#include "parts/protocol/operation.h"

namespace orrery {

// The client's operation that a call is made for, at whatever depth: the number is that of its `invoked`.
struct Origin {
  NodeId client = kNoNode;
  OperationNumber operation = 0;
  // The client has its answers to all its operations up to this one, and asks for none of them again.
  OperationNumber answered_to = 0;
  // What the sender was doing. Once a server has received the call, it is the serving of that call.
  TraceContext trace = {};
};

// As Origin::answered_to: the operation results from an event that may be delivered again, to any consumer of the
// group. A store then recognises it by its idempotency key alone, and does not forget that key.
inline constexpr OperationNumber kRedeliverable = -1;

// Names what a call is to bring about: the same for every attempt, at any layer, at one call of one operation, and
// different for any two calls of it.
using IdempotencyKey = std::int64_t;

inline IdempotencyKey idempotency_key(Origin origin) {
  return Digest().add(index(origin.client)).add(origin.operation).value();
}
// Of the n-th call (from 0) that is made to carry out the one with the key `parent`.
inline IdempotencyKey idempotency_key(IdempotencyKey parent, std::int64_t n) {
  return Digest().add(parent).add(n).value();
}

// Where a caller finds what an answer is about; it comes back as it was sent.
struct ReturnAddress {
  std::int64_t number = 0;   // of the try: no number comes twice from one node, not even after a crash
  std::uint32_t slot = 0;    // of the call
  std::uint32_t caller = 0;  // of the node's callers
  // By the clock of the server, which sets them.
  Instant arrived = {}, awaited_until = Instant::max();
  // Positive for a connection of a proxy's pool, which the server can close. Negative for any other separate one.
  TcpConnectionId connection = kSharedConnection;
  std::uint64_t serving = 0;  // TraceContext::span; the server sets it
};

// `half_open`: the connection is from before a reboot of the server's machine, which therefore does not know it.
enum class ConnectionUse : std::uint8_t { first, reused, half_open };

// Convert between a time left and an instant. The maximum means no limit.
constexpr Instant limit_after(Instant now, Duration left) {
  return left == Duration::max() ? Instant::max() : now + left;
}
constexpr Duration time_until(Instant limit, Instant now) {
  return limit == Instant::max() ? Duration::max() : limit - now;
}

struct ServiceCall {
  static constexpr Name name{"Call"};
  ReturnAddress from;
  Origin origin;
  IdempotencyKey idempotency_key = 0;
  Operation operation = {};
  // The caller waits no longer for the answer. As gRPC's grpc-timeout it is a time left, not an instant: no two clocks
  // need agree; what the message takes on its way is not counted.
  Duration left = Duration::max();
  std::int32_t attempt = 1;  // 1 is the first
  Bytes size = kDefaultWireSize;
  bool is_asking = false;  // sent here by a redirect that holds for it alone: Redis' ASKING
  Consistency consistency = Consistency::unset;
  // The time limit that travels on: it also ends the calls that are made for this one.
  Duration deadline = Duration::max();
  ConnectionUse connection_use = ConnectionUse::first;

  // At the server that has received it.
  Duration deadline_left(Instant now) const { return time_until(limit_after(from.arrived, deadline), now); }

  void describe(Description& out) const {
    out.add("number", origin.operation);
    out.add("attempt", static_cast<std::int64_t>(attempt));
    if (left != Duration::max()) out.add("left", left);
    if (deadline != Duration::max()) out.add("deadline", deadline);
    out.add("operation", operation.what.text());
    out.add("key", operation.key);
    if (operation.value != 0) out.add("value", operation.value);
    if (operation.expected != kAnyVersion) out.add("expected", operation.expected);
  }
  Bytes wire_size() const { return size; }
  TcpConnectionId connection_id() const { return from.connection; }
};

struct ServiceAnswer {
  static constexpr Name name{"Answer"};
  static constexpr MessageLook look = MessageLook::reply;
  static constexpr Said refusals[] = {
      {"status", "failed"}, {"status", "rejected"}, {"status", "expired"}, {"status", "conflict"}};
  ReturnAddress to;
  Result result = {};
  bool is_full = true;      // false: a fallback stands in for a part of it
  bool has_effect = false;  // of what is not ok: something that it needs may have been done
  Bytes size = kDefaultWireSize;
  // Of what was rejected: by a limit of the proxy's own, and a proxy that hears it does not try again (Envoy's header
  // x-envoy-overloaded).
  bool is_overloaded = false;
  int http_status = 500;  // of a failure

  void describe(Description& out) const {
    out.add("status", name_of(result.status).text());
    if (result.value != 0) out.add("value", result.value);
    if (result.version != 0) out.add("version", result.version);
    out.add("full", is_full);
    if (is_overloaded) out.add("overloaded", true);
    if (http_status != 500) out.add("http_status", std::int64_t{http_status});
  }
  Bytes wire_size() const { return size; }
  TcpConnectionId connection_id() const { return to.connection; }
};

}  // namespace orrery
