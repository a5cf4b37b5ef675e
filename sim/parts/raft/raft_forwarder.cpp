#include "parts/raft/raft_forwarder.h"
#include "parts/calls/spans.h"

#include <algorithm>
#include <utility>

namespace orrery::raft {

void Forwarder::hold(Context& ctx, NodeId client, const ServiceCall& call) {
  held_.push_back({client, call, ctx.clock() + std::min(call.left, timeout_)});
}

void Forwarder::expire(const Context& ctx) {
  const Instant now = ctx.clock();
  for (; !held_.empty() && held_.front().expiry <= now; held_.pop_front())
    server_.abandon(ctx, held_.front().call.from);
  for (; !forwarded_.empty() && forwarded_.begin()->second.expiry <= now; forwarded_.erase(forwarded_.begin())) {
    const ServiceCall& call = forwarded_.begin()->second.call;
    spans::end_asking(ctx, call.origin, kNoNode, Span::End::cancelled);
    server_.abandon(ctx, call.from);
  }
}

// Numbers follow the clock, so that a response from before a restart matches nothing.
void Forwarder::forward(Context& ctx, NodeId leader, Transport transport) {
  expire(ctx);
  if (leader == kNoNode || held_.empty()) return;
  for (Request& request : std::exchange(held_, {})) {
    ServiceCall call = request.call;
    last_number_ = std::max(last_number_ + 1, ctx.clock().nanoseconds());
    call.from = {last_number_};
    call.origin.trace = spans::begin(ctx, call.origin.trace, {.peer = leader, .name = call.operation.what});
    ctx.send(leader, call, transport);
    forwarded_.emplace(last_number_, std::move(request));
  }
}

void Forwarder::on_answer(Context& ctx, NodeId leader, ServiceAnswer answer) {
  const auto request = forwarded_.extract(answer.to.number);
  if (request.empty()) return;
  answer.to = request.mapped().call.from;
  spans::end_asking(ctx, request.mapped().call.origin, kNoNode, spans::end_of(answer.result.status));
  if (answer.result.status == AnswerStatus::ok && answer.result.redirect.node == kNoNode)
    answer.result.redirect.node = leader;
  server_.respond(ctx, request.mapped().client, answer);
}

}  // namespace orrery::raft
