// Transactions at the broker that coordinates them, and at the leaders of the partitions that they reach.
#include <algorithm>
#include <utility>

#include "parts/pubsub/broker_events.h"
#include "patterns/publish_subscribe/kafka/broker.h"
#include "patterns/publish_subscribe/kafka/broker_names.h"

namespace orrery {

using namespace pubsub;

namespace {

constexpr Duration kMetadataPatience = Duration::milliseconds(500);  // with a broker that does not say who leads what

}  // namespace

void Broker::on_transaction_request(Context& ctx, NodeId node, const TransactionRequest& request) {
  const auto answer = [node, number = request.number](Context& now, TransactionStatus status, ProducerId producer) {
    now.send(node, TransactionAnswer{number, status, producer});
  };
  if (!leads(kCoordination)) return answer(ctx, TransactionStatus::not_coordinator, {});
  using What = TransactionRequest::What;
  Transactions::Verdict verdict;
  if (request.what == What::begin_producer) {
    verdict = transactions_.begin(request.producer.id, request.number, request.timeout);
    if (verdict.status == TransactionStatus::ok && verdict.changed != nullptr)
      ctx.record(kProducerBegan, {.producer = node, .epoch = verdict.changed->producer.epoch});
  } else if (request.what == What::add_partition) {
    verdict = transactions_.add(request.producer, {request.topic, request.partition}, ctx.clock());
  } else {
    const bool is_new = transactions_.awaits(request.producer, request.number);
    if (is_new && request.positions && judge(ctx, node, *request.positions) != GroupCoordinator::Answer::ok)
      return answer(ctx, TransactionStatus::refused, request.producer);
    verdict = transactions_.commit(request.producer, request.number, request.positions);
  }
  const Transaction* known = transactions_.find(request.producer.id);
  const ProducerId producer = known == nullptr ? request.producer : known->producer;
  const auto then = [answer, status = verdict.status, producer](Context& later, bool is_kept) {
    answer(later, is_kept ? status : TransactionStatus::not_coordinator, producer);
  };
  if (verdict.changed != nullptr)
    keep(ctx, *verdict.changed, then);
  else
    await(ctx, kCoordination, partition(kCoordination).replica.log().end(), then);
  await_transactions(ctx);
}

// What has been decided holds as soon as the log has it; only then does anybody hear of it.
void Broker::keep(Context& ctx, const Transaction& transaction, Continuation then) {
  MessageBatch batch;
  batch.messages = std::make_shared<const std::vector<StoredEvent>>(
      1, StoredEvent{.what = kTransactionEntry, .key = transaction.producer.id, .body = StoredValue::of(transaction)});
  const std::int64_t producer = transaction.producer.id;
  const bool is_ending = transaction.is_ending();
  const auto appended = append(ctx, kCoordination, batch);
  await(ctx, kCoordination, appended.last + 1,
        [this, producer, is_ending, then = std::move(then)](Context& later, bool is_kept) {
          if (is_kept && is_ending) end_transaction(later, producer);
          then(later, is_kept);
        });
}

void Broker::end_transaction(Context& ctx, std::int64_t producer) {
  const Transaction* transaction = transactions_.find(producer);
  if (transaction == nullptr || !transaction->is_ending()) return;
  const bool is_committed = transaction->state == Transaction::State::committing;
  ctx.record(is_committed ? kTransactionCommitted : kTransactionAborted,
             {.producer = node_of(transaction->producer),
              .partitions = std::ssize(transaction->parts),
              .duration = ctx.clock() - transaction->began,
              .number = transaction->answered});
  decided_.insert(producer);
  if (is_committed) take_positions(*transaction, positions_);
  if (transaction->parts.empty())
    free_transaction(ctx, transaction->producer, {});
  else
    write_markers(ctx);
}

void Broker::free_transaction(Context& ctx, ProducerId producer, const Transaction::Part& part) {
  const Transaction* ended = transactions_.mark(producer, part);
  if (ended == nullptr) return;
  decided_.erase(producer.id);
  keep(ctx, *ended, [](Context&, bool) {});
}

TopicView& Broker::view_of(Context& ctx, const std::string& topic) {
  const auto [found, is_new] = views_.try_emplace(topic, kMetadataPatience);
  if (is_new) found->second.start(ctx, ctx.group(topic));
  return found->second;
}

// A marker is sent again to a new leader, or to one that was silent for a session. Only the answer to the latest
// counts: a marker that is still on its way would end the producer's next transaction.
void Broker::write_markers(Context& ctx) {
  if (!leads(kCoordination)) return;
  for (const std::int64_t id : decided_) {
    const Transaction& transaction = *transactions_.find(id);
    for (const Transaction::Part& part : transaction.parts) {
      TopicView& view = view_of(ctx, part.topic);
      const NodeId leader = view.leader_of(part.partition);
      if (leader == kNoNode) {
        view.refresh(ctx);
        continue;
      }
      const auto sent =
          std::find_if(markers_.begin(), markers_.end(), [&, &producer = transaction.producer](const auto& entry) {
            return entry.second.producer == producer && entry.second.part == part;
          });
      if (sent != markers_.end() && sent->second.leader == leader && sent->second.sent + cluster_.session > ctx.clock())
        continue;
      if (sent != markers_.end()) markers_.erase(sent);
      markers_[++last_marker_] = {transaction.producer, part, leader, ctx.clock()};
      ctx.send(leader, WriteMarker{last_marker_, part.partition, transaction.producer,
                                   transaction.state == Transaction::State::committing,
                                   partition(kCoordination).replica.leadership().epoch});
    }
  }
  if (!markers_.empty() && markers_timer_ == TimerId{}) markers_timer_ = ctx.set_timer(kMarkersDue, kMetadataPatience);
}

// A leader that does not answer may lead no more.
void Broker::look_after_markers(Context& ctx) {
  for (const auto& [number, marker] : markers_) view_of(ctx, marker.part.topic).refresh(ctx);
  if (!markers_.empty()) markers_timer_ = ctx.set_timer(kMarkersDue, kMetadataPatience);
}

void Broker::on_write_marker(Context& ctx, NodeId coordinator, const WriteMarker& marker) {
  const auto answer = [coordinator, number = marker.number](Context& now, bool is_written) {
    now.send(coordinator, MarkerWritten{number, is_written ? BrokerStatus::ok : BrokerStatus::not_leader});
  };
  if (!leads(marker.partition)) return answer(ctx, false);
  MessageBatch batch;
  batch.kind = marker.is_committed ? MessageBatch::Kind::commit : MessageBatch::Kind::abort;
  batch.producer = marker.producer;
  batch.coordinator_epoch = marker.coordinator_epoch;
  const auto appended = append(ctx, marker.partition, batch);
  if (appended.status != AppendStatus::ok) return answer(ctx, true);  // a later coordinator, or epoch, has ended it
  await(ctx, marker.partition, appended.last + 1, answer);
}

void Broker::on_marker_written(Context& ctx, const MarkerWritten& written) {
  const auto marker = markers_.extract(written.number);
  if (marker.empty()) return;
  const auto& [producer, part, leader, sent] = marker.mapped();
  if (written.status == BrokerStatus::ok) return free_transaction(ctx, producer, part);
  view_of(ctx, part.topic).refresh(ctx);
}

void Broker::await_transactions(Context& ctx) {
  const Instant due = transactions_.due();
  if (due == Instant::max()) return ctx.cancel_timer(std::exchange(transactions_timer_, {}));
  ctx.reset_timer(transactions_timer_, kTransactionsDue, std::max(Duration::nanoseconds(1), due - ctx.clock()));
}

}  // namespace orrery
