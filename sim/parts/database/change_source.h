// What a primary offers to consumers. Captures read the log through a replication slot. Projections and outbox relays
// read a table of changes, which is replicated with the data and never deleted.
#pragma once

#include "parts/data/feed.h"
#include "parts/data/outbox.h"
#include "parts/database/replica.h"

namespace orrery::database {

// The response of a standby, which names its primary.
Fetched fetch_redirect(const Fetch& fetch, std::int64_t end, NodeId primary);

class ChangeSource {
 public:
  ChangeSource(Context& ctx, Replica& replica, const SystemGraph& system);
  ChangeSource(const ChangeSource&) = delete;
  ChangeSource& operator=(const ChangeSource&) = delete;

  // Consumers may read the log before `end`.
  void publish(Context& ctx, std::int64_t end);
  // Handles everything but MarkSent. `first`: the oldest position of the retained log.
  void on_message(Context& ctx, const Envelope& envelope, std::int64_t first);
  void mark_sent(Context& ctx, const MarkSent& marks) { outbox_.mark_sent(ctx, marks.positions); }
  bool on_timer(Context& ctx, TimerId timer) { return feed_.on_timer(ctx, timer); }
  void on_reset(NodeId peer) { outbox_.on_reset(peer); }
  void audit(Audit& audit) const { outbox_.audit(audit); }

 private:
  void read(std::int64_t from, std::int64_t count, Feed::Page& page) const;
  void on_fetch(Context& ctx, NodeId reader, const Fetch& fetch, std::int64_t first);
  // kNoNode for a reader of the table. The candidates of an election share one slot.
  NodeId slot_owner(NodeId reader) const;

  Replica& replica_;
  const SystemGraph& system_;
  Feed feed_{[this](Context&, std::int64_t from, std::int64_t count, Feed::Page& page) { read(from, count, page); }};
  Outbox outbox_{feed_};
};

}  // namespace orrery::database
