// The opening of one TCP connection, with or without a pool. The peer's kernel replies, so a paused process accepts.
#pragma once

#include <algorithm>

#include "base/core/context.h"

namespace orrery {

class TcpConnect {
 public:
  enum class Reply : std::uint8_t { none, accepted, refused };
  struct Step {
    Reply reply;
    Duration wait;  // until the reply arrives; without one, until the next request or the timeout
  };

  TcpConnect() = default;
  TcpConnect(Instant now, Duration timeout) : until_(now + std::min(timeout, kLongestConnect)) {}

  // Sends a connection request (SYN). Some time must be left.
  Step send(Context& ctx, NodeId peer) {
    const Duration left = time_left(ctx.clock());
    const ConnectReply reply = ctx.try_connect(peer);
    if (reply.round_trip < left) return {reply.is_refused ? Reply::refused : Reply::accepted, reply.round_trip};
    return {Reply::none, std::min(left, Duration::seconds(1 << std::max(0, unanswered_++ - kLinearRequests)))};
  }
  Duration time_left(Instant now) const { return until_ - now; }
  bool has_timed_out(Instant now) const { return now >= until_; }

 private:
  // Linux 6.5 repeats a connection request each second at first, then doubles the wait, and finally gives up
  // (ip-sysctl.rst: tcp_syn_linear_timeouts and tcp_syn_retries).
  static constexpr int kLinearRequests = 4;
  static constexpr Duration kLongestConnect = Duration::seconds(131);

  Instant until_;
  int unanswered_ = 0;
};

}  // namespace orrery
