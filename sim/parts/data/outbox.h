// The outbox of a store: its changes, each with a mark that says whether it was passed on. Relays take what is unsent,
// publish it, and mark it as sent ("Transactional outbox", Richardson, Microservices Patterns, 3.3.7).
//
//   unsent --taken, and published by a relay--> sent
//      ^                |
//      +--- the lock is over, or the relay's connection gone
//
// What was marked since the last sync is unsent again after a crash.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <vector>

#include "parts/data/feed.h"
#include "parts/kit/client_records.h"

namespace orrery {

class Audit;

struct TakeUnsent {
  static constexpr Name name{"TakeUnsent"};
  std::int64_t number = 0;  // the answer bears it too
  std::int64_t max = 0;     // > 0
  KeyShare keys = {};       // of these entities alone
  Duration lock = {};       // for so long nobody else is given them (SKIP LOCKED); 0: they are not locked
  void describe(Description& out) const { out.add("max", max); }
};
struct Unsent {
  static constexpr Name name{"Unsent"};
  static constexpr MessageLook look = MessageLook::reply;
  static constexpr std::string_view cargo = "changes";
  std::int64_t number = 0;
  std::vector<StoredEvent> events = {};
  std::vector<std::int64_t> positions = {};  // of the events
  void describe(Description& out) const { out.add("changes", static_cast<std::int64_t>(events.size())); }
  Bytes wire_size() const { return kDefaultWireSize + kStoredEventSize * static_cast<Bytes>(events.size()); }
};
// Has no answer: what is not marked is taken once more.
struct MarkSent {
  static constexpr Name name{"MarkSent"};
  std::vector<std::int64_t> positions;
  void describe(Description& out) const { out.add("changes", static_cast<std::int64_t>(positions.size())); }
};

class Outbox {
 public:
  // The events that `feed` tells of; it must outlive the outbox.
  explicit Outbox(const Feed& feed) : feed_(feed) {}

  // At the node's start and restart.
  void recall(Context& ctx);
  // False where the message is for somebody else.
  bool on_message(Context& ctx, const Envelope& envelope);
  void on_reset(NodeId relay);
  void audit(Audit& audit) const;
  // For an owner that stores the marks itself, in place of MarkSent.
  void mark_sent(Context& ctx, const std::vector<std::int64_t>& positions);

 private:
  struct Lock {
    NodeId relay = kNoNode;
    Instant until;
  };
  // On the disk.
  struct Sent {
    std::int64_t to = 0;             // everything before it
    std::set<std::int64_t> further;  // and these
  };
  void on_take(Context& ctx, NodeId relay, const TakeUnsent& take);
  void on_sent(Context& ctx, const MarkSent& sent);

  const Feed& feed_;
  Sent sent_;
  std::map<std::int64_t, Lock> locks_;  // by position
};

}  // namespace orrery
