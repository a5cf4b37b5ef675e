// The client side of an event source. Each source kind supplies an adapter for its own protocol
// (NodeKind::make_reader), so that a consumer reads any of them in the same way.
//
// A source has partitions, and positions rise within each. Events of one key arrive in order, unless the source does
// not promise that. Delivery is at least once.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "base/core/context.h"
#include "parts/data/feed.h"
#include "parts/kit/system_graph.h"

namespace orrery {

class Audit;

// The setting of every kind that saves a reader's position when it shuts down.
inline constexpr Parameter kCheckpointOnStop{
    "checkpoint_on_stop",
    ParameterType::boolean,
    "true",
    "",
    "Whether the read position (offset or checkpoint) is saved when the node shuts down gracefully. With false, "
    "reading resumes at the last regular save, so a `stop` can repeat events as a `kill` does",
    against(harms::kRepeats, "true", "false: saves no position when it stops")};

// By partition: the position of the next event to read. A partition beyond the end starts at 0.
using Positions = std::vector<std::int64_t>;

// Consecutive events of one partition. It may be empty, and still advance `next` or `end`.
struct EventBatch {
  std::int32_t partition = 0;
  NodeId source = kNoNode;  // the first node of the replicas or brokers that hold the partition
  std::int64_t from = 0;    // the position that was requested
  std::int64_t next = 0;    // the position to resume from once this batch is processed
  std::int64_t end = 0;     // of the partition, as far as it is known
  std::int64_t first = 0;   // the oldest position that the source retains; above `from` if events were deleted unread
  Fetched::Events events;   // never null
  std::vector<FeedPlace> places = {};  // one for each event
};

struct ReaderSettings {
  const GroupSpec* source = nullptr;
  std::string topic = {};                       // empty: the first topic, or all topics of an MQTT broker
  std::int64_t batch = 100;                     // maximum events in one EventBatch
  Duration wait = Duration::milliseconds(100);  // long-poll time of one fetch
  std::int32_t number = 0;                      // tells the readers of one node apart
  bool starts_at_latest = false;                // in partitions for which start() has no position
  bool stops_at_deleted = false;                // requests deleted events again instead of skipping them
  FeedHoles::Rule holes = {};                   // of a feed that numbers changes before they commit
};

class EventSink {
 public:
  // It may acknowledge, but must not destroy the reader.
  virtual void on_events(Context& ctx, const EventBatch& batch) = 0;

 protected:
  ~EventSink() = default;
};

// Every reader receives all events of its source. Instances that share the work filter by key.
class EventReader {
 public:
  virtual ~EventReader() = default;

  // At the node's start and restart. `holes` are those remembered in partition 0 before a restart.
  virtual void start(Context& ctx, const Positions& from, const FeedHoles& holes) = 0;
  // These return false if the message or timer is not this reader's.
  virtual bool on_message(Context& ctx, const Envelope& envelope) = 0;
  virtual bool on_timer(Context& ctx, TimerId timer) = 0;
  virtual void on_reset(Context&, NodeId /*peer*/) {}

  // The events of the partition before `next` are durably processed. A source that tracks progress itself, such as
  // Cloud Pub/Sub or MQTT, redelivers until then. Its positions only number the deliveries, and it cannot be read
  // again.
  virtual void acknowledge(Context&, std::int32_t /*partition*/, std::int64_t /*next*/) {}

  // Reports the events that it has received or will receive, and has not given to the sink.
  virtual void audit(NodeId /*self*/, Audit&) const {}

  // Positions that were passed and are still expected.
  virtual std::size_t hole_count() const { return 0; }
};

}  // namespace orrery
