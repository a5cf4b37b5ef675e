// A producer's side of its transactions: it has its id from the coordinator, tells it of each partition before it
// writes there, and asks it to commit. One question at a time, repeated until it is answered. After Kafka's
// TransactionManager.
//
//   beginning --id--> open --commit()--> committing --committed, refused or fenced--> open | beginning
//       ^               |
//       +--- give_up() -+   the coordinator aborts what was open
#pragma once

#include <optional>
#include <set>
#include <string>

#include "base/core/context.h"
#include "parts/pubsub/kafka/broker_messages.h"
#include "parts/pubsub/kafka/topic_view.h"

namespace orrery::pubsub {

class TransactionClient {
 public:
  // `topic`: the group of the brokers that it writes to. `patience`: with a coordinator that does not answer.
  TransactionClient(std::string topic, Duration timeout, Duration patience)
      : topic_(std::move(topic)), timeout_(timeout), patience_(patience) {}

  // `coordinators` knows who coordinates, and outlives it.
  void start(Context& ctx, TopicView& coordinators);

  // The id changes with each epoch; nothing is written before there is one.
  bool is_open() const { return phase_ == Phase::open; }
  ProducerId id() const { return id_; }
  // Whether the partition belongs to the transaction; if not, it asks for it.
  bool covers(Context& ctx, std::int32_t partition);
  void commit(Context& ctx, std::optional<CommitOffsets> positions);
  void give_up(Context& ctx);

  enum class Outcome : std::uint8_t { nothing, committed, aborted, refused };
  // What the answer means for the transaction.
  Outcome on_answer(Context& ctx, const TransactionAnswer& answer);
  bool on_timer(Context& ctx, TimerId timer);
  // Another coordinates now, or the connection to `lost` has ended.
  void ask_again(Context& ctx, NodeId lost);

 private:
  enum class Phase : std::uint8_t { beginning, open, committing };
  void ask(Context& ctx);
  void add_next(Context& ctx);
  Outcome begin_anew(Context& ctx, Outcome why);

  const std::string topic_;
  const Duration timeout_, patience_;
  TopicView* coordinators_ = nullptr;
  Phase phase_ = Phase::beginning;
  ProducerId id_;
  std::set<std::int32_t> covered_, wanted_;
  std::int32_t adding_ = 0;  // that it asks for at present
  std::optional<CommitOffsets> positions_;
  std::int64_t number_ = 0;  // of the question at hand
  bool is_asking_ = false;
  NodeId asked_ = kNoNode;
  TimerId timer_;
};

}  // namespace orrery::pubsub
