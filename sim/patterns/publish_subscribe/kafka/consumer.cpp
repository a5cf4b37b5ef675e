// What a consumer does with messages: it fetches ahead, polls for a batch and works on one after the other.
#include "patterns/publish_subscribe/kafka/consumer.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "patterns/publish_subscribe/broker_events.h"
#include "patterns/publish_subscribe/handout_events.h"
#include "patterns/publish_subscribe/kafka/consumer_names.h"
#include "patterns/publish_subscribe/poison.h"
#include "services/calls/call_events.h"
#include "services/clients/client_events.h"
#include "services/protocol/service_events.h"
#include "services/protocol/stretched.h"

namespace orrery {

using namespace pubsub;

namespace {

Assignor assignor_of(const std::string& word) {
  if (word == "range") return Assignor::range;
  if (word == "round-robin") return Assignor::round_robin;
  return word == "sticky" ? Assignor::sticky : Assignor::cooperative_sticky;
}

bool is_among(std::span<const NodeId> brokers, NodeId node) {
  return std::find(brokers.begin(), brokers.end(), node) != brokers.end();
}

}  // namespace

const Parameters Consumer::parameters{
    {"subscribes_to", ParameterType::group_name, "", "broker", "Broker group that hosts the topic to consume"},
    {"start_from", ParameterType::choice, "latest", "earliest|latest",
     "Where a consumer starts reading a partition if its group has no valid saved position (committed offset). "
     "earliest: the oldest retained message; latest: the next new message (Kafka's auto.offset.reset: latest)"},
    {"service_time", ParameterType::distribution, "1ms", "0ms..24h",
     "Time to process one message, excluding calls to other services"},
    {"commit", ParameterType::choice, "after", "before|after|with-results",
     "When the consumer saves its position in a partition (commits its offset). before: before processing a batch "
     "(at-most-once); after: after processing (at-least-once); with-results: in one transaction with the published "
     "results (exactly-once)"},
    {"commit_every", ParameterType::duration, "0ms", "0ms..1h",
     "Interval at which the consumer saves its position (commits its offset); used only with `commit: after`. With "
     "0ms, the consumer commits after every batch (Kafka's auto.commit.interval.ms: 5s)"},
    {"publishes_to", ParameterType::group_name, "none", "broker",
     "Broker group to which the consumer publishes one result per processed message. If unset, no results are "
     "published"},
    {"transaction_timeout", ParameterType::duration, "60s", "1ms..15min",
     "Time after which the brokers abort a transaction that is still open (Kafka's transaction.timeout.ms: 60s)"},
    {"poll_max", ParameterType::integer, "500", "1..1000000",
     "Maximum number of messages that the consumer takes for processing in one batch (Kafka's max.poll.records: 500)"},
    {"max_poll_interval", ParameterType::duration, "5min", "1ms..24h",
     "Time limit for processing one batch of messages; a slower consumer leaves its group. It also limits how long the "
     "group waits for a consumer when partitions are reassigned (Kafka's max.poll.interval.ms: 5min)"},
    {"session", ParameterType::duration, "45s", "1ms..1h",
     "Time without a heartbeat after which a consumer is removed from its group and its partitions are reassigned "
     "(Kafka's session.timeout.ms: 45s)"},
    {"heartbeat", ParameterType::duration, "3s", "1ms..1h",
     "Interval between a consumer's heartbeats to the broker that coordinates its group (Kafka's "
     "heartbeat.interval.ms: 3s)"},
    {"assignor", ParameterType::choice, "range", "range|round-robin|sticky|cooperative-sticky",
     "How partitions are assigned to consumers. range: in contiguous blocks; round-robin: in turn; sticky: consumers "
     "keep their current partitions where possible; cooperative-sticky: like sticky, but reading pauses only on "
     "partitions that change consumer (Kafka's partition.assignment.strategy)"},
    {"static_members", ParameterType::boolean, "false", "",
     "Whether a consumer that restarts within the `session` timeout keeps its partitions, so that the group need not "
     "reassign them (Kafka's group.instance.id)"},
    {"isolation", ParameterType::choice, "read-uncommitted", "read-uncommitted|read-committed",
     "Whether the consumer sees messages of unfinished or aborted transactions. read-uncommitted: it sees them; "
     "read-committed: it does not (Kafka's isolation.level)"},
    {"poison_rate", ParameterType::percent, "0%", "",
     "Percentage of keys whose messages always fail processing (poison messages)"},
    {"max_attempts", ParameterType::integer, "0", "0..1000000",
     "Maximum attempts to process a failing (poison) message before the consumer skips it and sends it to "
     "`dead_letters_to`, if set. With 0, the consumer retries forever, which blocks later messages (Spring Kafka: 10)"},
    {"retry_backoff", ParameterType::duration_range, "1s..1s", "1ms..10min",
     "Minimum and maximum delay (backoff) before the consumer retries a poison message, one whose processing always "
     "fails"},
    {"dead_letters_to", ParameterType::group_name, "none", "broker",
     "Broker group that receives messages whose processing has failed `max_attempts` times (the dead-letter topic). If "
     "unset, those messages are discarded"},
    {"request_timeout", ParameterType::duration, "30s", "1ms..1h",
     "Time to wait for a broker's response (Kafka's request.timeout.ms: 30s)"},
    {"metadata_age", ParameterType::duration, "5min", "1ms..24h",
     "Interval at which this node asks a broker for the topic's list of partitions, to discover new ones (Kafka's "
     "metadata.max.age.ms: 5min)"},
};
const std::vector<Field> Consumer::fields{
    kMembership, kLag, kGeneration, calls::kBreaker, calls::kProbesPermitted, calls::kProbesDone, calls::kProbesFailed};
const std::vector<DomainEvent> Consumer::events = calls::events_with(
    {kPartitionTaken, kPartitionGivenUp, kMessageBegun, kMessageDone, kResultPublished, kStayedTooLong,
     kPositionDeleted, kWorkFailed, kDeadLettered, service::kEffectApplied, client::kRetried, client::kGaveUp});
const std::vector<std::string_view> Consumer::orders = calls::orders_with({});

std::unique_ptr<Node> Consumer::make(const ParameterValues& values) { return std::make_unique<Consumer>(values); }

std::string Consumer::contradiction(const ParameterValues& values) {
  if (values.duration("heartbeat") >= values.duration("session"))
    return "heartbeat must be shorter than session, or healthy consumers time out";
  if (values.word("commit") != "after" && values.duration("commit_every") > Duration())
    return "commit_every requires commit: after";
  if (values.word("commit") == "with-results" && !values.has("publishes_to"))
    return "commit: with-results requires publishes_to, the topic that receives the results";
  if (values.has("publishes_to") && values.word("publishes_to") == values.word("subscribes_to"))
    return "publishes_to must differ from subscribes_to, or the consumer processes its own results forever";
  if (!values.has("dead_letters_to")) return {};
  if (values.integer("max_attempts") == 0) return "dead_letters_to requires max_attempts of at least 1";
  for (const std::string_view other : {"subscribes_to", "publishes_to"})
    if (values.has(other) && values.word("dead_letters_to") == values.word(other))
      return fmt::format("dead_letters_to must name a different topic from {}", other);
  return {};
}

Consumer::Consumer(const ParameterValues& values)
    : values_(values),
      service_time_(values.distribution("service_time")),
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
      retry_{values.integer("max_attempts"), values.duration_range("retry_backoff"), Jitter::none},
      view_(request_timeout_, values.duration("metadata_age")) {
  for (const Call& call : values_.calls())
    callers_.push_back(
        std::make_unique<Caller>(static_cast<std::uint32_t>(callers_.size()), call, static_cast<CallOwner&>(*this)));
  ParameterValues own{Parameters(Producer::parameters())};
  own.set("request_timeout", values.text("request_timeout"));
  const auto publish_with = [&](std::optional<Producer>& producer) {
    producer.emplace(own, values.duration("metadata_age"), static_cast<ProducerOwner&>(*this));
  };
  if (values.has("publishes_to")) publish_with(producer_);
  if (values.has("dead_letters_to")) publish_with(dead_letters_);
}

void Consumer::on_start(Context& ctx) {
  for (const auto& caller : callers_) caller->start(ctx);
  group_ = ctx.peers().front();
  member_ = std::int64_t{index(ctx.self())} << 40 | ctx.clock().nanoseconds() / 1'000'000;
  last_number_ = ctx.clock().nanoseconds();
  group_timer_ = ctx.set_timer(kGroupHeartbeat, heartbeat_);
  view_.start(ctx, ctx.group(values_.word("subscribes_to")));
  if (producer_) {
    const std::string& topic = values_.word("publishes_to");
    if (commits_with_results()) producer_->use_transactions(topic, values_.duration("transaction_timeout"));
    producer_->start(ctx, ctx.group(topic), &view_);
  }
  if (dead_letters_) dead_letters_->start(ctx, ctx.group(values_.word("dead_letters_to")));
  show(ctx);
}

void Consumer::on_message(Context& ctx, const Envelope& envelope) {
  if (dead_letters_ && is_among(ctx.group(values_.word("dead_letters_to")), envelope.from())) {
    dead_letters_->on_message(ctx, envelope);
    return show(ctx);
  }
  match(
      envelope,  //
      [&](const FetchedMessages& fetched) { on_fetched(ctx, fetched); },
      [&](const GroupAnswer& answer) { on_group_answer(ctx, answer); },
      [&](const JoinedGroup& joined) { on_joined(ctx, envelope.from(), joined); },
      [&](const CommittedOffsets& committed) { on_committed(ctx, committed); },
      [&](const Produced&) { producer_->on_message(ctx, envelope); },
      [&](const TransactionAnswer&) { producer_->on_message(ctx, envelope); },
      [&](const Metadata& metadata) {
        if (!view_.is_of(envelope.from())) {
          producer_->on_message(ctx, envelope);
          return;
        }
        view_.on_metadata(ctx, metadata);
        // New partitions are shared out when a member knows of them.
        if (std::exchange(partitions_known_, view_.partitions()) < view_.partitions()) must_join_ = true;
        if (producer_) producer_->on_coordinators(ctx);
        if (membership_ == Membership::joining) join(ctx);
        if (committing_) commit(ctx);
        fetch_all(ctx);
        poll(ctx);
      },
      [&](const ServiceAnswer& answer) { callers_.at(answer.to.caller)->on_answer(ctx, answer); });
  show(ctx);
}

void Consumer::on_timer(Context& ctx, TimerId timer) {
  if (timer == group_timer_) {
    on_group_timer(ctx);
  } else if (timer == work_timer_) {
    work_timer_ = {};
    on_worked(ctx);
  } else if (!view_.on_timer(ctx, timer) && !(producer_ && producer_->on_timer(ctx, timer)) &&
             !(dead_letters_ && dead_letters_->on_timer(ctx, timer))) {
    for (const auto& caller : callers_)
      if (caller->on_timer(ctx, timer)) break;
  }
  show(ctx);
}

void Consumer::on_reset(Context& ctx, NodeId peer) {
  for (const auto& caller : callers_) caller->on_reset(ctx, peer);
  if (producer_) producer_->on_reset(ctx, peer);
  if (dead_letters_) dead_letters_->on_reset(ctx, peer);
  for (auto& [partition, owned] : owned_)
    if (owned.question != 0 && view_.leader_of(partition) == peer) owned.question = 0;
  view_.refresh(ctx);
  show(ctx);
}

void Consumer::on_order(Context& ctx, const Order& order) {
  for (const auto& caller : callers_) caller->on_order(ctx, order);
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
    ctx.record(kPositionDeleted, kNoNode, fetched.partition, next - owned.fetched, next);
  }
  if (owned.position == FetchMessages::kLatest || fetched.status == BrokerStatus::offset_out_of_range)
    owned.position = next;
  owned.messages.insert(owned.messages.end(), fetched.messages.begin(), fetched.messages.end());
  owned.fetched = next;
  owned.end = fetched.end;
  fetch(ctx, fetched.partition);
  poll(ctx);
}

// Takes what the partitions have, one after the other, when the last batch is done and its position committed.
void Consumer::poll(Context& ctx) {
  if (is_working_ || committing_ || !batch_.empty() || (!published_.empty() && !commits_first())) return;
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
  if (batch_.empty()) return commits_first() || commit_every_ > Duration() ? poll(ctx) : commit(ctx);
  is_working_ = true;
  const std::size_t next = next_in_batch(batch_.size());
  if (next != 0) std::swap(batch_[0], batch_[next]);
  note(ctx, kMessageBegun, batch_.front());
  const Duration time = service_time_.sample_duration(ctx.random(service::kServiceTimeDraws));
  work_timer_ = ctx.set_timer(kWorked, stretched(time, ctx.service_slowness()));
}

void Consumer::on_worked(Context& ctx) {
  if (std::exchange(is_pausing_, false)) return begin_next(ctx);
  if (is_poison(batch_.front().message.event.key, poison_)) return fail(ctx);
  calls_begun_ = 0;
  call_next(ctx);
}

// A message that it cannot do holds up those behind it, until it was tried often enough.
void Consumer::fail(Context& ctx) {
  const StoredEvent& event = batch_.front().message.event;
  ctx.record(kWorkFailed, event.origin.client, event.origin.operation, ++attempts_, index(event.origin.client));
  if (retry_.attempts_max == 0 || attempts_ < retry_.attempts_max) {
    is_pausing_ = true;
    work_timer_ = ctx.set_timer(kWorked, backoff_.next(retry_, ctx.random(kRetryDraws)));
  } else if (dead_letters_) {
    dead_letters_->publish(ctx, event);
  } else {
    put_aside(ctx);
  }
}

void Consumer::put_aside(Context& ctx) {
  const Origin origin = batch_.front().message.event.origin;
  ctx.record(kDeadLettered, origin.client, origin.operation, std::exchange(attempts_, 0),
             batch_.front().message.offset);
  backoff_ = {};
  batch_.pop_front();
  is_working_ = false;
  begin_next(ctx);
}

// One call after the other; a message whose call fails is worked on again, and holds up those behind it.
void Consumer::call_next(Context& ctx) {
  if (calls_begun_ == callers_.size()) return finish(ctx);
  const StoredEvent& event = batch_.front().message.event;
  const std::size_t n = calls_begun_++;
  callers_[n]->call(ctx,
                    {.origin = event.origin,
                     .idempotency_key = idempotency_key(effect_of(event), static_cast<std::int64_t>(n)),
                     .operation = {.what = event.what, .key = event.key, .value = event.value}},
                    static_cast<std::uint64_t>(n));
}

void Consumer::on_call_end(Context& ctx, std::uint64_t, const CallEnd& end) {
  if (end.is_ok) return call_next(ctx);
  is_working_ = false;
  begin_next(ctx);
}

// The same for every consumer of the group, and another for each group.
IdempotencyKey Consumer::effect_of(const StoredEvent& event) const {
  return idempotency_key(event.effect, index(group_));
}

void Consumer::note(Context& ctx, Name event, const Work& work) {
  const Origin& origin = work.message.event.origin;
  const bool is_effect = event == service::kEffectApplied.name;
  ctx.record(event, origin.client, origin.operation,
             is_effect ? effect_of(work.message.event) : place_of(work.partition, work.message.offset),
             index(origin.client));
}

void Consumer::finish(Context& ctx) {
  const Work work = std::move(batch_.front());
  batch_.pop_front();
  is_working_ = false;
  if (producer_)
    publish_result(ctx, work);
  else
    note(ctx, callers_.empty() ? service::kEffectApplied : kMessageDone, work);
  if (!is_working_) begin_next(ctx);
}

void Consumer::show(Context& ctx) {
  auto behind = static_cast<std::int64_t>(batch_.size());
  for (const auto& [partition, owned] : owned_)
    if (owned.position != FetchMessages::kLatest) behind += std::max<Offset>(0, owned.end - owned.position);
  ctx.expose(kLag, behind);
  ctx.expose(kGeneration, generation_);
  ctx.expose(kMembership, membership_ == Membership::member    ? kConsuming
                          : membership_ == Membership::joining ? kJoining
                                                               : kOutside);
}

}  // namespace orrery
