// The connections on which a proxy's clients send their requests. They are inferred: a client takes its most recently
// used idle connection, opens one if none is idle, and closes the connection of a request that times out.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <vector>

#include "base/core/ids.h"
#include "base/core/time.h"

namespace orrery::ambassador {

struct ClientSession {
  std::int64_t id = 0;  // in the order of opening, from 0
  bool is_new = true;   // this is its first request
};

class ClientSessions {
 public:
  ClientSession take(NodeId client) {
    std::deque<Idle>& idle = idle_[client];
    if (idle.empty()) return {opened_++, true};
    const ClientSession session{idle.back().id, false};
    idle.pop_back();
    return session;
  }
  void put(NodeId client, ClientSession session, Instant now) { idle_[client].push_back({session.id, now}); }
  // Closes the client's sessions that have been idle for `timeout`, and returns their ids.
  std::vector<std::int64_t> expire(NodeId client, Duration timeout, Instant now) {
    std::vector<std::int64_t> closed;
    for (std::deque<Idle>& idle = idle_[client]; !idle.empty() && now - idle.front().since >= timeout; idle.pop_front())
      closed.push_back(idle.front().id);
    return closed;
  }

 private:
  struct Idle {
    std::int64_t id;
    Instant since;
  };

  std::map<NodeId, std::deque<Idle>> idle_;  // oldest first
  std::int64_t opened_ = 0;
};

}  // namespace orrery::ambassador
