// The Server role: what every kind that serves requests does in the same way. It responds to health probes, fails
// requests during an outage, and rejects new requests while the process stops. The kind handles what is admitted.
#pragma once

#include "base/core/context.h"
#include "base/core/message_size.h"
#include "parts/calls/caller.h"
#include "parts/protocol/service_call.h"
#include "parts/server/keep_alive.h"

namespace orrery {

// The target answered `expired` while the caller was still waiting.
inline bool was_answered_expired(const CallEnd& end) {
  return !end.is_ok && !end.is_conflict() && end.failure == Failure::timeout && end.answered_by != kNoNode;
}

// The result that a proxy reports for a call that it forwarded.
inline Result forwarded_result(const CallEnd& end) {
  if (end.is_ok || end.is_conflict()) return end.result;
  return was_answered_expired(end) ? AnswerStatus::expired : AnswerStatus::failed;
}

inline constexpr Parameter kAnswerSizeParameter{"answer_size", ParameterType::size_distribution, "128B", "1B..1GiB",
                                                "Size of a response on the network, including headers"};
inline constexpr Parameter kIdleTimeoutParameter{
    "idle_timeout", ParameterType::duration, "none", "1us..24h",
    "Time after a response at which the server closes an idle connection of a caller's `connection_pool`. A request "
    "that is already on its way then fails with a broken connection. If unset, connections stay open"};
inline constexpr Parameter kMaxConnectionsParameter{
    "max_connections",
    ParameterType::integer,
    "none",
    "1..1000000",
    "Connections that an instance accepts from all callers together, including the idle ones of their `pool_size` or "
    "`connection_pool`. It refuses further ones, as PostgreSQL does",
    against(harms::kFailures, "<max_connections*2>|<max_connections*10>")};
inline constexpr Parameter kDeduplicateParameter{
    "deduplicate",
    ParameterType::boolean,
    "false",
    "",
    "Whether the store recognises a repeated write by its idempotency key. If false, it applies every attempt, as a "
    "plain SQL update does. `remembers_undo` implies it, and so does a service's `idempotent`",
    against(harms::kRepeats, "true")};
inline constexpr Parameter kRemembersUndoParameter{
    "remembers_undo",
    ParameterType::boolean,
    "false",
    "",
    "Whether the `undo` of a saga's step leaves a mark. The undo then does nothing if the step has not been applied, "
    "and the step is refused if it arrives later",
    against(harms::kWrong, "true",
            "false: forgets an undo that overtakes its step[, and accepts the step later]|"
            "true: remembers each undo[, and refuses a step that arrives after it]")};

// How a server treats the idempotency keys of requests.
struct KeyRules {
  KeyRules() = default;
  // Reads `deduplicate`, `remembers_undo` and `idempotent`, where the kind declares them.
  KeyRules(const ParameterValues& values, bool has_data);

  bool is_store = false, deduplicates = true;
  bool needs_keys = false;  // it recognises even the repetition of a call with `idempotent: false`
  bool remembers_undo = false;
};

class Server {
 public:
  explicit Server(MessageSize answer_size = MessageSize(), Transport transport = Transport::stream)
      : answer_size_(std::move(answer_size)), transport_(transport) {}
  void set_key_rules(const KeyRules& rules) { rules_ = rules; }
  // The key under which a store decides a write. Unless it deduplicates, each attempt gets a key that is not taken.
  template <class IsTaken>
  IdempotencyKey key_of_attempt(const Operation& write, IdempotencyKey key, const IsTaken& is_taken) const {
    constexpr std::int64_t kRepetition = -1;
    if (recognises_repetition(write)) return key;
    while (is_taken(key)) key = idempotency_key(key, kRepetition);
    return key;
  }
  // A kind that sets a timeout must also pass its timers on.
  KeepAlive& keep_alive() { return keep_alive_; }

  // Calls `handle(const ServiceCall&)` for an admitted request. False if the message is neither request nor probe.
  template <class Handler>
  bool on_message(Context& ctx, const Envelope& envelope, const Handler& handle) {
    return on_message(ctx, envelope, handle, [](const ServiceCall&) {});
  }
  // Also calls `refused(const ServiceCall&)` for a request that is not admitted, just before the server responds to it.
  template <class Handler, class Refused>
  bool on_message(Context& ctx, const Envelope& envelope, const Handler& handle, const Refused& refused) {
    const auto* sent = envelope.as<ServiceCall>();
    if (sent == nullptr) return on_probe(ctx, envelope);
    if (sent->connection_use != ConnectionUse::first && !keep_alive_.resume(ctx, envelope.from(), *sent)) return true;
    ServiceCall call = *sent;
    call.connection_use = ConnectionUse::first;  // the kind may forward the request
    receive(ctx, envelope.from(), call);
    if (const AnswerStatus status = admission(ctx, envelope.from(), call); status == AnswerStatus::ok) {
      handle(call);
    } else {
      refused(call);
      respond(ctx, envelope.from(),
              {.to = call.from,
               .result = status,
               .http_status = status == AnswerStatus::failed ? ctx.outage_status() : 500});
    }
    return true;
  }

  // Sends the one response to an admitted request. Sets its size.
  void respond(Context& ctx, NodeId caller, const ServiceAnswer& answer);
  // The same for a request that was forwarded: the response reports how that call ended.
  void respond(Context& ctx, NodeId caller, ReturnAddress to, const Operation& operation, const CallEnd& end);
  // An admitted request will get no response, for example because a retry has replaced it.
  void abandon(const Context& ctx, const ReturnAddress& to);

  // For Node::has_drained.
  bool is_idle() const { return open_ == 0; }

 private:
  bool recognises_repetition(const Operation& write) const;
  static bool on_probe(Context& ctx, const Envelope& envelope);
  void receive(Context& ctx, NodeId caller, ServiceCall& call);
  static void end_serving(const Context& ctx, const ReturnAddress& to, Span::End end);
  static AnswerStatus admission(Context& ctx, NodeId caller, const ServiceCall& call);

  MessageSize answer_size_;
  Transport transport_;  // of responses
  KeyRules rules_;
  KeepAlive keep_alive_;
  std::int64_t open_ = 0;
};

}  // namespace orrery
