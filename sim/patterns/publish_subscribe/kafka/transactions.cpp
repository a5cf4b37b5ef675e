#include "patterns/publish_subscribe/kafka/transactions.h"

#include <algorithm>

namespace orrery::pubsub {

const Transaction* Transactions::find(std::int64_t producer) const {
  const auto found = transactions_.find(producer);
  return found == transactions_.end() ? nullptr : &found->second;
}

// nullptr where a later life of the producer is known, or its transaction was aborted over its head.
const Transaction* Transactions::find_valid(ProducerId producer) const {
  const auto found = transactions_.find(producer.id);
  return found == transactions_.end() || found->second.producer != producer ? nullptr : &found->second;
}

// The marker bears the next epoch, so that no partition takes anything more of this one.
const Transaction* Transactions::abort(Transaction& transaction) {
  ++transaction.producer.epoch;
  transaction.state = Transaction::State::aborting;
  return &transaction;
}

Transactions::Verdict Transactions::begin(std::int64_t producer, std::int64_t number, Duration timeout) {
  Transaction& transaction = transactions_[producer];
  if (transaction.answered == number) return {};
  transaction.timeout = timeout;
  if (transaction.is_ending()) return {TransactionStatus::concurrent};
  if (transaction.state == Transaction::State::open) return {TransactionStatus::concurrent, abort(transaction)};
  transaction.producer = {producer, transaction.producer.epoch + 1};
  transaction.answered = number;
  return {TransactionStatus::ok, &transaction};
}

Transactions::Verdict Transactions::add(ProducerId producer, const Transaction::Part& part, Instant now) {
  Transaction* transaction = find_valid(producer);
  if (transaction == nullptr) return {TransactionStatus::fenced};
  if (transaction->is_ending()) return {TransactionStatus::concurrent};
  if (transaction->state == Transaction::State::free) {
    transaction->state = Transaction::State::open;
    transaction->began = now;
  }
  const bool is_new = transaction->parts.insert(part).second;
  return {TransactionStatus::ok, is_new ? transaction : nullptr};
}

bool Transactions::awaits(ProducerId producer, std::int64_t number) const {
  const Transaction* transaction = find_valid(producer);
  return transaction != nullptr && !transaction->is_ending() && transaction->answered != number;
}

Transactions::Verdict Transactions::commit(ProducerId producer, std::int64_t number,
                                           const std::optional<CommitOffsets>& positions) {
  Transaction* transaction = find_valid(producer);
  if (transaction == nullptr) return {TransactionStatus::fenced};
  if (!awaits(producer, number))
    return {transaction->answered == number ? TransactionStatus::ok : TransactionStatus::concurrent};
  transaction->state = Transaction::State::committing;
  transaction->answered = number;
  transaction->positions = positions;
  return {TransactionStatus::ok, transaction};
}

const Transaction* Transactions::mark(ProducerId producer, const Transaction::Part& part) {
  Transaction* transaction = find_valid(producer);
  if (transaction == nullptr || !transaction->is_ending()) return nullptr;
  transaction->parts.erase(part);
  if (!transaction->parts.empty()) return nullptr;
  transaction->state = Transaction::State::free;
  transaction->positions.reset();
  return transaction;
}

std::vector<const Transaction*> Transactions::expire(Instant now) {
  std::vector<const Transaction*> expired;
  for (auto& [id, transaction] : transactions_)
    if (transaction.state == Transaction::State::open && transaction.began + transaction.timeout <= now)
      expired.push_back(abort(transaction));
  return expired;
}

Instant Transactions::due() const {
  Instant due = Instant::max();
  for (const auto& [id, transaction] : transactions_)
    if (transaction.state == Transaction::State::open) due = std::min(due, transaction.began + transaction.timeout);
  return due;
}

void Transactions::recall(const Transaction& kept, Instant now) {
  Transaction& transaction = transactions_[kept.producer.id] = kept;
  transaction.began = now;
}

}  // namespace orrery::pubsub
