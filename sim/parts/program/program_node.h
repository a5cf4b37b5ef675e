// A node whose handlers run in a user's program. It turns what happens to the node into lines of the protocol
// (docs/model/own-nodes.md), and checks and carries out the actions that come back.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <string_view>

#include "base/core/node.h"
#include "parts/calls/breaker/breaker_events.h"
#include "parts/election/election_events.h"
#include "parts/program/program_group.h"
#include "parts/server/server.h"

namespace orrery::program {

// Any text is allowed; the words of a circuit breaker also colour the node.
inline constexpr Field kState{"state", ValueType::name, calls::kBreakerStates};

struct RejectedByProgram {
  NodeId caller = kNoNode;
  ORRERY_FIELDS(caller, _, _, _);
};
inline constexpr EventOf<RejectedByProgram> kRequestRejected{"request_rejected", Tone::failing, Weight::detail,
                                                             "rejects a request from {caller}"};

inline constexpr std::string_view kReplyStatuses[] = {"ok",      "failed",     "unknown", "rejected",
                                                      "expired", "redirected", "conflict"};

class ProgramNode final : public Node {
 public:
  ProgramNode(ProgramGroup& group, std::size_t life);

  void on_start(Context& ctx) override { start(ctx, false); }
  void on_restart(Context& ctx) override { start(ctx, true); }
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_synced(Context& ctx, SyncId sync) override;
  void on_order(Context& ctx, const Order& order) override;
  void on_reset(Context& ctx, NodeId peer) override;
  bool has_drained() const override { return server_.is_idle(); }

 private:
  struct OpenRequest {
    NodeId caller;
    ReturnAddress address;
  };
  struct OpenCall {
    std::int64_t number;  // the program's
    NodeId callee;
    TimerId timeout;
    TraceContext span;
  };

  void start(Context& ctx, bool is_restart);
  void on_request(Context& ctx, NodeId caller, const ServiceCall& request);
  void end_call(Context& ctx, std::int64_t call, Span::End end, std::string_view status, const Result& result = {});
  void step(Context& ctx, std::string_view on, std::string_view members);

  void act(Context& ctx, const Action& action);
  void send(Context& ctx, const Action& action);
  void set_timer(Context& ctx, const Action& action);
  void cancel_timer(Context& ctx, const Action& action);
  void reply(Context& ctx, const Action& action);
  void call(Context& ctx, const Action& action);
  void use_disk(Context& ctx, const Action& action);
  void show(Context& ctx, const Action& action);
  void reach_output(Context& ctx, std::string_view point);

  ProgramGroup& group_;
  const ParameterValues& values_;
  const Transport transport_;
  ProgramGroup::Life life_;
  Server server_;
  std::map<std::int64_t, OpenRequest> requests_;  // by handle
  std::map<std::int64_t, OpenCall> calls_;        // by ReturnAddress::number
  std::map<std::string, TimerId> timers_;
  // By TimerId::slot.
  std::map<std::uint32_t, std::string> timer_names_;
  std::map<std::uint32_t, std::int64_t> timeouts_;
  std::int64_t handles_ = 0, syncs_begun_ = 0, syncs_ended_ = 0;
  std::int64_t writes_ = 0, synced_writes_ = 0;
  std::deque<std::int64_t> covered_writes_;  // `writes_` at the start of each pending sync
};

}  // namespace orrery::program
