// Change data capture between an old system and the services that replace it: it reads the feed of each store, and
// writes every change to the store on the other side, translated.
//
//   fetched --lag over, no earlier change of its key is open--> written --ok--> done
//                                                                 |  \--conflict, the other side is as far--> done
//                                                                 |   \--conflict, it lacks earlier ones--> written
//                                                                 over it no answer: again
//
// First the old system copies what it holds to each new service in turn (store_copy.h); changes of a route are held
// back until then, and those go on that are not in the copy. A capture that has lost its disk cannot know who is served
// by a new service already: it writes every change since the feed's first instead. A change is written on condition of
// the version before it: one that comes late or twice never takes the place of a newer. It is written as the user's own
// operation, so that the other side knows it when the user tries again there; one whose user has had his answer as the
// capture's. What it has written itself it does not bring back. It keeps its positions on its disk, each behind all
// that is open.
//
// When users are to change sides, it raises the fence of their route in both stores: nothing that bears an older epoch
// is done after that. The fence is an event of the feed like any other; all that was written before it has been read
// when it comes.
//
// Unless all systems are directly called services (systems.h), there is no bulk copy: the backfill is the old system's
// feed from its start, written through ordinary calls, and the batches of batch_copier.h.
//
// Of a route whose old system is retired the changes stay in the new one's feed, until the old one stands by again.
//
// Its calls are as a facade's: the old system first, then the new services. An entity with key k belongs to the new
// service k mod services.
#pragma once

#include <array>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "base/core/flat_table.h"
#include "base/core/node.h"
#include "base/core/parameters.h"
#include "parts/calls/caller_set.h"
#include "parts/data/store_copy.h"
#include "parts/events/event_reader.h"
#include "patterns/strangler_fig/batch_copier.h"
#include "patterns/strangler_fig/feed_end_probe.h"
#include "patterns/strangler_fig/strangler_messages.h"

namespace orrery::strangler {

class ChangeCapture : public Node, private CallOwner, private EventSink {
 public:
  static const Parameters parameters;
  static const std::vector<Field> fields;
  static const std::vector<DomainEvent> events;
  static const std::vector<std::string_view> orders;
  static std::unique_ptr<Node> make(const ParameterValues& values);
  static std::string contradiction(const ParameterValues& values);

  explicit ChangeCapture(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_restart(Context& ctx) override;
  void on_synced(Context& ctx, SyncId sync) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_reset(Context& ctx, NodeId peer) override;
  bool audit(Context& ctx, Audit& audit) override;
  void on_order(Context& ctx, const Order& order) override;
  void on_configure(Context& ctx, std::span<const ConfigurationChange> changes) override {
    callers_.configure(ctx, changes);
  }
  void on_stop(Context& ctx) override;
  bool has_drained() const override { return !stop_sync_; }

 protected:
  // The rule that a change capture could get wrong: data are alike when changes are written, and not when they are
  // read.
  virtual bool waits_for_writes() const { return true; }

 private:
  struct Change {
    std::size_t source = 0;  // which of the stores
    std::size_t partition = 0;
    std::int64_t position = 0;
    StoredEvent event;
    std::int64_t expected = 0;  // the version on the other side that it is written over
    bool is_answered = false;   // its user asks no more
    std::int64_t sequence = 0;  // orders the changes and fences of all partitions as they were read
  };
  struct Partition {
    std::int64_t next = 0;                       // the position to read
    std::set<std::int64_t> open = {};            // positions that are not done
    std::optional<std::int64_t> first_end = {};  // the end of the partition when it was first read
    std::int64_t done_to() const { return open.empty() ? next : *open.begin(); }
  };
  struct Source {
    NodeId node = kNoNode;  // names the system in events: the first node that the facade calls
    std::unique_ptr<EventReader> reader = nullptr;
    std::vector<Partition> partitions = {};
    std::set<std::pair<std::int64_t, std::int64_t>> own = {};  // key and version of what was written there
    FlatTable<std::int64_t> versions = {};                     // through calls: by key, the latest that was read
    std::span<const NodeId> replicas = {};                     // of a store with replication slots
    std::int64_t services = 0;                                 // as of SystemBehind
    std::int64_t version_of(std::int64_t key) const {
      const std::int64_t* version = versions.find(static_cast<std::uint64_t>(key));
      return version == nullptr ? 0 : *version;
    }
  };
  // A controller waits until all that was written before a fence is on both sides.
  struct Draining {
    NodeId controller = kNoNode;
    Drain asked;
    std::array<std::optional<std::int64_t>, 2> fences = {};  // as Change::sequence: old system, new one
  };

  std::size_t services() const { return callers_.size() - 1; }
  std::size_t route_of(std::int64_t key) const { return static_cast<std::uint64_t>(key) % services(); }
  std::size_t target_of(const Change& change) const { return change.source == 0 ? route_of(change.event.key) + 1 : 0; }
  void make_sources(Context& ctx);
  void start_reading(Context& ctx, std::size_t source);
  void on_events(Context& ctx, const EventBatch& batch) override;
  void on_gap(Context& ctx, const EventBatch& batch);
  void confirm_positions(Context& ctx);
  void take(Context& ctx, Change change);
  // Whether the change needs no copy, for example because it is one.
  bool is_on_both_sides(Context& ctx, const Change& change);
  void write_next(Context& ctx, std::int64_t key);
  void on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) override;
  void finish(Context& ctx, std::int64_t key);
  void begin(Context& ctx, const std::vector<Positions>* kept);
  void keep_positions(Context& ctx);
  // Asks the old system for a copy of the next route, again and again until there is one.
  void backfill(Context& ctx);
  void on_copied(Context& ctx, const KeysCopied& copied);
  bool has_copied_history() const;
  std::int64_t backlog(const FeedEndProbe::Answer& feed) const;
  void end_backfill(Context& ctx, std::int64_t position);
  void on_news(Context& ctx, NodeId controller, const RouteNews& news);
  void on_drain(Context& ctx, NodeId controller, const Drain& drain);
  // Calls about fences go by what is no key: -2 and below, by route and side.
  static std::int64_t fence_ticket(std::size_t route, std::size_t side) { return fence_of(2 * route + side); }
  void raise_fence(Context& ctx, std::int64_t ticket);
  void on_fence_end(Context& ctx, std::int64_t ticket, const CallEnd& end);
  void on_fence_read(const Change& fence);
  // Whether all that was written before the fences is on both sides.
  bool is_drained(const Draining& draining) const;
  bool is_retired(std::size_t source) const {
    return source > 0 && routes_[source - 1].step.stage == Stage::retired &&
           routes_[source - 1].next.stage == Stage::retired;
  }
  void end_drains(Context& ctx);
  void end_handler(Context& ctx);

  const ParameterValues values_;
  const Distribution lag_;
  const bool is_reverse_;
  const std::int64_t counter_lead_;  // 0: counters are not copied
  const Bytes backfill_batch_;
  const Duration backfill_pause_;
  CallerSet callers_;
  std::vector<Source> sources_;                             // as the callers
  std::map<std::int64_t, std::deque<Change>> changes_;      // by key, in order; the first is being written, or waits
  FlatTable<std::int64_t> timers_;                          // the keys whose next change is due then
  std::size_t backfilled_ = 0;                              // routes
  std::size_t ready_ = 0;                                   // of them those that its disk knows of
  std::vector<Change> held_;                                // of routes that are not backfilled
  TimerId ask_again_;
  SyncId ready_kept_{};
  NodeId controller_ = kNoNode;
  std::vector<Draining> draining_;
  RouteMap routes_;
  std::int64_t written_ = 0;  // the number of its latest operation
  std::int64_t done_ = 0;
  std::int64_t read_ = 0;    // changes and fences
  std::size_t reading_ = 0;  // the source whose reader is handling a message or timer
  std::optional<SyncId> stop_sync_;
  TimerId confirm_due_;

  bool is_through_calls_ = false;
  std::unique_ptr<BatchCopier> copier_;  // of the route that is being backfilled through calls
  std::unique_ptr<FeedEndProbe> probe_;
};

}  // namespace orrery::strangler
