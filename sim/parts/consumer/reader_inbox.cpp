#include "parts/consumer/reader_inbox.h"

#include <algorithm>
#include <deque>
#include <limits>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "parts/consumer/consumer.h"
#include "parts/consumer/event_inbox.h"
#include "parts/consumer/log_follower.h"
#include "parts/events/consumer_events.h"
#include "parts/events/cqrs_events.h"
#include "parts/events/event_sourcing_events.h"
#include "parts/kit/node_kind.h"

namespace orrery {

using namespace event_sourcing;

namespace {

class ReaderInbox final : public EventInbox {
 public:
  explicit ReaderInbox(const ParameterValues& values)
      : EventInbox(values),
        values_(values),
        is_sequenced_(values.boolean(FailurePolicy::kSequenced.path)),
        parks_(values.declared().find("dead_letters_to") == nullptr),
        discards_(!parks_ && !values.has("dead_letters_to")),
        policy_(FailurePolicy::of(values)) {}

  void start(Context& ctx, const Positions& handed_down) override {
    ctx.expose(kReading, kCatchingUp);
    LogFollower::Rules rules{.reader = {.source = event_source(values_),
                                        .topic = source_topic(values_),
                                        .starts_at_latest = starts_at_latest(values_)}};
    rules.on_batch = [](Context& now, const EventBatch& batch) {
      if (batch.first > batch.from)
        now.record(kEventsMissed, {.handler = now.self(), .events = batch.first - batch.from});
    };
    if (!values_.has("election")) rules.keys = {std::ssize(ctx.peers()), static_cast<std::int64_t>(ctx.position())};
    log_ = std::make_unique<LogFollower>(std::move(rules));
    if (!log_->start(ctx, handed_down)) ctx.record(consuming::kSubscribed, {.source = source()});
    // A replay that was interrupted continues, because it may have parked a key's first event again behind the others.
    if (const auto* end = ctx.storage().read<std::size_t>(kReplayCell)) replayed_to_ = *end;
    if (is_sequenced_) begin_sequenced_replay(ctx.storage(), replayed_to_);
  }

  Positions finished_positions() const override { return log_->done(); }

  void on_message(Context& ctx, const Envelope& envelope) override { log_->on_message(ctx, envelope); }
  void on_timer(Context& ctx, TimerId timer) override { log_->on_timer(ctx, timer); }
  void on_reset(Context& ctx, NodeId peer) override { log_->on_reset(ctx, peer); }
  void on_synced(Context& ctx, SyncId sync) override { log_->on_synced(ctx, sync); }

  // replay-parked
  void on_order(Context& ctx, const Order&) override {
    Storage& disk = ctx.storage();
    replayed_to_ = std::max(replayed_to_, disk.first(kParkedLog));
    if (replayed_to_ == disk.length(kParkedLog)) return ctx.reject_order("it has no parked events");
    is_replay_due_ = is_sequenced_;
    if (is_sequenced_) return;
    for (; replayed_to_ < disk.length(kParkedLog); ++replayed_to_)
      replayed_.push_back(disk.entry<Entry>(kParkedLog, replayed_to_));
  }

  std::optional<Taken> take(Context& ctx) override {
    if (current_) return {};
    if (is_replay_due_ && replayed_.empty()) begin_sequenced_replay(ctx.storage(), ctx.storage().length(kParkedLog));
    ctx.expose(cqrs::kBehind, held());
    if (ctx.is_stopping() || (replayed_.empty() && log_->waiting() == 0)) return {};
    current_ = replayed_.empty() ? log_->take()->ticket : kReplayed;
    const Entry entry = entry_of(*current_);
    const bool is_behind_parked = parked_keys_.contains(entry.event.key);
    return Taken{*current_, entry.event, is_behind_parked, entry.event.version, entry.behind};
  }

  void on_failed(Context& ctx, Receipt receipt, const Failure& failure) override {
    has_failed_ = true;
    if (failure.is_poison) note_poison(ctx, entry_of(receipt).event);
  }

  Custody custody() const override { return {.keeps_dead_letters = !discards_}; }

  void on_pending(Context&, Receipt) override {
    current_.reset();
    has_failed_ = false;
    ++pending_;
  }

  void finish(Context& ctx, Receipt receipt, const StoredEvent&, Verdict verdict) override {
    const Entry entry = entry_of(receipt);
    const StoredEvent& event = entry.event;
    if (verdict == Verdict::dead_letter && discards_) verdict = Verdict::skip;
    expose_reading(ctx, entry.behind);
    is_blocked_ = is_blocked_ || verdict == Verdict::block;
    if (verdict == Verdict::abandon || verdict == Verdict::block) return;
    if (verdict == Verdict::dead_letter) {
      if (is_sequenced_) parked_keys_.insert(event.key);
      if (parks_ || is_sequenced_) ctx.storage().append(kParkedLog, entry, kParkedSize);
    }
    if (receipt == current_) on_pending(ctx, receipt);
    --pending_;
    if (receipt != kReplayed) return log_->finish(ctx, receipt);
    ctx.storage().discard(kParkedLog, ctx.storage().first(kParkedLog) + 1);
    replayed_.pop_front();
    log_->note_write(ctx);
  }

  void settle(Context& ctx) override {
    ctx.hold_events(held());
    if (has_failed_) ctx.expose(cqrs::kBehind, held());
    std::int64_t total = 0;
    for (const std::int64_t position : log_->done()) total += std::max<std::int64_t>(0, position);
    ctx.expose(kPosition, total);
  }

  // Behind an event that it can never process, only what the source keeps can still arrive.
  void audit(Context& ctx, Audit& audit) const override {
    const bool is_stuck = is_blocked_ || (current_ && has_failed_ && policy_.sticks_at(entry_of(*current_).event.key));
    log_->audit(ctx.self(), audit, !is_stuck);
    for (const Entry& entry : replayed_)
      if (!is_stuck) audit.offers_to(ctx.self(), entry.event);
  }

  bool has_drained() const override { return pending_ == 0 && !log_->is_saving(); }

 private:
  struct Entry {
    StoredEvent event;
    std::int64_t behind = 0;  // newer events at the source when it was read
  };

  static constexpr Name kParkedLog{"handler-parked"}, kReplayCell{"handler-replay"};
  static constexpr Bytes kParkedSize = 256;
  static constexpr Receipt kReplayed = std::numeric_limits<Receipt>::max();  // the front of replayed_

  std::int64_t held() const { return log_->unfinished() + std::ssize(replayed_); }

  Entry entry_of(Receipt receipt) const {
    if (receipt == kReplayed) return replayed_.front();
    const LogFollower::Item& item = log_->item(receipt);
    return {item.event, item.behind};
  }

  // The parked events before `to` are processed next. The keys of the others stay blocked.
  void begin_sequenced_replay(Storage& disk, std::size_t to) {
    replayed_to_ = to;
    is_replay_due_ = false;
    parked_keys_.clear();
    disk.write(kReplayCell, replayed_to_, Bytes{8});
    for (std::size_t at = disk.first(kParkedLog); at < disk.length(kParkedLog); ++at)
      if (const Entry& entry = disk.entry<Entry>(kParkedLog, at); at < replayed_to_)
        replayed_.push_back(entry);
      else
        parked_keys_.insert(entry.event.key);
  }

  const ParameterValues values_;
  const bool is_sequenced_;
  const bool parks_, discards_;  // its dead letters; with neither, they go to a topic
  const FailurePolicy policy_;
  std::unique_ptr<LogFollower> log_;
  std::deque<Entry> replayed_;      // parked events that precede those of the log
  std::size_t replayed_to_ = 0;     // parked events before it are in replayed_ or finished
  std::optional<Receipt> current_;  // the event that has the worker, or that blocks the others
  bool has_failed_ = false;         // at the current event
  std::int64_t pending_ = 0;        // events that wait for the topic of their results
  bool is_blocked_ = false;
  bool is_replay_due_ = false;          // a sequenced one, which waits for the current event
  std::set<std::int64_t> parked_keys_;  // only with sequenced dead letters
};

}  // namespace

std::unique_ptr<Inbox> make_reader_inbox(const ParameterValues& consumer) { return make_inbox<ReaderInbox>(consumer); }

std::string reader_inbox_misfit(const GroupSpec& consumer) {
  const ParameterValues& values = consumer.values;
  const GroupSpec& source = *event_source(values);
  if (values.has("election") && values.boolean(FailurePolicy::kSequenced.path))
    return "sequenced_dead_letters cannot be combined with election: the next leader does not have the parked events";
  if (can_replay(source)) return {};
  if (values.has("election"))
    return fmt::format("election: '{}' keeps no messages for a handler that takes over later", source.name);
  if (deployment_time(values) == Duration() || starts_at_latest(values)) return {};
  return fmt::format(
      "'{}' keeps no messages for a handler that subscribes later; {}", source.name,
      values.declared().find("start_from") != nullptr ? "with begins_at, set start_from: latest" : "remove begins_at");
}

}  // namespace orrery
