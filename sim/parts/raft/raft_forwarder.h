// How an etcd follower treats a client's request: it passes it on to the leader, and the response back. Without a
// leader the request waits. One that went to a leader that has failed gets no response, so the client waits for its
// timeout.
#pragma once

#include <deque>
#include <map>

#include "parts/server/server.h"

namespace orrery::raft {

class Forwarder {
 public:
  // `server` has admitted the requests. `timeout`: the longest that one waits for a leader.
  Forwarder(Server& server, Duration timeout) : server_(server), timeout_(timeout) {}

  void hold(Context& ctx, NodeId client, const ServiceCall& call);
  // At the end of each handler. `leader` is kNoNode if none is known, and may be this server.
  void forward(Context& ctx, NodeId leader, Transport transport);
  // The response names the leader, for clients with `balance: leader`.
  void on_answer(Context& ctx, NodeId leader, ServiceAnswer answer);

 private:
  struct Request {
    NodeId client;
    ServiceCall call;
    Instant expiry;
  };
  void expire(const Context& ctx);

  Server& server_;
  const Duration timeout_;
  std::deque<Request> held_;
  std::map<std::int64_t, Request> forwarded_;  // by ReturnAddress::number
  std::int64_t last_number_ = 0;
};

}  // namespace orrery::raft
