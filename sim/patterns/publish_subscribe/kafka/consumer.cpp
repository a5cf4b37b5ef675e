// What a consumer does with messages: it fetches ahead, polls for a batch and works on one after the other.
#include "patterns/publish_subscribe/kafka/consumer.h"

#include <algorithm>
#include <utility>

#include "parts/calls/call_events.h"
#include "parts/calls/policies.h"
#include "parts/calls/spans.h"
#include "parts/clients/client_events.h"
#include "parts/data/journal.h"
#include "parts/events/event_reader.h"
#include "parts/events/topic_links.h"
#include "parts/protocol/service_events.h"
#include "parts/protocol/stretched.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/handout_events.h"
#include "parts/pubsub/publishing.h"
#include "patterns/publish_subscribe/kafka/consumer_names.h"
#include "patterns/publish_subscribe/poison.h"

namespace orrery {

using namespace pubsub;

namespace {

Assignor assignor_of(const std::string& word) {
  if (word == "range") return Assignor::range;
  if (word == "round-robin") return Assignor::round_robin;
  return word == "sticky" ? Assignor::sticky : Assignor::cooperative_sticky;
}

}  // namespace

const Parameters Consumer::parameters{
    as_link(LinkType::reads,
            {"subscribes_to", ParameterType::group_name, "", "broker",
             "Broker group that hosts the topic to consume, or GROUP/TOPIC if the brokers have several topics"}),
    {"start_from", ParameterType::choice, "latest", "earliest|latest",
     "Where a consumer starts reading a partition if its group has no valid saved position (committed offset). "
     "earliest: the oldest retained message; latest: the next new message (Kafka's auto.offset.reset: latest)",
     against(harms::kLoss, "earliest")},
    {"service_time", ParameterType::distribution, "1ms", "0ms..24h",
     "Time to process one message, excluding calls to other services"},
    {"commit", ParameterType::choice, "after", "before|after|with-results",
     "When the consumer saves its position in a partition (commits its offset). before: before processing a batch "
     "(at-most-once); after: after processing (at-least-once); with-results: in one transaction with the published "
     "results (exactly-once)",
     against(harms::kLoss | harms::kRepeats, "after|with-results",
             "before: commits offsets before processing|after: commits offsets after processing|"
             "with-results: commits offsets and results in one transaction")},
    {"commit_every", ParameterType::duration, "0ms", "0ms..1h",
     "Interval at which the consumer saves its position (commits its offset); used only with `commit: after`. With "
     "0ms, the consumer commits after every batch (Kafka's auto.commit.interval.ms: 5s)",
     against(harms::kRepeats, "0ms")},
    kCheckpointOnStop,
    as_link(
        LinkType::publishes,
        {"publishes_to", ParameterType::group_name, "none", "",
         "Broker group, or GROUP/TOPIC, to which the consumer publishes one result per processed message. If unset, no "
         "results are published"}),
    {"transaction_timeout", ParameterType::duration, "60s", "1ms..15min",
     "Time after which the brokers abort a transaction that is still open (Kafka's transaction.timeout.ms: 60s)"},
    {"poll_max", ParameterType::integer, "500", "1..1000000",
     "Maximum number of messages that the consumer takes for processing in one batch (Kafka's max.poll.records: 500)",
     against(harms::kRepeats, "<poll_max/10>")},
    {"max_poll_interval", ParameterType::duration, "5min", "1ms..24h",
     "Time limit for processing one batch of messages; a slower consumer leaves its group. It also limits how long the "
     "group waits for a consumer when partitions are reassigned (Kafka's max.poll.interval.ms: 5min)",
     against(harms::kRepeats | harms::kBacklog, "<max_poll_interval*4>")},
    {"session", ParameterType::duration, "45s", "1ms..1h",
     "Time without a heartbeat after which a consumer is removed from its group and its partitions are reassigned "
     "(Kafka's session.timeout.ms: 45s)",
     against(harms::kBacklog, "<heartbeat*2>")},
    {"heartbeat", ParameterType::duration, "3s", "1ms..1h",
     "Interval between a consumer's heartbeats to the broker that coordinates its group (Kafka's "
     "heartbeat.interval.ms: 3s)"},
    {"assignor", ParameterType::choice, "range", "range|round-robin|sticky|cooperative-sticky",
     "How partitions are assigned to consumers. range: in contiguous blocks; round-robin: in turn; sticky: consumers "
     "keep their current partitions where possible; cooperative-sticky: like sticky, but reading pauses only on "
     "partitions that change consumer (Kafka's partition.assignment.strategy)",
     against(harms::kBacklog, "cooperative-sticky",
             "cooperative-sticky: rebalances cooperatively[, revoking only the partitions that move]|"
             "range: rebalances eagerly[, revoking all partitions each time]")},
    {"static_members", ParameterType::boolean, "false", "",
     "Whether a consumer that restarts within the `session` timeout keeps its partitions, so that the group need not "
     "reassign them (Kafka's group.instance.id)",
     against(harms::kBacklog, "true",
             "true: has static members[, which can rejoin without a rebalance]|false: rebalances on every restart")},
    {"isolation", ParameterType::choice, "read-uncommitted", "read-uncommitted|read-committed",
     "Whether the consumer sees messages of unfinished or aborted transactions. read-uncommitted: it sees them; "
     "read-committed: it does not (Kafka's isolation.level)",
     against(harms::kRepeats, "read-committed")},
    {"poison_rate", ParameterType::percent, "0%", "",
     "Percentage of keys whose messages always fail processing (poison messages)",
     against(harms::kBacklog | harms::kLoss, "0%")},
    FailurePolicy::kMaxAttempts,
    FailurePolicy::kRetryBackoff,
    FailurePolicy::kOnFailure,
    FailurePolicy::kRestartAfter,
    FailurePolicy::kSequenced,
    as_link(
        LinkType::dead_letters,
        {"dead_letters_to", ParameterType::group_name, "none", "",
         "Broker group, or GROUP/TOPIC, that receives messages whose processing has failed `max_attempts` times (the "
         "dead-letter topic). If unset, those messages are discarded"}),
    {"request_timeout", ParameterType::duration, "30s", "1ms..1h",
     "Time to wait for a broker's response (Kafka's request.timeout.ms: 30s)",
     against(harms::kBacklog, "<request_timeout/10>")},
    {"metadata_age", ParameterType::duration, "5min", "1ms..24h",
     "Interval at which this node asks a broker for the topic's list of partitions, to discover new ones (Kafka's "
     "metadata.max.age.ms: 5min)"},
};
const std::vector<Field> Consumer::fields{
    kMembership, kLag, kGeneration, calls::kBreaker, calls::kProbesPermitted, calls::kProbesDone, calls::kProbesFailed};
const std::vector<DomainEvent> Consumer::events = calls::events_with(
    {kPartitionTaken, kPartitionGivenUp, kMessageBegun, kMessageDone, kResultPublished, kPollIntervalExceeded,
     kOffsetOutOfRange, kWorkFailed, kDeadLettered, kConsumerBlocked, service::kEffectApplied, calls::kPartAnswered,
     client::kRetried, client::kGaveUp, kMessageConfirmed, kOffsetReset});
const std::vector<std::string_view> Consumer::orders = calls::orders_with({});

std::unique_ptr<Node> Consumer::make(const ParameterValues& values) { return std::make_unique<Consumer>(values); }

std::string Consumer::contradiction(const ParameterValues& values) {
  if (values.duration("heartbeat") >= values.duration("session"))
    return "heartbeat must be shorter than session, or healthy consumers time out";
  if (values.word("commit") != "after" && values.duration("commit_every") > Duration())
    return "commit_every requires commit: after";
  if (values.word("commit") != "after" && values.boolean("sequenced_dead_letters"))
    return "sequenced_dead_letters requires commit: after";
  if (values.word("commit") == "with-results" && !values.has("publishes_to"))
    return "commit: with-results requires publishes_to, the topic that receives the results";
  if (std::string text = FailurePolicy::contradiction(values); !text.empty()) return text;
  return contradiction_of_calls(values.calls());
}

std::string Consumer::misfit(const GroupSpec& group) {
  const ParameterValues& values = group.values;
  const SystemGraph& system = system_of(values);
  if (values.word("commit") == "with-results" &&
      system.linked(values, "publishes_to")->kind != event_source(values)->kind)
    return "publishes_to must name a group of kind broker, because commit: with-results needs Kafka's transactions; "
           "use commit: after for other kinds";
  return topic_clash(group);
}

Consumer::Consumer(const ParameterValues& values)
    : values_(values),
      commits_before_(values.word("commit") == "before"),
      commits_with_results_(values.word("commit") == "with-results"),
      is_cooperative_(values.word("assignor") == "cooperative-sticky"),
      commit_every_(values.duration("commit_every")),
      group_settings_{
          assignor_of(values.word("assignor")), values.duration("session"), values.duration("max_poll_interval"), {}},
      heartbeat_(values.duration("heartbeat")),
      poll_interval_max_(values.duration("max_poll_interval")),
      request_timeout_(values.duration("request_timeout")),
      poll_max_(values.integer("poll_max")),
      isolation_(values.word("isolation") == "read-committed" ? Isolation::read_committed
                                                              : Isolation::read_uncommitted),
      poison_(values.number("poison_rate")),
      failure_policy_(FailurePolicy::of(values)),
      calls_(values, *this),
      view_(request_timeout_, values.duration("metadata_age")) {
  if (const GroupSpec* brokers = event_source(values)) topic_ = slot_of(*brokers, topic_of(values, "subscribes_to"));
}

void Consumer::on_start(Context& ctx) {
  calls_.callers().start(ctx);
  group_ = ctx.peers().front();
  member_ = std::int64_t{index(ctx.self())} << 40 | ctx.clock().nanoseconds() / 1'000'000;
  last_number_ = ctx.clock().nanoseconds();
  group_timer_ = ctx.set_timer(kGroupHeartbeat, heartbeat_);
  view_.start(ctx, ctx.group(values_.word("subscribes_to")));
  start_writers(ctx);
  show(ctx);
}

void Consumer::on_message(Context& ctx, const Envelope& envelope) {
  const auto is_taken_by = [&](auto& writer) { return writer && writer->on_message(ctx, envelope); };
  if (!calls_.callers().on_message(ctx, envelope) && !is_taken_by(results_) && !is_taken_by(transactional_) &&
      !is_taken_by(dead_letters_))
    match(
        envelope,  //
        [&](const FetchedMessages& fetched) { on_fetched(ctx, fetched); },
        [&](const GroupAnswer& answer) { on_group_answer(ctx, answer); },
        [&](const JoinedGroup& joined) { on_joined(ctx, envelope.from(), joined); },
        [&](const CommittedOffsets& committed) { on_committed(ctx, committed); },
        [&](const Metadata& metadata) { on_metadata(ctx, metadata); });
  show(ctx);
}

void Consumer::on_timer(Context& ctx, TimerId timer) {
  const auto is_taken_by = [&](auto& writer) { return writer && writer->on_timer(ctx, timer); };
  if (timer == group_timer_) {
    on_group_timer(ctx);
  } else if (timer == work_timer_) {
    work_timer_ = {};
    on_worked(ctx);
  } else if (!view_.on_timer(ctx, timer) && !is_taken_by(results_) && !is_taken_by(transactional_) &&
             !is_taken_by(dead_letters_)) {
    calls_.on_timer(ctx, timer);
  }
  show(ctx);
}

// New metadata repeats the join, commit and fetches that were lost. The view limits the rate of its requests.
void Consumer::on_reset(Context& ctx, NodeId peer) {
  calls_.callers().on_reset(ctx, peer);
  if (results_) results_->on_reset(ctx, peer);
  if (transactional_) transactional_->on_reset(ctx, peer);
  if (dead_letters_) dead_letters_->on_reset(ctx, peer);
  if (view_.is_of(peer)) {
    for (auto& [partition, owned] : owned_)
      if (owned.leader == peer) owned.question = 0;
    if (peer == view_.coordinator()) has_lost_coordinator_ = true;
    view_.on_reset(ctx, peer);
    view_.refresh(ctx);
  }
  show(ctx);
}

void Consumer::on_order(Context& ctx, const Order& order) { calls_.callers().on_order(ctx, order); }

void Consumer::on_stop(Context& ctx) {
  shutdown_ = Shutdown::finishing;
  if (activity_ == Activity::blocked || (activity_ == Activity::backing_off && !commits_first())) {
    ctx.cancel_timer(std::exchange(work_timer_, {}));
    activity_ = Activity::idle;
    return_batch();
    begin_next(ctx);
  } else {
    poll(ctx);
  }
  show(ctx);
}

void Consumer::fetch_all(Context& ctx) {
  for (const auto& [partition, owned] : owned_) fetch(ctx, partition);
}

// It fetches ahead while it works, up to a batch for each partition.
void Consumer::fetch(Context& ctx, std::int32_t partition) {
  Owned& owned = owned_.at(partition);
  if (owned.question != 0 || static_cast<std::int64_t>(owned.messages.size()) >= poll_max_) return;
  const NodeId leader = view_.leader_of(partition);
  if (leader == kNoNode) return view_.refresh(ctx);
  owned.question = ++last_number_;
  owned.asked = ctx.clock();
  owned.leader = leader;
  ctx.send(leader, FetchMessages{owned.question, partition, owned.fetched, poll_max_, isolation_});
}

void Consumer::on_fetched(Context& ctx, const FetchedMessages& fetched) {
  const auto found = owned_.find(fetched.partition);
  if (found == owned_.end() || found->second.question != fetched.number) return;
  Owned& owned = found->second;
  owned.question = 0;
  if (fetched.status == BrokerStatus::not_leader) return view_.refresh(ctx);
  // Where the leader's log is shorter than what was read it goes on at its end (KIP-320).
  Offset next = fetched.next;
  if (fetched.status == BrokerStatus::offset_out_of_range && owned.fetched < fetched.begin) {
    if (values_.word("start_from") == "latest") next = fetched.end;
    if (owned.expired == 0 || next > owned.expired)
      ctx.record(kOffsetOutOfRange, kNoNode, fetched.partition, next - std::max(owned.fetched, owned.expired), next);
  }
  // A partition that was added later has no messages from before the group subscribed.
  if (owned.position == FetchMessages::kLatest && is_initial(fetched.partition))
    journal(ctx).subscribed(ctx.self(), fetched.partition);
  if (owned.position == FetchMessages::kLatest || fetched.status == BrokerStatus::offset_out_of_range)
    owned.position = next;
  owned.messages.insert(owned.messages.end(), fetched.messages.begin(), fetched.messages.end());
  owned.fetched = next;
  owned.end = fetched.end;
  fetch(ctx, fetched.partition);
  poll(ctx);
}

bool Consumer::is_initial(std::int32_t partition) const {
  const GroupSpec* brokers = event_source(values_);
  return brokers == nullptr || partition / topic_.count < brokers->values.integer("partitions");
}

// Takes what the partitions have, one after the other, when the last batch is done and its position committed.
void Consumer::poll(Context& ctx) {
  if (is_busy() || committing_ || !batch_.empty() || (!published_.empty() && !commits_first())) return;
  if (shutdown_ != Shutdown::none) return shut_down(ctx);
  const bool may_wait = commit_every_ > Duration() && !to_commit_.empty();
  if (may_wait && (must_join_ || ctx.clock() - committed_ >= commit_every_)) return commit(ctx);
  if (must_join_ && membership_ != Membership::joining) return join(ctx);
  polled_ = ctx.clock();
  for (auto& [partition, owned] : owned_) {
    while (!owned.messages.empty() && static_cast<std::int64_t>(batch_.size()) < poll_max_) {
      batch_.push_back({partition, std::move(owned.messages.front())});
      owned.messages.pop_front();
      owned.position = batch_.back().message.offset + 1;
      to_commit_[partition] = owned.position;
    }
    fetch(ctx, partition);
  }
  if (batch_.empty()) return;
  if (commits_first()) return commit(ctx);
  begin_next(ctx);
}

void Consumer::begin_next(Context& ctx) {
  if (is_busy()) return;
  if (has_failed_) return begin_batch_anew(ctx);
  // A batch whose offsets are already committed would be lost, so it is finished even during a shutdown.
  if (shutdown_ != Shutdown::none && !commits_first()) return_batch();
  if (batch_.empty()) return commits_first() || commit_every_ > Duration() ? poll(ctx) : commit(ctx);
  activity_ = Activity::working;
  const std::size_t next = next_in_batch(batch_.size());
  if (next != 0) std::swap(batch_[0], batch_[next]);
  note(ctx, kMessageBegun, batch_.front());
  if (const StoredEvent& event = batch_.front().message.event; parked_keys_.contains(event.key))
    return dead_letters_->publish(ctx, event, kDeadLetterTicket);
  spans::begin_processing(ctx, batch_.front().message.event);
  const Duration time =
      calls_.service_time(batch_.front().message.event).sample_duration(ctx.random(service::kServiceTimeDraws));
  work_timer_ = ctx.set_work_timer(kWorked, stretched(time, ctx.service_slowness()));
}

void Consumer::on_worked(Context& ctx) {
  if (activity_ == Activity::backing_off) {
    activity_ = Activity::idle;
    return begin_next(ctx);
  }
  const StoredEvent& event = batch_.front().message.event;
  if (is_poison(event.key, poison_)) return fail(ctx);
  calls_.call(ctx, group_, event, 0);
}

void Consumer::on_calls_end(Context& ctx, std::uint64_t, CallsOutcome outcome) {
  if (outcome == CallsOutcome::failed) return fail(ctx);
  spans::end_processing(ctx, batch_.front().message.event, Span::End::ok);
  Work work = std::move(batch_.front());
  batch_.pop_front();
  activity_ = Activity::idle;
  attempts_ = {};
  if (results_ || transactional_)
    publish_result(ctx, std::move(work));
  else
    note(ctx, calls_.empty() ? service::kEffectApplied : kMessageDone, work);
  begin_next(ctx);
}

// The message blocks those behind it until the policy gives it up.
void Consumer::fail(Context& ctx) {
  using Action = FailurePolicy::Action;
  const StoredEvent& event = batch_.front().message.event;
  spans::end_processing(ctx, batch_.front().message.event, Span::End::failed);
  const auto [action, backoff] = attempts_.add(ctx, failure_policy_);
  ctx.record(kWorkFailed, event.origin.client, event.origin.operation, attempts_.count(), index(event.origin.client));
  if (action == Action::retry) return back_off(ctx, backoff);
  if (action == Action::crash) return void(activity_ = Activity::blocked);
  if (action != Action::block)
    return dead_letters_ ? dead_letters_->publish(ctx, event, kDeadLetterTicket) : discard(ctx);
  ctx.record(kConsumerBlocked, event.origin.client, event.origin.operation, attempts_.count());
  activity_ = Activity::blocked;
  if (shutdown_ != Shutdown::none) on_stop(ctx);
}

void Consumer::back_off(Context& ctx, Duration backoff) {
  activity_ = Activity::backing_off;
  work_timer_ = ctx.set_timer(kWorked, backoff);
  if (shutdown_ != Shutdown::none) on_stop(ctx);
}

void Consumer::discard(Context& ctx) {
  const Origin origin = batch_.front().message.event.origin;
  ctx.record(kDeadLettered, origin.client, origin.operation, attempts_.count(), batch_.front().message.offset);
  note_published(ctx, values_, LinkType::dead_letters, batch_.front().message.event);
  journal(ctx).handled(ctx.self(), batch_.front().message.event,
                       dead_letters_ ? Handling::set_aside : Handling::discarded);
  const std::int64_t key = batch_.front().message.event.key;
  if (values_.boolean("sequenced_dead_letters") && parked_keys_.insert(key).second) keys_to_commit_.push_back(key);
  attempts_ = {};
  batch_.pop_front();
  activity_ = Activity::idle;
  begin_next(ctx);
}

// The same for every consumer of the group, and another for each group.
IdempotencyKey Consumer::effect_of(const StoredEvent& event) const {
  return idempotency_key(event.effect, index(group_));
}

void Consumer::note(Context& ctx, Name event, const Work& work) {
  const Origin& origin = work.message.event.origin;
  if (event != kMessageBegun.name) {
    note_published(ctx, values_, LinkType::publishes, work.message.event);
    journal(ctx).forwarded(ctx.self(), work.message.event, effect_of(work.message.event));
    journal(ctx).handled(ctx.self(), work.message.event,
                         event == kResultPublished.name ? Handling::provisional : Handling::processed);
  }
  const bool is_effect = event == service::kEffectApplied.name;
  ctx.record(event, origin.client, origin.operation,
             is_effect ? effect_of(work.message.event) : place_of(work.partition, work.message.offset),
             index(origin.client));
}

void Consumer::show(Context& ctx) {
  auto behind = static_cast<std::int64_t>(batch_.size());
  std::int64_t held = behind;
  for (const auto& [partition, owned] : owned_) {
    if (owned.position != FetchMessages::kLatest) behind += std::max<Offset>(0, owned.end - owned.position);
    held += std::ssize(owned.messages);
  }
  ctx.hold_events(held);
  const bool is_working = activity_ == Activity::working;
  if (std::exchange(was_working_, is_working) != is_working)
    ctx.report_load({LoadSample::Kind::workers, is_working ? 1 : 0, 0, 1});
  ctx.expose(kLag, behind);
  ctx.expose(kGeneration, generation_);
  ctx.expose(kMembership, membership_ == Membership::member    ? kConsuming
                          : membership_ == Membership::joining ? kJoining
                                                               : kOutside);
}

// The coordinator reports the committed offsets. A consumer that is stuck gets to the messages in its memory only after
// a restart, when it has to fetch them again.
bool Consumer::audit(Context& ctx, Audit& audit) {
  const NodeId self = ctx.self();
  const bool never_gives_up = failure_policy_.attempts_max == 0 || failure_policy_.keeps_event();
  if (activity_ == Activity::blocked ||
      (never_gives_up && !batch_.empty() && is_poison(batch_.front().message.event.key, poison_))) {
    if (!batch_.empty()) audit.offers_to(self, batch_.front().message.event);
    return true;
  }
  for (const auto& [partition, owned] : owned_) {
    audit.resumes(self, partition / topic_.count, owned.fetched, {});
    for (const FetchedMessages::Message& message : owned.messages) audit.offers_to(self, message.event);
  }
  for (const std::deque<Work>* undone : {&batch_, &published_})
    for (const Work& work : *undone) audit.offers_to(self, work.message.event);
  audit_fetched(self, audit);
  return true;
}

}  // namespace orrery
