// Keeps the data of a legacy system and of the services that replace it alike. Its ChangeCopier repeats each change on
// the other side. This node backfills the routes in turn, and drains a route for a cutover.
//
// If all systems are directly called services (systems.h), the backfill is a bulk copy (store_copy.h). A capture that
// has lost its disk cannot know who is served by a new service already, so it then writes every change of the feed
// instead. Otherwise the backfill is always the legacy feed from its start, and the batches of batch_copier.h.
//
// For a cutover, it raises the fence of the route in both stores, which then refuse an older epoch. All that was
// written before the fence has been read when the fence arrives in the feed. An event store has no such event, and
// reports the end of its feed instead.
//
// With an election only the leader copies. It leaves its positions in the coordinator.
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <vector>

#include "base/core/node.h"
#include "base/core/parameters.h"
#include "parts/election/leader_task.h"
#include "patterns/strangler_fig/batch_copier.h"
#include "patterns/strangler_fig/change_copier.h"
#include "patterns/strangler_fig/strangler_messages.h"

namespace orrery::strangler {

class ChangeCapture : public Node, public LeaderTask, private CallOwner {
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
  void on_order(Context& ctx, const Order& order) override { calls_.callers().on_order(ctx, order); }
  void on_configure(Context& ctx, std::span<const ConfigurationChange> changes) override {
    calls_.callers().configure(ctx, changes);
  }
  void on_stop(Context& ctx) override;
  void on_leadership_changed(Context& ctx) override;
  // Changes that are still open are copied after the restart.
  bool has_drained() const override { return !changes_ || !changes_->is_saving(); }

 protected:
  // The rule that a change capture could get wrong: data are alike when changes are written, and not when they are
  // read.
  virtual bool waits_for_writes() const { return true; }

 private:
  // A controller waits until all that was written before a fence is on both sides. The arrays have the legacy system
  // first.
  struct Draining {
    NodeId controller = kNoNode;
    Drain asked;
    std::array<std::optional<ChangeCopier::Sequence>, 2> fences = {};
    std::array<std::optional<std::int64_t>, 2> feed_ends = {};  // of an event store at its fence
    std::size_t system(std::size_t side) const { return side == 0 ? 0 : asked.route + 1; }
  };

  void begin_copying(Context& ctx);
  void on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) override;
  // Asks the legacy system for a copy of the next route, again and again until there is one.
  void backfill(Context& ctx);
  // The changes before `position` came with the bulk copy.
  void end_backfill(Context& ctx, std::int64_t position);
  void on_news(Context& ctx, NodeId controller, const RouteNews& news);
  void follow_routes(Context& ctx);
  void on_drain(Context& ctx, NodeId controller, const Drain& drain);
  // The subject of a call about a fence is no key: -2 and below, by route and side.
  static std::int64_t fence_subject(std::size_t route, std::size_t side) { return fence_of(2 * route + side); }
  void raise_fence(Context& ctx, std::int64_t subject);
  void on_fence_end(Context& ctx, std::int64_t subject, const CallEnd& end);
  bool is_drained(Draining& draining) const;
  void end_handler(Context& ctx);

  const ParameterValues values_;
  const bool is_through_calls_;
  CaptureCalls calls_;
  RouteMap routes_;
  NodeId controller_ = kNoNode;
  std::size_t backfilled_ = 0;  // routes
  std::size_t ready_ = 0;       // of them, those that its disk knows of
  SyncId ready_kept_{};
  TimerId ask_again_;

  // These exist while it copies.
  std::unique_ptr<ChangeCopier> changes_;
  std::unique_ptr<FeedEndProbe> probe_;
  std::unique_ptr<BatchCopier> batches_;  // of the route that is being backfilled through calls
  std::vector<Draining> draining_;
  FlatTable<std::int64_t> fence_retries_;  // subjects, by timer
};

}  // namespace orrery::strangler
