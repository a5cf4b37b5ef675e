// Follows the feed of each store of a migration, and repeats every change on the other side. It is the queue and the
// effect of a ConsumerLoop. The loop has a worker for each key, and the lag is its service time.
//
//   read --lag over, no earlier change of its key is open--> written --ok--> done
//                                                              |--conflict, the other side is as far--> done
//                                                              |--conflict, it lacks earlier versions--> forced |
//                                                              blocked
//                                                              +--no answer--> written again
//
// A change is written on condition of the version before it, so one that comes late or twice never replaces a newer
// one. A value can be forced over missing versions. An event such as a deposit cannot, so it blocks its entity.
//
// A change is written as the user's own operation, so that the other side recognises the user's retry. If that store no
// longer remembers the operation, it is written as the capture's. Copies are not copied back.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "parts/consumer/consumer_loop.h"
#include "parts/consumer/log_follower.h"
#include "patterns/strangler_fig/capture_calls.h"
#include "patterns/strangler_fig/feed_end_probe.h"

namespace orrery::strangler {

// Systems are numbered as the capture's calls: 0 is the legacy system. Key k belongs to the route k mod routes.
class ChangeCopier final : private WorkQueue, private ConsumerLoop::Effect {
 public:
  // Orders the changes and fences of one system as they were read.
  using Sequence = std::int64_t;
  using OnFence = std::function<void(std::size_t system, const StoredEvent& fence, Sequence sequence)>;

  // `values` and `calls` are the capture's. The changes of a route are held until release() has been called for it, or
  // until it is below `released`.
  ChangeCopier(const ParameterValues& values, CaptureCalls& calls, std::size_t released, OnFence on_fence);

  // `handed_down` is empty, or has the positions of an earlier leader for each system.
  void start(Context& ctx, const std::vector<Positions>& handed_down);
  // Gives up the changes in progress. The owner forgets their calls, and destroys the copier.
  void abandon(Context& ctx);
  void on_message(Context& ctx, const Envelope& envelope);
  void on_timer(Context& ctx, TimerId timer);
  void on_synced(Context& ctx, SyncId sync);
  void on_reset(Context& ctx, NodeId peer);
  void on_stop(Context& ctx);
  void on_call_end(Context& ctx, std::int64_t key, const CallEnd& end);
  void audit(Audit& audit) const;

  // The changes of a route whose legacy system is retired stay in the new system's feed.
  void set_retired(Context& ctx, std::size_t route, bool is_retired);
  // The next route has a bulk copy with the legacy system's changes before `position`.
  void release(Context& ctx, std::int64_t position);

  NodeId server(std::size_t system) const { return sources_[system].server; }
  const GroupSpec& store(std::size_t system) const { return *sources_[system].store; }
  std::vector<Positions> saved_positions() const;
  bool is_saving() const;
  // All that the legacy system's feed had when it was first read is on both sides.
  bool has_copied_history() const;
  std::int64_t backlog(const FeedEndProbe::Answer& feed) const;
  std::int64_t open_keys() const { return std::ssize(open_); }
  // The sequence that follows the first `end` positions of a feed with one partition, once they have been read.
  std::optional<Sequence> sequence_after(std::size_t system, std::int64_t end) const;
  bool has_copied(std::size_t route, std::size_t system, Sequence before) const;

 private:
  struct Change {
    std::size_t system = 0;  // that it comes from
    LogFollower::Ticket ticket = 0;
    Sequence sequence = 0;
    std::int64_t expected = 0;  // the version on the other side that it is written over
    bool is_own = false;        // it is written as the capture's operation
  };
  using Slot = ConsumerLoop::Slot;
  struct OpenKey {
    std::deque<Change> changes;   // in order, and never empty; the first is ready, in the loop, or blocked
    bool has_lagged = false;      // the lag is over, for all changes that join the queue
    std::optional<Slot> calling;  // of the first change, while its call is under way
  };
  struct Source {
    NodeId server = kNoNode;  // names the system in events: the first node that the facade calls
    const GroupSpec* store = nullptr;
    std::int64_t services = 0;                   // as of SystemBehind
    std::unique_ptr<LogFollower> log = nullptr;  // null if its changes are not copied
    bool is_retired = false;
    std::set<std::pair<std::int64_t, std::int64_t>> own = {};  // key and version of what was written there
    FlatTable<std::int64_t> versions = {};                     // through calls: by key, the latest that was read
    std::int64_t version_of(std::int64_t key) const {
      const std::int64_t* version = versions.find(static_cast<std::uint64_t>(key));
      return version == nullptr ? 0 : *version;
    }
  };

  LogFollower::Rules rules_of(std::size_t system);
  const StoredEvent& event_of(const Change& change) const {
    return sources_[change.system].log->item(change.ticket).event;
  }
  std::size_t route_of(std::int64_t key) const { return static_cast<std::uint64_t>(key) % calls_.routes(); }
  std::size_t target_of(const Change& change) const {
    return change.system == 0 ? route_of(event_of(change).key) + 1 : 0;
  }
  void take_read(Context& ctx, std::size_t system);
  void enqueue(Context& ctx, const Change& change);
  bool needs_copy(const Change& change);
  std::optional<Taken> take(Context& ctx) override;
  const Distribution& service_time(const StoredEvent& event) const override;
  void apply(Context& ctx, Slot slot) override;
  void on_conflict(Context& ctx, Slot slot, Change& change, std::int64_t other_version);
  void finish(Context& ctx, Receipt receipt, const StoredEvent& event, Verdict verdict) override;

  const ParameterValues& values_;
  CaptureCalls& calls_;
  const OnFence on_fence_;
  const Distribution lag_, no_lag_;
  const std::int64_t counter_lead_;  // 0: counters are not copied
  const bool is_through_calls_;
  std::vector<Source> sources_;
  std::map<std::int32_t, std::int64_t> first_ends_;  // of the legacy system's partitions, when they were first read
  std::map<std::int64_t, OpenKey> open_;
  std::deque<std::int64_t> ready_;  // the open keys whose first change the loop has not taken yet
  std::size_t released_;            // routes
  std::vector<Change> held_;        // of the other routes
  Sequence sequence_ = 0;
  ConsumerLoop loop_;
};

}  // namespace orrery::strangler
