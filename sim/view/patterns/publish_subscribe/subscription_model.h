// The part of a TopicModel that concerns one consumer group as a whole: its rebalances, the owners of its partitions,
// and its delivery problems. It counts them with the DeliveryAccount that the metrics use.
#pragma once

#include <map>
#include <vector>

#include "parts/kit/system_graph.h"
#include "parts/pubsub/delivery_account.h"
#include "view/patterns/diagrams/timeline.h"

namespace orrery::picture::diagrams {

class SubscriptionModel {
 public:
  struct Span {
    Instant from;
    Instant to = Instant::max();
    RecordId event{};        // that began it
    NodeId owner = kNoNode;  // of a partition; kNoNode: unassigned
  };
  struct Problem {
    enum class What : std::uint8_t { lost, duplicated, out_of_order, dead_lettered, retried };  // the worst first
    What what;
    std::int64_t operation;
    Instant time;          // of a lost message: when it was published
    Instant since = time;  // when it became known
  };
  struct Counts {
    std::int64_t processed = 0, repeated = 0, late = 0;  // `processed` excludes the repeated ones
    std::int64_t reread = 0;                             // repeated although the topic has only one copy
  };

  SubscriptionModel(const RunInfo& info, const GroupSpec& group, TopicSlot slot);

  // True if the Record completes a message.
  bool follow(const Record& record);
  // Costs a pass over all messages. One that seems lost may still be processed later.
  void find_lost(RecordId event, Instant time);

  const GroupSpec& group() const { return group_; }
  // Read models, relays and event handlers do not record which message they process, so nothing is counted for them.
  bool is_counted() const { return is_counted_; }
  Counts counts(std::span<const NodeId> members, RecordId now) const;
  std::int64_t lost(RecordId now) const { return lost_.at(now); }
  // Losses are counted at intervals. "at least " or "about " if the next count differs, or else empty.
  std::string lost_qualifier(RecordId now) const;
  const std::vector<Problem>& problems() const { return problems_; }  // by time
  const std::vector<Span>& rebalances() const { return rebalances_; }
  bool is_rebalancing(RecordId now) const { return is_rebalancing_.at(now); }
  const std::map<std::int32_t, std::vector<Span>>& owners() const { return owners_; }  // by partition of the topic
  NodeId owner_of(std::int32_t partition, RecordId now) const;

 private:
  void follow_account(const Record& record);
  void follow_rebalance(const Record& record);

  const GroupSpec& group_;
  TopicSlot slot_;
  bool is_counted_;
  pubsub::DeliveryAccount account_;
  std::map<NodeId, Timeline<Counts>> counts_;
  Timeline<std::int64_t> lost_;
  std::vector<Problem> problems_;
  std::vector<Span> rebalances_;
  Timeline<bool> is_rebalancing_;
  std::map<std::int32_t, std::vector<Span>> owners_;
};

}  // namespace orrery::picture::diagrams
