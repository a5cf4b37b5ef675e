#include "patterns/cqrs/relay_inbox.h"

#include <algorithm>
#include <utility>

#include "parts/consumer/log_follower.h"
#include "parts/data/log_capture.h"
#include "parts/pubsub/event_path.h"
#include "patterns/cqrs/outbox_reader.h"

namespace orrery {

namespace {

class RelayInbox final : public Inbox {
 public:
  RelayInbox(const ParameterValues& values, bool has_restarted)
      : values_(values),
        has_restarted_(has_restarted),
        polls_outbox_(polls_outbox(values)),
        batch_(values.integer("batch")),
        batch_wait_(values.duration("batch_wait")) {}

  void start(Context& ctx, const Positions& handed_down) override {
    source_ = source_of_instance(values_, ctx.peers().size(), ctx.position());
    collects_since_ = ctx.clock();
    KeyShare keys;
    if (values_.word("shares") == "entities" && !values_.has("election"))
      keys = {std::ssize(ctx.peers()), static_cast<std::int64_t>(ctx.position())};
    log_ = std::make_unique<LogFollower>(polls_outbox_ ? outbox_rules(keys) : capture_rules(keys));
    log_->start(ctx, handed_down);
  }

  void on_message(Context& ctx, const Envelope& envelope) override { log_->on_message(ctx, envelope); }
  void on_reset(Context& ctx, NodeId peer) override { log_->on_reset(ctx, peer); }
  void on_synced(Context& ctx, SyncId sync) override { log_->on_synced(ctx, sync); }
  void on_stop(Context& ctx) override { log_->on_stop(ctx); }
  void on_timer(Context& ctx, TimerId timer) override {
    if (timer == batch_due_) {
      batch_due_ = {};
      collected_ = log_->waiting();
    } else {
      log_->on_timer(ctx, timer);
    }
  }

  std::optional<Taken> take(Context& ctx) override {
    if (!has_work(ctx.is_stopping()) || !collect(ctx)) return {};
    collected_ = std::max<std::int64_t>(0, collected_ - 1);
    const LogFollower::Item& item = *log_->take();
    return Taken{.receipt = item.ticket, .event = item.event, .number = item.event.version, .behind = item.behind};
  }

  void on_pending(Context& ctx, Receipt) override { collects_since_ = ctx.clock(); }

  void finish(Context& ctx, Receipt receipt, const StoredEvent&, Verdict) override { log_->finish(ctx, receipt); }

  void settle(Context& ctx) override { ctx.hold_events(log_->unfinished()); }
  Positions finished_positions() const override { return log_->saved(); }
  bool has_drained() const override {
    return !has_work(true) && log_->unfinished() == log_->waiting() && !log_->is_saving();
  }
  void audit(Context& ctx, Audit& audit) const override { log_->audit(ctx.self(), audit); }

 private:
  static constexpr Name kBatchDue{"relay-batch-due"};
  static constexpr Duration kFeedWait = Duration::milliseconds(500);

  // A relay that stops finishes a batch of an outbox. It reads the rest of a log again after its restart.
  bool has_work(bool is_stopping) const { return log_->waiting() > 0 && (polls_outbox_ || !is_stopping); }

  LogFollower::Rules outbox_rules(KeyShare keys) const {
    return {.reader = {.source = source_.get()},
            .make_reader = [this, keys](EventSink& sink) { return make_outbox_reader(values_, *source_, keys, sink); },
            .commit_every = std::nullopt};
  }

  LogFollower::Rules capture_rules(KeyShare keys) const {
    using OnGap = LogFollower::OnGap;
    const auto on_gap = [this](std::string_view setting) {
      const std::string& word = values_.word(setting);
      return word == "fail" ? OnGap::fail : word == "snapshot" ? OnGap::read_all : OnGap::skip;
    };
    const bool is_elected = values_.has("election");
    LogFollower::Rules rules{
        .reader = {.source = source_.get(),
                   .topic = source_topic(values_),
                   .batch = batch_,
                   .wait = kFeedWait,
                   .starts_at_latest = has_restarted_ && values_.word("on_missing_offset") == "latest",
                   .stops_at_deleted = !is_broker(*source_->kind)},
        .keys = keys,
        .commit_every = can_replay(*source_) ? std::optional(values_.duration(kCommitEvery.path)) : std::nullopt,
        .commits_on_stop = values_.boolean(kCheckpointOnStop.path),
        .has_slot = has_replication_slots(*source_),
        .confirms_unsaved = values_.word("confirms") == "published",
        .on_lost = on_gap("on_lost_position"),
        .on_missing = on_gap("on_missing_offset")};
    // A snapshot reads the log from its start, and a new leader resumes at the position of another instance.
    rules.frees_feed = !is_elected && rules.on_lost != OnGap::read_all && rules.on_missing != OnGap::read_all;
    // A relay that was running when a database dropped its slot has lost a position, even if that is 0.
    if (rules.has_slot && !has_restarted_ && !is_elected) rules.on_missing.reset();
    if (values_.has("confirm_every")) rules.confirm_every = values_.duration("confirm_every");
    return rules;
  }

  // Whether the next change may be published. After Debezium's ChangeEventQueue.poll, which is called again as soon as
  // it has returned, even without changes. Such empty polls need no timer.
  bool collect(Context& ctx) {
    if (batch_wait_ == Duration() || collected_ > 0) return true;
    if (log_->waiting() >= batch_) {
      ctx.cancel_timer(std::exchange(batch_due_, {}));
      collected_ = batch_;
      return true;
    }
    const Duration elapsed = ctx.clock() - collects_since_;
    if (batch_due_ == TimerId{})
      batch_due_ = ctx.set_timer(kBatchDue, batch_wait_ * (elapsed / batch_wait_ + 1) - elapsed);
    return false;
  }

  const ParameterValues values_;
  const bool has_restarted_, polls_outbox_;
  const std::int64_t batch_;
  const Duration batch_wait_;
  std::shared_ptr<const GroupSpec> source_;
  std::unique_ptr<LogFollower> log_;
  std::int64_t collected_ = 0;  // changes that no longer wait for their batch
  Instant collects_since_;
  TimerId batch_due_;
};

}  // namespace

bool polls_outbox(const ParameterValues& relay) {
  return relay.word("reads") != "capture" && has_outbox_table(*event_source(relay));
}

std::unique_ptr<Inbox> make_relay_inbox(const ParameterValues& relay, bool has_restarted) {
  return std::make_unique<RelayInbox>(relay, has_restarted);
}

}  // namespace orrery
