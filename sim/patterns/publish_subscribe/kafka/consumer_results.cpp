// What comes of a consumer's messages, where it publishes that to another topic.
#include <algorithm>
#include <utility>

#include "parts/kit/node_kind.h"
#include "parts/pubsub/broker_events.h"
#include "patterns/publish_subscribe/kafka/consumer.h"

namespace orrery {

using namespace pubsub;

void Consumer::start_writers(Context& ctx) {
  const SystemGraph& system = system_of(values_);
  const auto start_writer = [&](std::string_view link) -> std::unique_ptr<TopicWriter> {
    const GroupSpec* broker = system.linked(values_, link);
    if (broker == nullptr) return nullptr;
    auto writer = as_source(*broker).make_writer({broker, std::string(topic_of(values_, link)), values_}, *this);
    writer->start(ctx);
    return writer;
  };
  if (const GroupSpec* broker = system.linked(values_, "publishes_to"); broker != nullptr && commits_with_results()) {
    ParameterValues settings{Parameters(Producer::parameters())};
    settings.set("request_timeout", values_.text("request_timeout"));
    transactional_.emplace(settings, values_.duration("metadata_age"), static_cast<ProducerOwner&>(*this));
    transactional_->use_topic(slot_of(*broker, topic_of(values_, "publishes_to")));
    transactional_->use_transactions(broker->name, values_.duration("transaction_timeout"));
    transactional_->start(ctx, broker->nodes, &view_);
  } else {
    results_ = start_writer("publishes_to");
  }
  dead_letters_ = start_writer("dead_letters_to");
}

void Consumer::publish_result(Context& ctx, Work work) {
  work.ticket = ++last_ticket_;
  published_.push_back(work);
  if (has_failed_) return begin_batch_anew(ctx);
  StoredEvent result = work.message.event;
  result.effect = effect_of(result);
  if (results_) return results_->publish(ctx, result, work.ticket);
  note(ctx, kResultPublished, work);
  transactional_->publish(ctx, result);
}

void Consumer::on_written(Context& ctx, std::uint64_t ticket, Outcome outcome) {
  if (ticket == kDeadLetterTicket)
    return outcome == Outcome::ok ? discard(ctx) : back_off(ctx, failure_policy_.backoff.low);
  const auto found = std::ranges::find(published_, ticket, &Work::ticket);
  if (found == published_.end()) return;
  const Work work = std::move(*found);
  published_.erase(found);
  if (outcome != Outcome::ok) {
    // Nobody knows whether the topic has it: it is worked on again.
    batch_.push_back(work);
    return begin_next(ctx);
  }
  note(ctx, kMessageDone, work);
  if (published_.empty() && batch_.empty() && !is_busy() && !commits_first() && !committing_) begin_next(ctx);
}

void Consumer::on_transaction_ended(Context& ctx, TransactionClient::Outcome outcome) {
  if (outcome == TransactionClient::Outcome::aborted) {
    has_failed_ = true;
    if (!is_busy()) begin_batch_anew(ctx);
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
  if (!published_.empty()) attempts_ = {};
  committing_.reset();
  batch_.insert(batch_.begin(), published_.begin(), published_.end());
  published_.clear();
  if (!batch_.empty()) begin_next(ctx);
}

}  // namespace orrery
