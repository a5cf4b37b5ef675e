// The messages of the Bully and Chang-Roberts elections.
#pragma once

#include "base/core/message.h"

namespace orrery::election {

// A node and its id, which is unique in the group.
struct Contender {
  NodeId node = kNoNode;
  std::int64_t id = 0;
  std::int64_t lap = 0;  // in a ring: rises with each message that the node originates, also across a crash
};

struct LeaderHeartbeat {
  static constexpr Name name{"LeaderHeartbeat"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  std::int64_t id = 0;
  void describe(Description& out) const { out.add("id", id); }
};

struct BullyElection {
  static constexpr Name name{"BullyElection"};
  static constexpr MessageLook look = MessageLook::vote;
  void describe(Description&) const {}
};

struct BullyAnswer {
  static constexpr Name name{"BullyAnswer"};
  static constexpr MessageLook look = MessageLook::vote_reply;
  void describe(Description&) const {}
};

struct BullyCoordinator {
  static constexpr Name name{"BullyCoordinator"};
  std::int64_t id = 0;
  void describe(Description& out) const { out.add("id", id); }
};

struct RingElection {
  static constexpr Name name{"RingElection"};
  static constexpr MessageLook look = MessageLook::vote;
  Contender highest = {};
  std::int64_t number = 0;  // of the hop, for RingAck
  void describe(Description& out) const { out.add("id", highest.id); }
};

struct RingElected {
  static constexpr Name name{"RingElected"};
  Contender leader = {};
  std::int64_t number = 0;
  void describe(Description& out) const { out.add("id", leader.id); }
};

struct RingAck {
  static constexpr Name name{"RingAck"};
  static constexpr MessageLook look = MessageLook::reply;
  std::int64_t number = 0;
  void describe(Description&) const {}
};

}  // namespace orrery::election
