#include "parts/pubsub/kafka/transaction_client.h"

#include <utility>

namespace orrery::pubsub {
namespace {

constexpr Name kTransactionDue{"transaction-due"};
constexpr Duration kPause = Duration::milliseconds(20);  // before a question is repeated (Kafka: 20 to 100 ms)

}  // namespace

void TransactionClient::start(Context& ctx, TopicView& coordinators) {
  coordinators_ = &coordinators;
  number_ = ctx.clock().nanoseconds();
  id_ = {producer_id(ctx.self(), 0), -1};
  begin_anew(ctx, Outcome::nothing);
}

TransactionClient::Outcome TransactionClient::begin_anew(Context& ctx, Outcome why) {
  phase_ = Phase::beginning;
  covered_.clear();
  wanted_.clear();
  ++number_;
  ask(ctx);
  return why;
}

void TransactionClient::give_up(Context& ctx) { begin_anew(ctx, Outcome::nothing); }

bool TransactionClient::covers(Context& ctx, std::int32_t partition) {
  if (phase_ != Phase::open) return false;
  if (covered_.contains(partition)) return true;
  wanted_.insert(partition);
  if (!is_asking_) add_next(ctx);
  return false;
}

void TransactionClient::add_next(Context& ctx) {
  adding_ = *wanted_.begin();
  ++number_;
  ask(ctx);
}

void TransactionClient::commit(Context& ctx, std::optional<CommitOffsets> positions) {
  phase_ = Phase::committing;
  positions_ = std::move(positions);
  ++number_;
  ask(ctx);
}

// What there is to ask at present; its number says whether it is a repetition.
void TransactionClient::ask(Context& ctx) {
  is_asking_ = true;
  ctx.reset_timer(timer_, kTransactionDue, patience_);
  asked_ = coordinators_->coordinator();
  if (asked_ == kNoNode) {
    coordinators_->refresh(ctx);
    return ctx.reset_timer(timer_, kTransactionDue, kPause);
  }
  using What = TransactionRequest::What;
  TransactionRequest request{.number = number_, .producer = id_};
  if (phase_ == Phase::beginning) {
    request.timeout = timeout_;
  } else if (phase_ == Phase::open) {
    request.what = What::add_partition;
    request.topic = topic_;
    request.partition = adding_;
  } else {
    request.what = What::commit;
    request.positions = positions_;
  }
  ctx.send(asked_, std::move(request));
}

void TransactionClient::ask_again(Context& ctx, NodeId lost) {
  if (!is_asking_) return;
  if (asked_ != coordinators_->coordinator()) return ask(ctx);
  if (asked_ != lost) return;
  if (lost == kNoNode || !ctx.was_refused()) return ask(ctx);
  coordinators_->refresh(ctx);
  ctx.reset_timer(timer_, kTransactionDue, TopicView::kPause);
}

bool TransactionClient::on_timer(Context& ctx, TimerId timer) {
  if (timer != timer_) return false;
  timer_ = {};
  ask(ctx);
  return true;
}

TransactionClient::Outcome TransactionClient::on_answer(Context& ctx, const TransactionAnswer& answer) {
  if (answer.number != number_ || !is_asking_) return Outcome::nothing;
  if (answer.status == TransactionStatus::concurrent || answer.status == TransactionStatus::not_coordinator) {
    if (answer.status == TransactionStatus::not_coordinator) coordinators_->refresh(ctx);
    ctx.reset_timer(timer_, kTransactionDue, kPause);
    return Outcome::nothing;
  }
  is_asking_ = false;
  ctx.cancel_timer(std::exchange(timer_, {}));
  if (answer.status == TransactionStatus::fenced) return begin_anew(ctx, Outcome::aborted);
  if (answer.status == TransactionStatus::refused) return begin_anew(ctx, Outcome::refused);
  if (phase_ == Phase::beginning) {
    id_ = answer.producer;
    phase_ = Phase::open;
    return Outcome::nothing;
  }
  if (phase_ == Phase::committing) {
    covered_.clear();
    phase_ = Phase::open;
    return Outcome::committed;
  }
  covered_.insert(wanted_.extract(adding_));
  if (!wanted_.empty()) add_next(ctx);
  return Outcome::nothing;
}

}  // namespace orrery::pubsub
