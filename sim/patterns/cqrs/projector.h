// A projector: it takes the changes of a store in, one batch after the other, and keeps a view of them and how far it
// has come, on its disk. They come from the store itself or from a topic.
//
// The view and the position are two things to write, and a crash may come between them:
//   with-view     both in one write: each change is in the view once
//   after-view    the view first: changes may be taken in twice
//   before-view   the position first: changes may be lost
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <vector>

#include "core/distribution.h"
#include "core/flat_table.h"
#include "kit/client_records.h"
#include "patterns/cqrs/topic_reader.h"
#include "patterns/event_sourcing/aggregate.h"
#include "services/data/feed.h"
#include "services/data/synced_disk.h"

namespace orrery {

// What readers are shown: of each entity its latest value and version, and how many changes it has had. Events of an
// event store are folded by the function that its command handlers use.
class View {
 public:
  struct Row {
    std::int64_t value = 0, version = 0, changes = 0;
  };
  const Row& evolve(const StoredEvent& event);
  Row row(std::int64_t key) const;

 private:
  std::int64_t value_after(const StoredEvent& event);
  FlatTable<Row> rows_;
  std::optional<Aggregate> entities_;  // all of them; of an event store
};

class Projector {
 public:
  enum class Checkpoint : std::uint8_t { with_view, after_view, before_view };
  struct Rules {
    Checkpoint checkpoint = Checkpoint::with_view;
    std::int64_t batch = 100;  // changes at most that are written at once
    Distribution time;         // in seconds, that each takes
    FeedHoles::Rule holes = {};
    KeyShare keys = {};                       // of the entities that it shows
    bool ignores_repeated = false;            // changes whose version it has, or a later one
    std::optional<std::int64_t> poison = {};  // the entity whose changes it can never show
    bool skips_poison = false;                // goes on without them; otherwise it tries again and again
  };
  struct Source {
    NodeId store = kNoNode;
    std::span<const NodeId> topic = {};  // its brokers, in place of a store
    NodeId node() const { return topic.empty() ? store : topic.front(); }
  };

  // `number` tells the projectors of one node apart, also on its disk.
  Projector(Rules rules, std::int32_t number);

  // At the node's start and restart: takes in what the disk has kept, and goes on from there.
  void start(Context& ctx, const Source& source);
  void on_message(Context& ctx, const Envelope& envelope);
  bool on_timer(Context& ctx, TimerId timer);
  void on_synced(Context& ctx, SyncId sync);
  // Its view is what readers get from now on.
  void serve() { is_served_ = true; }
  // Its disk is free for another, and nothing of it is under way.
  void stop(Context& ctx);

  const View& view() const { return view_; }
  std::int64_t position() const { return position_; }  // up to which the view shows everything
  std::int64_t behind() const { return std::max(reader_.end(), topic_reader_.end()) - position_; }
  const FeedHoles& holes() const { return reader_.holes(); }

 private:
  using Events = Fetched::Events;
  struct Batch {
    Events events;
    std::int64_t next = 0;  // the position behind it
    // Of a reader that remembers holes: where the events stand, and when it had them, by both its clocks.
    std::vector<FeedPlace> places = {};
    Instant clock = {}, wall_clock = {};
  };
  enum class Step : std::uint8_t { idle, working, writing_first, writing_second };

  void take_next(Context& ctx);
  void write_view(Context& ctx);
  void write_position(Context& ctx);
  void show_batch(Context& ctx);
  // What the view has afterwards; nullptr where the change is ignored.
  const View::Row* evolve(const StoredEvent& event);
  // Whether it cannot take in the batch at hand as it is.
  bool fails(Context& ctx);
  void sync(Context& ctx);

  const Rules rules_;
  const std::int32_t number_;
  const Name log_, cell_;
  FeedReader reader_;  // of a store
  TopicReader topic_reader_;
  Source source_;
  bool is_served_ = false;
  View view_;
  std::int64_t position_ = 0;
  std::deque<Batch> waiting_;
  Batch batch_;  // at hand
  Step step_ = Step::idle;
  TimerId timer_;
  std::optional<SyncId> sync_;
};

}  // namespace orrery
