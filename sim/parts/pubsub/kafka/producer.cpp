#include "parts/pubsub/kafka/producer.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "parts/calls/policies/failure.h"
#include "parts/calls/spans.h"
#include "parts/clients/client_events.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/kafka/partitioner.h"
#include "parts/pubsub/publishing.h"

namespace orrery::pubsub {
namespace {

constexpr Name kRequestTimeout{"request_timeout"}, kDeliveryTimeout{"delivery_timeout"};  // reasons in the call log
constexpr Name kProducerDue{"producer-due"};

Acks acks_of(const std::string& word) {
  if (word == "none") return Acks::none;
  return word == "leader" ? Acks::leader : Acks::all;
}

}  // namespace

const std::vector<Parameter>& Producer::parameters() {
  static const std::vector<Parameter> all{
      {"acks", ParameterType::choice, "all", "none|leader|all",
       "When the producer treats a message as published. none: as soon as it is sent; leader: when the partition "
       "leader has stored it; all: when every in-sync (up-to-date) replica has stored it (Kafka's acks: 0, 1 and all)",
       against(harms::kLoss, "all", "leader: waits only for the leader's ack|all: waits for all in-sync replicas")},
      {"idempotent", ParameterType::boolean, "none", "",
       "Whether the producer numbers its batches of messages, so that retries cannot duplicate or reorder them. "
       "If unset, it does so towards a broker when `acks` is all, like Kafka's enable.idempotence. Towards a group of "
       "kind topic, retries then keep their order but add duplicates, as in Cloud Pub/Sub. Kafka rejects true with "
       "other `acks`; here it also takes effect with leader",
       against(harms::kRepeats, "true")},
      {"linger", ParameterType::duration, "5ms", "0ms..1h",
       "Time for which the producer waits for more messages before sending a batch (Kafka's linger.ms: 5ms)"},
      {"batch_size", ParameterType::size, "16KiB", "1B..1GiB",
       "Size at which the producer sends a batch without waiting for more messages (Kafka's batch.size: 16KiB)"},
      {"message_size", ParameterType::size_distribution, "128B", "1B..1GiB", "Size of one message, including headers"},
      {"in_flight", ParameterType::integer, "5", "1..1000",
       "Maximum number of message batches that the producer sends to a partition without waiting for an "
       "acknowledgement. For an idempotent producer, the limit is at most 5 (Kafka's "
       "max.in.flight.requests.per.connection: 5)",
       against(harms::kWrong, "1")},
      {"request_timeout", ParameterType::duration, "30s", "1ms..1h",
       "Time to wait for a broker's response before retrying (Kafka's request.timeout.ms: 30s)",
       against(harms::kStalls, "<request_timeout/30>")},
      {"delivery_timeout", ParameterType::duration, "120s", "1ms..24h",
       "Total time allowed to publish a message, including retries (Kafka's delivery.timeout.ms: 120s)"},
      {"retry_backoff", ParameterType::duration_range, "100ms..1s", "0ms..1h",
       "Minimum and maximum backoff between publish attempts, with a jitter of 20%. A retry to a new leader does not "
       "wait (Kafka's retry.backoff.ms and retry.backoff.max.ms: "
       "100ms..1s)"},
      {"metadata_timeout", ParameterType::duration, "none", "0ms..24h",
       "Replaces `delivery_timeout` until the producer has learnt the topic's partitions (Kafka's max.block.ms: 60s)"},
  };
  return all;
}

Producer::Producer(const ParameterValues& values, Duration age_max, ProducerOwner& owner)
    : acks_(acks_of(values.word("acks"))),
      is_idempotent_(values.has("idempotent") ? acks_ != Acks::none && values.boolean("idempotent")
                                              : acks_ == Acks::all),
      linger_(values.duration("linger")),
      request_timeout_(values.duration("request_timeout")),
      delivery_timeout_(values.duration("delivery_timeout")),
      metadata_timeout_(values.has("metadata_timeout") ? values.duration("metadata_timeout") : delivery_timeout_),
      batch_size_(values.size("batch_size")),
      message_size_(values.distribution("message_size")),
      in_flight_max_(values.integer("in_flight")),
      retry_{std::numeric_limits<std::int64_t>::max(), values.duration_range("retry_backoff"), Jitter::grpc},
      owner_(owner),
      view_(request_timeout_, age_max) {}

// Deviation: Kafka's brokers give out the ids. Here a node's lives are told apart by its clock.
void Producer::start(Context& ctx, std::span<const NodeId> brokers, TopicView* coordinators) {
  id_ = producer_id(ctx.self(), transactions_ ? 0 : ctx.clock().nanoseconds() / 1'000'000 + 1);
  last_number_ = ctx.clock().nanoseconds();
  view_.start(ctx, brokers, slot_.index);
  if (transactions_) transactions_->start(ctx, coordinators == nullptr ? view_ : *coordinators);
}

void Producer::commit(Context& ctx, std::optional<CommitOffsets> positions) {
  is_closed_ = true;
  positions_ = std::move(positions);
  for (Partition& one : partitions_)
    if (!one.batches.empty()) one.batches.back().ready = std::min(one.batches.back().ready, ctx.clock());
  work(ctx);
}

// Nothing of the transaction will be seen; the coordinator hears of it as the producer begins anew.
void Producer::abort(Context& ctx, TransactionClient::Outcome outcome) {
  for (Partition& one : partitions_) {
    for (Batch& batch : one.batches) end_logged(ctx, batch, Span::End::cancelled);
    one = {};
  }
  waiting_.clear();
  is_closed_ = is_committing_ = false;
  owner_.on_transaction_ended(ctx, outcome);
}

void Producer::publish(Context& ctx, const StoredEvent& message, std::int64_t ticket) {
  const Pending pending{message, ticket, ctx.clock() + metadata_timeout_};
  if (is_closed_)
    later_.push_back(pending);
  else if (partitions_.empty())
    waiting_.push_back(pending);
  else
    place(ctx, pending);
  work(ctx);
}

void Producer::place(Context& ctx, const Pending& pending) {
  const std::int32_t n = partition_of(pending.message.key, static_cast<std::int32_t>(partitions_.size()));
  std::deque<Batch>& batches = partitions_[static_cast<std::size_t>(n)].batches;
  const Instant now = ctx.clock();
  constexpr Name kMessageSizes{"message-size"};
  const Bytes size = message_size_.next(ctx, kMessageSizes);
  bool is_open = !batches.empty() && batches.back().attempts == 0;
  if (is_open && batches.back().size + size > batch_size_) {
    batches.back().ready = std::min(batches.back().ready, now);
    is_open = false;
  }
  if (!is_open) {
    batches.emplace_back();
    batches.back().ordinal = partitions_[static_cast<std::size_t>(n)].made++;
    batches.back().ready = now + linger_;
    batches.back().expires = now + delivery_timeout_;
  }
  Batch& batch = batches.back();
  batch.messages.push_back(pending.message);
  batch.tickets.push_back(pending.ticket);
  batch.size += size;
  log_messages(ctx, batch, Span::Role::wait, view_.leader_of(global(n)));
  if (batch.size + message_size_.smallest() > batch_size_) batch.ready = now;
}

bool Producer::on_message(Context& ctx, const Envelope& envelope) {
  if (const auto* produced = envelope.as<Produced>()) {
    if (!view_.is_of(envelope.from()) || !slot_.has(produced->partition)) return false;
    on_produced(ctx, *produced);
  } else if (const auto* metadata = envelope.as<Metadata>()) {
    if (!view_.has_requested(envelope.from(), *metadata)) return false;
    on_metadata(ctx, envelope.from(), *metadata);
  } else if (const auto* answer = envelope.as<TransactionAnswer>(); answer != nullptr && transactions_) {
    on_transaction_answer(ctx, *answer);
  } else {
    return false;
  }
  return true;
}

void Producer::on_metadata(Context& ctx, NodeId broker, const Metadata& metadata) {
  // A broker that has not registered yet knows no epoch, and would not accept a connection.
  if (metadata.partitions.front().epoch >= 0) disconnected_.erase(broker);
  view_.on_metadata(ctx, metadata);
  partitions_.resize(static_cast<std::size_t>(view_.partitions() / slot_.count));
  place_waiting(ctx);
  on_coordinators(ctx);
  work(ctx);
}

void Producer::on_transaction_answer(Context& ctx, const TransactionAnswer& answer) {
  const auto outcome = transactions_->on_answer(ctx, answer);
  if (outcome == TransactionClient::Outcome::committed) {
    is_closed_ = is_committing_ = false;
    owner_.on_transaction_ended(ctx, outcome);
  } else if (outcome != TransactionClient::Outcome::nothing) {
    abort(ctx, outcome);
  }
  place_waiting(ctx);
  work(ctx);
}

bool Producer::on_timer(Context& ctx, TimerId timer) {
  if (view_.on_timer(ctx, timer) || (transactions_ && transactions_->on_timer(ctx, timer))) return true;
  if (timer != timer_) return false;
  timer_ = {};
  work(ctx);
  return true;
}

void Producer::on_reset(Context& ctx, NodeId peer) {
  view_.on_reset(ctx, peer);
  // Without acknowledgements, nothing else tells it that a leader is gone.
  if (acks_ == Acks::none && view_.is_of(peer)) view_.refresh(ctx);
  if (retries_max_) disconnected_.insert(peer);
  for (Partition& one : partitions_)
    for (Batch& batch : one.batches) {
      if (batch.number == 0 || batch.asked != peer) continue;
      if (ctx.was_refused()) --batch.failures;
      fail(ctx, batch, Span::End::reset, Name(name_of(Failure::reset)));
    }
  if (transactions_) transactions_->ask_again(ctx, peer);
  work(ctx);
}

void Producer::work(Context& ctx) {
  const Instant now = ctx.clock();
  for (; !transactions_ && !waiting_.empty() && waiting_.front().expires <= now; waiting_.pop_front()) {
    ctx.record(client::kGaveUp, {.operation = waiting_.front().message.origin.operation});
    owner_.on_published(ctx, waiting_.front().ticket, Outcome::failed);
  }
  for (std::int32_t n = 0; n < static_cast<std::int32_t>(partitions_.size()); ++n) {
    std::deque<Batch>& batches = partitions_[static_cast<std::size_t>(n)].batches;
    while (!batches.empty() && batches.front().expires <= now)
      end(ctx, n, 0, batches.front().attempts > 0 ? Outcome::info : Outcome::failed);
    for (std::size_t at = 0; at < batches.size() && batches[at].attempts > 0; ++at) {
      Batch& batch = batches[at];
      if (batch.number != 0 && batch.late <= now) {
        if (retries_max_) disconnected_.insert(batch.asked);
        fail(ctx, batch, Span::End::timeout, kRequestTimeout);
      }
      if (is_exhausted(batch)) end(ctx, n, at--, Outcome::info);
    }
  }
  if (transactions_) work_on_transaction(ctx);
  for (std::int32_t n = 0; n < static_cast<std::int32_t>(partitions_.size()); ++n) send_ready(ctx, n);
  await(ctx);
}

void Producer::work_on_transaction(Context& ctx) {
  if (std::ranges::any_of(partitions_, &Partition::needs_epoch)) {
    transactions_->give_up(ctx);
    abort(ctx, TransactionClient::Outcome::aborted);
    place_waiting(ctx);
  }
  if (!transactions_->is_open()) return;
  for (Partition& one : partitions_)
    if (one.epoch != transactions_->id().epoch) begin_epoch(one, transactions_->id().epoch);
  const bool is_published =
      waiting_.empty() && std::ranges::all_of(partitions_, [](const Partition& one) { return one.batches.empty(); });
  if (is_closed_ && !is_committing_ && is_published) {
    is_committing_ = true;
    transactions_->commit(ctx, std::exchange(positions_, std::nullopt));
  }
}

void Producer::place_waiting(Context& ctx) {
  if (partitions_.empty()) return;
  for (const Pending& pending : std::exchange(waiting_, {})) place(ctx, pending);
  if (is_closed_) return;
  for (const Pending& pending : std::exchange(later_, {})) place(ctx, pending);
}

void Producer::begin_epoch(Partition& partition, std::int32_t epoch) {
  partition.needs_epoch = false;
  partition.epoch = epoch;
  partition.next_sequence = 0;
  for (Batch& batch : partition.batches) batch.records.sequence = -1;
}

// In the order of the partition: what waits for a pause holds up those behind it, but not those that are on their way.
void Producer::send_ready(Context& ctx, std::int32_t n) {
  Partition& partition = partitions_[static_cast<std::size_t>(n)];
  std::deque<Batch>& batches = partition.batches;
  if (partition.needs_epoch) {
    if (std::ranges::any_of(batches, [](const Batch& batch) { return batch.number != 0; })) return;
    begin_epoch(partition, partition.epoch + 1);
  }
  std::int64_t under_way = 0;
  for (std::size_t at = 0; at < batches.size() && under_way < in_flight_max_; ++at) {
    Batch& batch = batches[at];
    if (batch.number == 0) {
      // Kafka 4.0, RecordAccumulator.shouldBackoff.
      const bool skips_backoff = batch.attempts > 0 && batch.asked != view_.leader_of(global(n));
      if (batch.ready > ctx.clock() && !skips_backoff) return;
      // The leader must still recognise the oldest batch, should that be sent again.
      if (is_idempotent_ &&
          std::cmp_greater_equal(batch.ordinal - batches.front().ordinal, ProducerStates::kBatchesKept))
        return;
      if (const NodeId leader = view_.leader_of(global(n)); leader == kNoNode || disconnected_.contains(leader))
        return view_.refresh(ctx);
      if (transactions_ && !transactions_->covers(ctx, global(n))) return;
      send(ctx, n, batch);
      if (acks_ == Acks::none) {
        end(ctx, n, at--, Outcome::ok);
        continue;
      }
    }
    if (is_idempotent_ && batch.asked != view_.leader_of(global(n))) return;
    ++under_way;
  }
}

void Producer::send(Context& ctx, std::int32_t n, Batch& batch) {
  Partition& partition = partitions_[static_cast<std::size_t>(n)];
  MessageBatch& records = batch.records;
  if (records.messages == nullptr) {
    records.count = static_cast<std::int32_t>(batch.messages.size());
    records.is_deduplicated = is_deduplicated_;
    records.size = batch.size;
    records.messages = std::make_shared<const std::vector<StoredEvent>>(batch.messages);
    if (transactions_) records.kind = MessageBatch::Kind::transactional;
  }
  if (is_idempotent_ && records.sequence < 0) {
    records.producer = {id_, partition.epoch};
    records.sequence = partition.next_sequence;
    const std::int32_t last = records.last_sequence();
    partition.next_sequence = last == std::numeric_limits<std::int32_t>::max() ? 0 : last + 1;
  }
  batch.number = ++last_number_;
  batch.asked = view_.leader_of(global(n));
  batch.late = ctx.clock() + request_timeout_;
  if (++batch.attempts > 1)
    for (const StoredEvent& message : batch.messages)
      ctx.record(client::kRetried,
                 {.target = batch.asked, .operation = message.origin.operation, .attempt = batch.attempts});
  end_logged(ctx, batch, Span::End::ok);
  log_messages(ctx, batch, Span::Role::attempt, batch.asked);
  ctx.send(batch.asked, Produce{batch.number, global(n), acks_, records, kDefaultWireSize + records.size});
}

void Producer::on_produced(Context& ctx, const Produced& produced) {
  for (std::int32_t n = 0; n < static_cast<std::int32_t>(partitions_.size()); ++n) {
    std::deque<Batch>& batches = partitions_[static_cast<std::size_t>(n)].batches;
    const auto found = std::find_if(batches.begin(), batches.end(),
                                    [&](const Batch& batch) { return batch.number == produced.number; });
    if (found == batches.end()) continue;
    const auto place = static_cast<std::size_t>(found - batches.begin());
    if (produced.status == BrokerStatus::ok) {
      end(ctx, n, place, Outcome::ok);
    } else {
      // A gap that no batch on its way can close: the leader lacks what was acknowledged or given up.
      if (produced.status == BrokerStatus::fenced || (produced.status == BrokerStatus::out_of_order && place == 0))
        partitions_[static_cast<std::size_t>(n)].needs_epoch = true;
      fail(ctx, *found, Span::End::rejected,
           produced.status == BrokerStatus::unavailable ? spans::kOutage : name_of(produced.status));
    }
    return work(ctx);
  }
}

// Begins a span for each message that has none.
void Producer::log_messages(const Context& ctx, Batch& batch, Span::Role role, NodeId broker) {
  if (ctx.call_log() == nullptr) return;
  const bool is_wait = role == Span::Role::wait;
  batch.logged.resize(batch.messages.size());
  for (std::size_t at = batch.logged.size(); at-- > 0 && batch.logged[at].span.span == 0;) {
    auto& [span, call] = batch.logged[at];
    span = spans::begin(ctx, batch.messages[at].origin.trace,
                        {role, kNoNode, broker, is_wait ? spans::kSendBuffer : Produce::name,
                         std::max(batch.attempts, 1), call, Span::Need::required, Span::Form::protocol});
    if (call == kNoSpan) call = CallLog::id_of(span);
  }
}

void Producer::end_logged(const Context& ctx, Batch& batch, Span::End end, Name reason) {
  for (Batch::Logged& one : batch.logged) spans::end(ctx, one.span, end, reason);
}

void Producer::fail(Context& ctx, Batch& batch, Span::End end, Name reason) {
  end_logged(ctx, batch, end, reason);
  ++batch.failures;
  if (!is_exhausted(batch)) log_messages(ctx, batch, Span::Role::wait, batch.asked);
  batch.number = 0;
  const auto [first, longest] = retry_.backoff;
  const Duration drawn = std::min(batch.backoff.next(retry_, ctx.random(client::kBackoffDraws)), longest);
  // Kafka 4.0, ExponentialBackoff.java: a backoff that cannot grow has no jitter.
  batch.ready = ctx.clock() + (first == longest ? longest : drawn);
  view_.refresh(ctx);
}

void Producer::end(Context& ctx, std::int32_t n, std::size_t place, Outcome outcome) {
  std::deque<Batch>& batches = partitions_[static_cast<std::size_t>(n)].batches;
  Batch batch = std::move(batches[place]);
  if (outcome == Outcome::ok)
    end_logged(ctx, batch, Span::End::ok);
  else
    end_logged(ctx, batch, Span::End::timeout, kDeliveryTimeout);
  batches.erase(batches.begin() + static_cast<std::ptrdiff_t>(place));
  if (outcome != Outcome::ok && transactions_) partitions_[static_cast<std::size_t>(n)].needs_epoch = true;
  for (std::size_t at = 0; at < batch.messages.size(); ++at) {
    const StoredEvent& message = batch.messages[at];
    if (outcome == Outcome::ok && !transactions_ && !is_from_publisher(message))
      ctx.record(kMessageConfirmed,
                 {.broker = batch.asked, .operation = message.origin.operation, .message_id = message_id(message)});
    if (outcome != Outcome::ok)
      ctx.record(client::kGaveUp, {.target = batch.asked,
                                   .operation = message.origin.operation,
                                   .attempts = batch.attempts,
                                   .is_in_doubt = outcome == Outcome::info});
    if (!transactions_) owner_.on_published(ctx, batch.tickets[at], outcome);
  }
}

// One timer for whatever is due first; of each partition that is among the batches that were sent and the one behind
// them.
void Producer::await(Context& ctx) {
  Instant due = transactions_ || waiting_.empty() ? Instant::max() : waiting_.front().expires;
  for (const Partition& one : partitions_) {
    if (!one.batches.empty()) due = std::min(due, one.batches.front().expires);
    for (const Batch& batch : one.batches) {
      if (batch.number != 0) {
        due = std::min(due, batch.late);
        continue;
      }
      // What is ready and was not sent waits for an answer, not for the time.
      if (batch.ready > ctx.clock()) due = std::min(due, batch.ready);
      if (batch.attempts == 0) break;
    }
  }
  if (due == Instant::max()) return ctx.cancel_timer(std::exchange(timer_, {}));
  if (timer_ != TimerId{} && timer_due_ == due) return;
  timer_due_ = due;
  ctx.reset_timer(timer_, kProducerDue, std::max(Duration(), due - ctx.clock()));
}

}  // namespace orrery::pubsub
