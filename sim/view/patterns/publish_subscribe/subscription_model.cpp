#include "view/patterns/publish_subscribe/subscription_model.h"

#include <algorithm>

#include "parts/events/consumer_events.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/handout_events.h"
#include "parts/pubsub/mqtt/mqtt_events.h"
#include "parts/pubsub/subscription_metrics.h"
#include "view/patterns/diagrams/recorded_diagram.h"
#include "view/patterns/publish_subscribe/message_way.h"

namespace orrery::picture::diagrams {

SubscriptionModel::SubscriptionModel(const RunInfo& info, const GroupSpec& group, TopicSlot slot)
    : group_(group),
      slot_(slot),
      is_counted_(processes_messages(*group.kind)),
      account_([&group](NodeId node) { return contains(group, node); }) {
  account_.on_start(info);
}

void SubscriptionModel::follow_account(const Record& record) {
  using enum Problem::What;
  const bool may_reassign = record.kind == RecordKind::crashed || record.name == pubsub::kPartitionTaken.id() ||
                            record.name == pubsub::kPartitionGivenUp.id();
  if (!is_counted_ && !may_reassign) return;
  account_.on_record(record);
  for (const pubsub::DeliveryAccount::Reassignment& change : account_.reassignments()) {
    std::vector<Span>& spans = owners_[change.partition / slot_.count];
    if (!spans.empty()) spans.back().to = record.time;
    spans.push_back({.from = record.time, .event = record.id, .owner = change.owner});
  }
  for (const pubsub::DeliveryAccount::Done& done : account_.done()) {
    Counts& member = counts_[done.member].change(record.id);
    ++(done.is_repeated ? member.repeated : member.processed);
    if (done.is_late) ++member.late;
    if (done.is_reread) ++member.reread;
    if ((done.is_repeated || done.is_late) && done.message->operation != 0)
      problems_.push_back({done.is_repeated ? duplicated : out_of_order, done.message->operation, record.time});
  }
}

bool SubscriptionModel::follow(const Record& record) {
  using enum Problem::What;
  follow_account(record);
  if (!contains(group_, record.node) && !contains(group_, record.peer)) return false;
  follow_rebalance(record);
  const auto is = [&](Name name) { return record.name == name.id(); };
  const bool is_retry = (is(pubsub::kMessageDelivered) && pubsub::kMessageDelivered.of(record).attempt > 1) ||
                        (is(consuming::kWorkFailed) && consuming::kWorkFailed.of(record).attempts > 1) ||
                        (is(pubsub::kMessageForwarded) && pubsub::kMessageForwarded.of(record).is_duplicate);
  if (is_retry || is(consuming::kDeadLettered))
    if (const auto operation = view::messageOf(record))
      problems_.push_back({is_retry ? retried : dead_lettered, *operation, record.time});
  if (is_counted_ && is(consuming::kDeadLettered) && group_.linked(LinkType::dead_letters) == nullptr) {
    account_.update_losses();
    lost_.set(record.id, static_cast<std::int64_t>(account_.lost_count()));
  }
  return !account_.done().empty();
}

void SubscriptionModel::follow_rebalance(const Record& record) {
  const bool begins = record.name == pubsub::kRebalanceBegan.id();
  if (!begins && record.name != pubsub::kRebalanceEnded.id()) return;
  if (is_rebalancing_.latest()) rebalances_.back().to = record.time;
  if (begins) rebalances_.push_back({.from = record.time, .event = record.id});
  is_rebalancing_.set(record.id, begins);
}

void SubscriptionModel::find_lost(RecordId event, Instant time) {
  if (!is_counted_) return;
  account_.update_losses();
  const std::vector<const pubsub::DeliveryAccount::Message*> messages = account_.lost();
  if (messages.empty() && lost_.latest() == 0) return;
  lost_.set(event, std::ssize(messages));
  const auto is_lost = [](const Problem& problem) { return problem.what == Problem::What::lost; };
  std::map<std::int64_t, Instant> since;
  for (const Problem& problem : problems_)
    if (is_lost(problem)) since[problem.operation] = problem.since;
  std::erase_if(problems_, is_lost);
  for (const auto* message : messages)
    problems_.push_back({Problem::What::lost, message->operation, message->published,
                         since.try_emplace(message->operation, time).first->second});
  std::ranges::stable_sort(problems_, {}, &Problem::time);
}

std::string SubscriptionModel::lost_qualifier(RecordId now) const {
  const auto later = lost_.until(RecordId{UINT64_MAX}).subspan(lost_.until(now).size());
  return later.empty() || later[0].value == lost(now) ? "" : later[0].value > lost(now) ? "at least " : "about ";
}

SubscriptionModel::Counts SubscriptionModel::counts(std::span<const NodeId> members, RecordId now) const {
  Counts sum;
  for (const NodeId member : members) {
    const Counts own = value_at(counts_, member, now);
    sum = {sum.processed + own.processed, sum.repeated + own.repeated, sum.late + own.late, sum.reread + own.reread};
  }
  return sum;
}

NodeId SubscriptionModel::owner_of(std::int32_t partition, RecordId now) const {
  const auto spans = owners_.find(partition);
  if (spans == owners_.end()) return kNoNode;
  const auto later = std::ranges::upper_bound(spans->second, now, {}, &Span::event);
  return later == spans->second.begin() ? kNoNode : std::prev(later)->owner;
}

}  // namespace orrery::picture::diagrams
