// Transactions of producers at the broker that coordinates them: what each has written to several partitions is seen by
// readers of committed messages as a whole or not at all, and so are the positions of the consumer group that belong to
// it. After Kafka's transaction coordinator (KIP-98, KIP-360, KIP-447).
//
//   free --a partition joins--> open --its producer ends it--> committing --+
//     ^                           \--too old, or its producer begins anew--> aborting --+
//     +------------------- every partition has the marker that says so ---------------+
//
// Whoever holds it keeps each change in a log before acting on it; a successor goes on from there. Deviation: the
// positions come with the request that ends the transaction, for which the original has two requests of their own.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "parts/pubsub/kafka/broker_messages.h"

namespace orrery::pubsub {

struct Transaction {
  enum class State : std::uint8_t { free, open, committing, aborting };
  struct Part {
    std::string topic;  // the group of its brokers
    std::int32_t partition = 0;
    friend auto operator<=>(const Part&, const Part&) = default;
  };

  ProducerId producer;
  State state = State::free;
  Duration timeout = {};
  Instant began = {};
  std::set<Part> parts;       // that it has written to and that have no marker yet
  std::int64_t answered = 0;  // the number of the latest request to begin or to commit that was granted
  std::optional<CommitOffsets> positions = {};

  bool is_ending() const { return state == State::committing || state == State::aborting; }
};

class Transactions {
 public:
  // `changed`: what is to be kept before the answer is given; nullptr where nothing is new.
  struct Verdict {
    TransactionStatus status = TransactionStatus::ok;
    const Transaction* changed = nullptr;
  };
  // `number`, here and below, is the same where a request is repeated.
  // A producer begins, perhaps after a crash: what it had open is aborted, and its earlier life is fenced.
  Verdict begin(std::int64_t producer, std::int64_t number, Duration timeout);
  Verdict add(ProducerId producer, const Transaction::Part& part, Instant now);
  // Whether a commit of this number would end a transaction, and is not the repetition of one that has.
  bool awaits(ProducerId producer, std::int64_t number) const;
  Verdict commit(ProducerId producer, std::int64_t number, const std::optional<CommitOffsets>& positions);

  // The partition has the marker. The transaction where it was the last; nullptr otherwise.
  const Transaction* mark(ProducerId producer, const Transaction::Part& part);
  // Aborts those that are open for longer than their producers allow.
  std::vector<const Transaction*> expire(Instant now);
  Instant due() const;  // when expire() has something to do; max(): not before something else happens

  const Transaction* find(std::int64_t producer) const;
  const std::map<std::int64_t, Transaction>& all() const { return transactions_; }

  // From the log of an earlier coordinator; what is open has its whole time once more.
  void recall(const Transaction& kept, Instant now);
  void clear() { transactions_.clear(); }

 private:
  const Transaction* find_valid(ProducerId producer) const;
  Transaction* find_valid(ProducerId producer) {
    return const_cast<Transaction*>(std::as_const(*this).find_valid(producer));
  }
  static const Transaction* abort(Transaction& transaction);

  std::map<std::int64_t, Transaction> transactions_;  // by the id of the producer
};

}  // namespace orrery::pubsub
