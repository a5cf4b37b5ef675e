// A client that publishes messages to a topic: it knows the brokers and nobody who reads. Its invocations and
// completions make the run's history:
//
//   invoked --> ok      the message has reached what `acks` asks for
//          \--> failed  it was never sent
//           \-> info    it was sent, and nobody said what became of it
//
// With `transaction` the messages of each such time are published together: readers of committed messages see them all
// or none, and that is when they are ok or failed.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/core/node.h"
#include "parts/clients/keys.h"
#include "parts/clients/pacer.h"
#include "parts/events/topic_writer.h"
#include "parts/pubsub/kafka/producer.h"
#include "patterns/publish_subscribe/attributes.h"

namespace orrery {

class Publisher final : public Node, private WriterOwner, private pubsub::ProducerOwner {
 public:
  static const Parameters parameters;
  static const std::vector<DomainEvent> events;
  static std::unique_ptr<Node> make(const ParameterValues& values);
  // Empty where the values agree; otherwise what must hold between which.
  static std::string contradiction(const ParameterValues& values);
  static std::string misfit(const GroupSpec& group);

  explicit Publisher(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_reset(Context& ctx, NodeId peer) override;
  void on_stop(Context& ctx) override;
  void on_load_changed(Context& ctx, double before) override { pacer_.on_load_changed(ctx, before); }
  bool has_drained() const override { return open_ == 0; }

 private:
  void publish(Context& ctx, Instant intended);
  void commit(Context& ctx);
  void on_written(Context& ctx, std::uint64_t ticket, Outcome outcome) override {
    on_published(ctx, static_cast<OperationNumber>(ticket), outcome);
  }
  void on_published(Context& ctx, OperationNumber operation, Outcome outcome) override;
  void on_transaction_ended(Context& ctx, pubsub::TransactionClient::Outcome outcome) override;

  const ParameterValues values_;
  Pacer pacer_;
  std::optional<Keys> keys_;
  // It has one of the two: transactions need the producer itself.
  std::unique_ptr<TopicWriter> writer_;
  std::optional<pubsub::Producer> producer_;
  std::int64_t open_ = 0;        // operations
  std::int64_t serial_ = 0;      // of the message published last

  const Duration transaction_;              // 0: none
  const pubsub::AttributeMix attributes_;
  std::vector<OperationNumber> together_;   // of the transaction that is open
  std::vector<OperationNumber> committed_;  // of the one that is being committed
  TimerId transaction_over_;
};

}  // namespace orrery
