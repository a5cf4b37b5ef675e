// What comes of a consumer's messages, where it publishes that to another topic.
#include <algorithm>
#include <utility>

#include "patterns/publish_subscribe/broker_events.h"
#include "patterns/publish_subscribe/kafka/consumer.h"

namespace orrery {

using namespace pubsub;

void Consumer::publish_result(Context& ctx, const Work& work) {
  published_.push_back(work);
  if (has_failed_) return begin_batch_anew(ctx);
  if (commits_with_results()) note(ctx, kResultPublished, work);
  StoredEvent result = work.message.event;
  result.effect = effect_of(result);
  producer_->publish(ctx, result);
}

void Consumer::on_published(Context& ctx, OperationNumber operation, Outcome outcome) {
  if (attempts_ > 0 && batch_.front().message.event.origin.operation == operation)
    return outcome == Outcome::ok ? put_aside(ctx) : begin_next(ctx);
  const auto found = std::find_if(published_.begin(), published_.end(),
                                  [&](const Work& work) { return work.message.event.origin.operation == operation; });
  if (found == published_.end()) return;
  const Work work = std::move(*found);
  published_.erase(found);
  if (outcome != Outcome::ok) {
    // Nobody knows whether the topic has it: it is worked on again.
    batch_.push_back(work);
    if (!is_working_) begin_next(ctx);
    return;
  }
  note(ctx, kMessageDone, work);
  if (published_.empty() && batch_.empty() && !is_working_ && !commits_first() && !committing_) commit(ctx);
}

void Consumer::on_transaction_ended(Context& ctx, TransactionClient::Outcome outcome) {
  if (outcome == TransactionClient::Outcome::aborted) {
    has_failed_ = true;
    if (!is_working_) begin_batch_anew(ctx);
    return;
  }
  committing_.reset();
  to_commit_.clear();
  published_.clear();
  if (outcome == TransactionClient::Outcome::refused) {
    // A cooperative member that is joining must not go on behind results that nobody will see.
    give_up_partitions(ctx);
    if (membership_ == Membership::member) lose_membership(ctx);
  }
  poll(ctx);
}

// Nobody will see the results of the transaction that was given up.
void Consumer::begin_batch_anew(Context& ctx) {
  has_failed_ = false;
  committing_.reset();
  batch_.insert(batch_.begin(), published_.begin(), published_.end());
  published_.clear();
  if (!batch_.empty()) begin_next(ctx);
}

}  // namespace orrery
