// A projector is the queue and the effect of a read model's ConsumerLoop. It gives out the events of a source in
// batches, and writes each batch to its view. It keeps the view, and a position for each partition, on disk.
//
// The view and the position are two things to write, and a crash may come between them:
//   with-view     both in one write: each change is in the view once
//   after-view    the view first: changes may be taken in twice
//   before-view   the position first: changes may be lost
// A broker that tracks acknowledgements gets them when the position is saved. They cannot be atomic with the view.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <vector>

#include "base/core/distribution.h"
#include "base/core/flat_table.h"
#include "parts/consumer/consumer_loop.h"
#include "parts/consumer/dead_letter_writer.h"
#include "parts/data/journal.h"
#include "parts/events/aggregate.h"
#include "parts/events/event_reader.h"
#include "parts/kit/client_records.h"

namespace orrery {

// What readers are shown: of each entity its latest value and version, and how many changes it has had. Events of an
// event store are folded by the function that its command handlers use.
class View {
 public:
  struct Row {
    std::int64_t value = 0, version = 0, changes = 0;
  };
  // A message without a version leaves the row's version and count as they are.
  const Row& evolve(const StoredEvent& event);
  Row row(std::int64_t key) const;
  std::size_t size() const { return rows_.size(); }
  View copy() const;

 private:
  std::int64_t value_after(const StoredEvent& event);
  FlatTable<Row> rows_;
  std::vector<std::pair<const EventDomain*, std::unique_ptr<Aggregate>>> domains_;  // each with all its entities
};

class Projector final : private EventSink, private WorkQueue, private ConsumerLoop::Effect {
 public:
  enum class Checkpoint : std::uint8_t { with_view, after_view, before_view };
  struct Rules {
    Checkpoint checkpoint = Checkpoint::with_view;
    std::int64_t batch = 100;  // changes at most that are written at once
    Distribution time;         // in seconds, that each takes
    FeedHoles::Rule holes = {};
    KeyShare keys = {};                       // of the entities that it shows
    bool ignores_repeated = false;            // changes that it has already applied
    bool merges_histories = false;            // versions then do not identify changes
    bool records_messages = false;            // that it ignores, as message_superseded
    FailurePolicy failure = {};
  };

  // `number` tells the projectors of one node apart, also on its disk. The source outlives the projector.
  Projector(Rules rules, std::int32_t number, const GroupSpec& source, std::string topic);

  // At the node's start and restart: recovers the view from disk and resumes reading.
  void start(Context& ctx);
  // These return false if the message or timer is not this projector's.
  bool on_message(Context& ctx, const Envelope& envelope);
  bool on_timer(Context& ctx, TimerId timer);
  void on_synced(Context& ctx, SyncId sync);
  void on_reset(Context& ctx, NodeId peer);
  // Its view is what readers get from now on. Only such a projector publishes dead letters, so that a rebuild does not
  // repeat them. The read model's values outlive it.
  void serve(Context& ctx, const ParameterValues& values);
  // Frees its disk for another projector.
  void stop(Context& ctx);
  // Completes a stop() that a crash has interrupted. Writes nothing otherwise.
  static void erase_remains(Storage& storage, std::int32_t number);

  void audit(Context& ctx, Audit& audit) const;

  const View& view() const { return view_; }
  // The view shows everything before these.
  const Positions& positions() const { return positions_; }
  std::int64_t position() const;  // their sum
  std::int64_t behind() const { return behind_; }
  // The changes in memory that the view does not show yet.
  std::int64_t held() const { return waiting_events_ + (step_ == Step::idle ? 0 : std::ssize(batch_.entries)); }
  std::size_t hole_count() const { return reader_->hole_count(); }
  bool is_writing() const { return step_ == Step::writing_first || step_ == Step::writing_second; }

 private:
  struct Entry {
    StoredEvent event;
    NodeId source = kNoNode;
  };
  struct Batch {
    std::vector<Entry> entries = {};
    Positions next = {};  // after it
    // Of a reader that remembers holes: where the events stand, and when it had them, by both its clocks.
    std::vector<FeedPlace> places = {};
    Instant clock = {}, wall_clock = {};
  };
  // The result of the batches before `first`. It is void once the log begins elsewhere.
  struct Snapshot {
    std::size_t first = 0;
    View view;
    FlatTable<std::int64_t> applied;
  };
  enum class Step : std::uint8_t { idle, working, writing_first, writing_second, blocked };
  using Slot = ConsumerLoop::Slot;

  void on_events(Context& ctx, const EventBatch& batch) override;
  FeedHoles recover(Context& ctx);
  std::int64_t behind_in(std::size_t partition) const;
  void go_on(Context& ctx);
  void begin_batch(Context& ctx);
  std::optional<Taken> take(Context& ctx) override;
  const Distribution& service_time(const StoredEvent&) const override { return rules_.time; }
  void apply(Context& ctx, Slot slot) override;
  bool set_aside(Context& ctx, Slot slot) override;
  void on_failed(Context& ctx, Receipt receipt, const Failure& failure) override;
  void finish(Context& ctx, Receipt receipt, const StoredEvent& event, Verdict verdict) override;
  void write_view(Context& ctx);
  void write_position(Context& ctx);
  void acknowledge(Context& ctx);
  void compact(Storage& storage) const;
  void show_batch(Context& ctx);
  // The count for `projected`; 0 if the event is ignored.
  std::int64_t evolve(const StoredEvent& event);

  const Rules rules_;
  const Name log_, cell_;
  const NodeId source_;
  const std::unique_ptr<EventReader> reader_;
  bool is_served_ = false;
  View view_;
  FlatTable<std::int64_t> applied_;  // by id: how often, of the events that no version identifies
  Positions positions_;
  Positions ends_;  // of the partitions, as far as they are known
  std::int64_t behind_ = 0;  // the sum of behind_in()
  std::deque<EventBatch> waiting_;
  std::int64_t waiting_events_ = 0;
  Batch batch_;  // in progress
  std::vector<Slot> applied_slots_;  // of the first entries of the batch; the next entry has the worker
  bool is_failing_ = false;          // at that entry, for good
  Step step_ = Step::idle;
  ConsumerLoop loop_;
  std::unique_ptr<DeadLetterWriter> dead_letters_;
  std::optional<SyncId> sync_;
};

}  // namespace orrery
