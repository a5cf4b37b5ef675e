// The Server role: what every kind that serves requests does in the same way. It responds to health probes, fails
// requests during an outage, and rejects new requests while the process stops. The kind handles what is admitted.
#pragma once

#include "core/context.h"
#include "services/calls/caller.h"
#include "services/protocol/service_call.h"

namespace orrery {

class Server {
 public:
  explicit Server(Bytes answer_size = kDefaultWireSize) : answer_size_(answer_size) {}

  // Calls `handle(const ServiceCall&)` for an admitted request. False if the message is neither request nor probe.
  template <class Handler>
  bool on_message(Context& ctx, const Envelope& envelope, const Handler& handle) {
    const auto* call = envelope.as<ServiceCall>();
    if (call == nullptr) return on_probe(ctx, envelope);
    if (admit(ctx, envelope.from(), *call)) handle(*call);
    return true;
  }

  // Sends the one response to an admitted request. Sets its size.
  void respond(Context& ctx, NodeId caller, ServiceAnswer answer);
  // The same for a request that was forwarded: the response reports how that call ended.
  void respond(Context& ctx, NodeId caller, ReturnAddress to, const Operation& operation, const CallEnd& end);
  // An admitted request will get no response, for example because a retry has replaced it.
  void abandon() { --open_; }

  // For Node::has_drained.
  bool is_idle() const { return open_ == 0; }

 private:
  static bool on_probe(Context& ctx, const Envelope& envelope);
  bool admit(Context& ctx, NodeId caller, const ServiceCall& call);

  Bytes answer_size_;
  std::int64_t open_ = 0;
};

}  // namespace orrery
