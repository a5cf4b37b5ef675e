// `commit: with-results`: the results and the offsets of a batch are one transaction.

#include "parts/consumer/work_report.h"
#include "parts/pubsub/broker_events.h"
#include "patterns/publish_subscribe/kafka/group_inbox.h"

namespace orrery {

using namespace pubsub;

void GroupInbox::start_transactions(Context& ctx) {
  const GroupSpec& broker = *system_of(values_).linked(values_, "publishes_to");
  ParameterValues settings{Parameters(Producer::parameters())};
  settings.set("request_timeout", values_.text("request_timeout"));
  transactional_.emplace(settings, values_.duration("metadata_age"), static_cast<ProducerOwner&>(*this));
  transactional_->use_topic(slot_of(broker, topic_of(values_, "publishes_to")));
  transactional_->use_transactions(broker.name, values_.duration("transaction_timeout"));
  transactional_->start(ctx, broker.nodes, &view_);
}

void GroupInbox::publish_in_transaction(Context& ctx, const Work& work) {
  published_.push_back(work);
  if (has_failed_) return begin_batch_anew(ctx);
  StoredEvent result = work.message.event;
  result.effect = effect_of(result);
  note_published(ctx, values_, LinkType::publishes, work.message.event);
  journal(ctx).forwarded(ctx.self(), work.message.event, result.effect);
  const Taken taken = taken_of(work);
  WorkReport(taken).stage(ctx);
  ctx.record(kResultPublished, {.client = result.origin.client,
                                .operation = result.origin.operation,
                                .number = taken.number,
                                .key = result.key});
  if (transactional_) transactional_->publish(ctx, result);
}

void GroupInbox::on_transaction_ended(Context& ctx, TransactionClient::Outcome outcome) {
  if (outcome == TransactionClient::Outcome::aborted) {
    has_failed_ = true;
    if (!is_busy()) begin_batch_anew(ctx);
    return;
  }
  committing_.reset();
  to_commit_.clear();
  for (const Work& work : std::exchange(published_, {}))
    if (outcome != TransactionClient::Outcome::refused) WorkReport(taken_of(work)).commit(ctx);
  if (outcome == TransactionClient::Outcome::refused) {
    // A cooperative member that is joining must not go on behind results that nobody will see.
    give_up_partitions(ctx);
    if (membership_ == Membership::member) lose_membership(ctx);
  }
  poll(ctx);
}

// Nobody will see the results of the transaction that was given up.
void GroupInbox::begin_batch_anew(Context& ctx) {
  has_failed_ = false;
  committing_.reset();
  batch_.insert(batch_.begin(), published_.begin(), published_.end());
  published_.clear();
  if (!batch_.empty()) begin_next(ctx);
}

}  // namespace orrery
