// What a broker can still deliver, for the ledger and for autoscalers.
#include <algorithm>

#include "parts/events/lag_survey.h"
#include "parts/pubsub/publishing.h"
#include "patterns/publish_subscribe/kafka/broker.h"

namespace orrery {

bool Broker::audit(Context&, Audit& audit) {
  if (!audit.wants_events()) return true;
  pubsub::audit_inbound(audit);
  for (std::int32_t n = 0; n < partitions(); ++n) {
    const pubsub::Replica& replica = partition(n).replica;
    const pubsub::PartitionLog& log = replica.log();
    audit.ranks(n, std::max(replica.leadership().epoch, log.latest_epoch()), replica.leads() && audit.is_running());
    for (const pubsub::BatchPtr& batch : log.batches_from(log.begin()))
      for (std::int32_t at = 0; batch->messages != nullptr && at < std::ssize(*batch->messages); ++at)
        audit.offers(n, batch->first + at, (*batch->messages)[static_cast<std::size_t>(at)]);
  }
  // Without a controller, the coordinator is known even while it is down.
  if (!leads(pubsub::kCoordination)) return true;
  for (const auto& [group, positions] : positions_)
    for (const auto& [n, position] : positions) audit.resumes(group, n / cluster_.topics, position, {});
  return true;
}

// As in KEDA, a partition without a committed offset has a lag only for a group that starts from the earliest message.
void Broker::report_lag(LagSurvey& survey) {
  const GroupSpec& readers = survey.readers();
  const TopicSlot topic = slot_of(spec_of(values_), source_topic(readers.values));
  const Offset first = readers.values.word("start_from") == "earliest" ? 0 : Audit::kAfterAll;
  const auto group = positions_.find(readers.nodes.front());
  for (std::int32_t n = topic.index; n < partitions(); n += topic.count) {
    if (leads(n)) survey.add_end(n, partition(n).replica.log().high_watermark());
    if (leads(pubsub::kCoordination))
      survey.add_committed(n, group != positions_.end() && group->second.contains(n) ? group->second.at(n) : first);
  }
}

}  // namespace orrery
