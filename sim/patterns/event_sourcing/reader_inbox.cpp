#include "patterns/event_sourcing/reader_inbox.h"

#include <algorithm>
#include <deque>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "parts/data/synced_disk.h"
#include "parts/events/cqrs_events.h"
#include "parts/events/event_reader.h"
#include "parts/events/event_sourcing_events.h"
#include "parts/events/failure_policy.h"
#include "parts/kit/node_kind.h"

namespace orrery::event_sourcing {

namespace {

class ReaderInbox final : public EventInbox, private EventSink {
 public:
  ReaderInbox(const ParameterValues& values, const GroupSpec& source)
      : source_(source.nodes.front()),
        starts_at_latest_(values.word("start_from") == "latest"),
        is_elected_(values.has("election")),
        is_sequenced_(values.boolean(FailurePolicy::kSequenced.path)),
        policy_(FailurePolicy::of(values)),
        poison_(values.has("poison_key") ? std::optional(values.integer("poison_key")) : std::nullopt),
        reader_(as_source(source).make_reader(
            {.source = &source, .topic = source_topic(values), .starts_at_latest = starts_at_latest_}, *this)) {}

  void start(Context& ctx) override {
    if (!is_elected_)
      keys_ = {static_cast<std::int64_t>(ctx.peers().size()), static_cast<std::int64_t>(ctx.position())};
    if (const auto* saved = ctx.storage().read<Positions>(kPositionsCell)) {
      skip_to(*saved);
    } else if (done_to_.empty()) {
      ctx.record(kHandlerSubscribed, source_);
    }
    read_to_ = done_to_;
    // A replay that was interrupted continues, because it may have parked a key's first event again behind the others.
    if (const auto* end = ctx.storage().read<std::size_t>(kReplayCell)) replayed_to_ = *end;
    if (is_sequenced_) begin_sequenced_replay(ctx.storage(), replayed_to_);
    reader_->start(ctx, done_to_, FeedHoles({}));
  }

  void skip_to(const Positions& positions) override {
    for (std::size_t partition = 0; partition < positions.size(); ++partition) {
      std::int64_t& position = position_in(done_to_, static_cast<std::int32_t>(partition));
      position = std::max(position, positions[partition]);
    }
  }
  Positions finished_positions() const override { return done_to_; }

  bool on_message(Context& ctx, const Envelope& envelope) override { return reader_->on_message(ctx, envelope); }
  bool on_timer(Context& ctx, TimerId timer) override {
    if (timer != backoff_) return reader_->on_timer(ctx, timer);
    is_paused_ = false;
    return true;
  }
  void on_reset(Context& ctx, NodeId peer) override { reader_->on_reset(ctx, peer); }

  void on_synced(Context& ctx, SyncId sync) override {
    if (!disk_.on_synced(sync)) return;
    for (std::size_t partition = 0; partition < syncing_.size(); ++partition)
      reader_->acknowledge(ctx, static_cast<std::int32_t>(partition), syncing_[partition]);
    save(ctx);
  }

  void replay_parked(Context& ctx) override {
    Storage& disk = ctx.storage();
    replayed_to_ = std::max(replayed_to_, disk.first(kParkedLog));
    if (replayed_to_ == disk.length(kParkedLog)) return ctx.reject_order("it has no parked events");
    is_replay_due_ = is_sequenced_;
    if (is_sequenced_) return;
    for (; replayed_to_ < disk.length(kParkedLog); ++replayed_to_)
      queue_.push_back({.entry = disk.entry<Entry>(kParkedLog, replayed_to_), .is_replayed = true});
  }

  const Entry* take(Context& ctx) override {
    while (true) {
      if (is_replay_due_ && failed_.count() == 0 && (queue_.empty() || !queue_.front().is_replayed))
        begin_sequenced_replay(ctx.storage(), ctx.storage().length(kParkedLog));
      if (queue_.empty()) break;
      if (const Entry* entry = front_entry(); entry == nullptr)
        pop(ctx);
      else if (parked_keys_.contains(entry->event.key) && !ctx.is_stopping())
        finish(ctx, Verdict::park);
      else
        break;
    }
    ctx.expose(cqrs::kBehind, std::ssize(queue_));
    return queue_.empty() || is_paused_ || ctx.is_stopping() ? nullptr : front_entry();
  }

  const Entry* front_entry() const {
    const std::optional<Entry>& entry = queue_.front().entry;
    return entry ? &*entry : nullptr;
  }

  void finish(Context& ctx, Verdict verdict) override {
    using Action = FailurePolicy::Action;
    const Entry& entry = *front_entry();
    FailedAttempts::Decision decision{verdict == Verdict::park ? Action::dead_letter : Action::skip};
    const std::int64_t attempts = parked_keys_.contains(entry.event.key) ? 0 : failed_.count() + 1;
    if (verdict == Verdict::retry) decision = failed_.add(ctx, policy_);
    switch (decision.action) {
      case Action::retry:
        is_paused_ = true;
        backoff_ = ctx.set_timer(kRetryDue, decision.backoff);
        return ctx.record(kEventRetried, ctx.self(), entry.number, attempts + 1);
      case Action::block:
        is_paused_ = true;
        return ctx.record(kHandlerBlocked, source_, entry.number, attempts, entry.event.key);
      case Action::crash: is_paused_ = true; return;
      case Action::dead_letter:
        if (is_sequenced_) parked_keys_.insert(entry.event.key);
        ctx.storage().append(kParkedLog, entry, kEventSize);
        ctx.record(kEventParked, ctx.self(), entry.number, attempts, entry.event.key);
        journal(ctx).handled(ctx.self(), entry.event, Handling::set_aside);
        break;
      case Action::skip:
        if (verdict == Verdict::retry) journal(ctx).handled(ctx.self(), entry.event, Handling::discarded);
        break;
    }
    const StoredEvent& event = entry.event;
    ctx.record(kEventFinished, queue_.front().source, event.origin.operation, event.key, event.version);
    failed_ = {};
    pop(ctx);
  }

  void audit(Context& ctx, Audit& audit) const override {
    audit.resumes(ctx.self(), done_to_, keys_);
    reader_->audit(ctx.self(), audit);
    // Behind an event that it can never process, only what the source keeps can still arrive.
    const bool is_blocked = policy_.keeps_event() && failed_.count() >= policy_.attempts_max;
    const bool never_gives_up = policy_.attempts_max == 0 || policy_.keeps_event();
    if (is_blocked || (never_gives_up && failed_.count() > 0 && front_entry()->event.key == poison_)) return;
    for (const Item& item : queue_)
      if (item.entry) audit.offers_to(ctx.self(), item.entry->event);
  }

  std::int64_t held() const override { return std::ssize(queue_); }
  bool has_drained() const override { return disk_.is_durable(disk_.latest()); }

 private:
  static constexpr Name kPositionsCell{"handler-positions"}, kParkedLog{"handler-parked"}, kRetryDue{"retry-due"};
  static constexpr Name kReplayCell{"handler-replay"};

  struct Item {
    std::optional<Entry> entry = {};  // empty: it only advances the position
    std::int32_t partition = 0;
    std::int64_t next = 0;     // the position to resume from after it
    NodeId source = kNoNode;   // of the partition
    bool is_replayed = false;  // it is the first of the parked events, and has no position
  };

  std::int64_t& position_in(Positions& positions, std::int32_t partition) const {
    const auto at = static_cast<std::size_t>(partition);
    if (positions.size() <= at) positions.resize(at + 1, starts_at_latest_ ? kFeedEnd : 0);
    return positions[at];
  }

  void on_events(Context& ctx, const EventBatch& batch) override {
    if (batch.first > batch.from) ctx.record(kEventsMissed, ctx.self(), batch.first - batch.from);
    std::int64_t& read_to = position_in(read_to_, batch.partition);
    for (std::size_t n = 0; n < batch.events->size(); ++n) {
      const StoredEvent& event = (*batch.events)[n];
      if (!keys_.has(event.key)) continue;
      read_to = batch.places[n].position + 1;
      // Positions do not identify an event: a relay may publish it twice, and some brokers number each delivery.
      const std::int64_t number = event.version > 0 ? event.version : event.origin.operation;
      queue_.push_back({Entry{event, number, std::max<std::int64_t>(0, batch.end - read_to)}, batch.partition, read_to,
                        batch.source});
    }
    if (std::exchange(read_to, batch.next) != batch.next)
      queue_.push_back({.partition = batch.partition, .next = batch.next});
  }

  // The parked events before `to` go to the front of the queue. The keys of the others stay blocked.
  void begin_sequenced_replay(Storage& disk, std::size_t to) {
    replayed_to_ = to;
    is_replay_due_ = false;
    parked_keys_.clear();
    disk.write(kReplayCell, replayed_to_, Bytes{8});
    for (std::size_t end = disk.length(kParkedLog); end > disk.first(kParkedLog); --end)
      if (const Entry& entry = disk.entry<Entry>(kParkedLog, end - 1); end > replayed_to_)
        parked_keys_.insert(entry.event.key);
      else
        queue_.push_front({.entry = entry, .is_replayed = true});
  }

  void pop(Context& ctx) {
    const Item& item = queue_.front();
    if (item.is_replayed)
      ctx.storage().discard(kParkedLog, ctx.storage().first(kParkedLog) + 1);
    else
      position_in(done_to_, item.partition) = item.next;
    queue_.pop_front();
    disk_.wrote();
    save(ctx);
  }

  // One sync at a time: the next one covers all events finished meanwhile.
  void save(Context& ctx) {
    if (is_saving() || has_drained()) return;
    syncing_ = done_to_;
    saving_ = disk_.latest();
    ctx.storage().write(kPositionsCell, done_to_, static_cast<Bytes>(sizeof(std::int64_t) * (done_to_.size() + 1)));
    disk_.begin_sync(ctx);
    std::int64_t total = 0;
    for (const std::int64_t position : done_to_) total += std::max<std::int64_t>(0, position);
    ctx.expose(kPosition, total);
  }
  bool is_saving() const { return !disk_.is_durable(saving_); }

  const NodeId source_;
  const bool starts_at_latest_, is_elected_, is_sequenced_;
  const FailurePolicy policy_;
  const std::optional<std::int64_t> poison_;
  const std::unique_ptr<EventReader> reader_;
  KeyShare keys_;
  std::deque<Item> queue_;  // the first is being processed
  Positions read_to_, done_to_, syncing_;
  SyncedDisk disk_;
  SyncedDisk::Write saving_ = 0;        // what the latest sync covers
  std::size_t replayed_to_ = 0;         // parked events before it are in the queue or finished
  FailedAttempts failed_;               // of the first in the queue
  bool is_paused_ = false;              // by a backoff, or until a restart
  bool is_replay_due_ = false;          // a sequenced one, which waits for the current event
  std::set<std::int64_t> parked_keys_;  // only with sequenced dead letters
  TimerId backoff_;
};

}  // namespace

std::unique_ptr<EventInbox> make_reader_inbox(const ParameterValues& values, const GroupSpec& source) {
  return std::make_unique<ReaderInbox>(values, source);
}

}  // namespace orrery::event_sourcing
