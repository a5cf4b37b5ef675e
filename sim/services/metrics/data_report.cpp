#include "services/metrics/data_report.h"

#include <algorithm>

#include "kit/node_kind.h"

namespace orrery {

namespace {

constexpr Metric data_metric(std::string_view name, std::string_view help, std::string_view caption = {}) {
  return {.name = name, .unit = MetricUnit::count, .help = help, .is_final = true, .caption = {caption}};
}

constexpr Metric kOfData[] = {
    data_metric("data_acknowledged",
                "Acknowledged writes and messages that a store is to hold, or a consumer to process"),
    data_metric("data_kept",
                "Acknowledged writes that a store holds or has replaced by a later write, or that a consumer has "
                "processed"),
    data_metric("data_pending",
                "Acknowledged writes that can still arrive when the run ends: in flight, in a backlog, or on the disk "
                "of a node that is down",
                "write~ not yet processed[ by ]"),
    data_metric("data_set_aside",
                "Acknowledged writes that were dead-lettered or parked, or published before the consumer group first "
                "subscribed",
                "event~ set aside[ by ]"),
    data_metric("data_lost",
                "Acknowledged writes that a store no longer holds, or that can no longer reach a consumer. For a "
                "consumer it includes committed writes whose client saw no success",
                "write~ lost[ by ]"),
    data_metric("data_duplicated",
                "Times that a consumer processed an event again, a service repeated a side effect, or a store applied "
                "a retry again",
                "write~ processed again[ by ]"),
    data_metric("data_unknown",
                "Acknowledged writes whose outcome Orrery cannot tell, such as those of a program node"),
    data_metric("data_differing", "Keys whose final value in a copy or view differs from that of its source",
                "key~ left with a wrong value[ in ]"),
    data_metric("data_ignored",
                "Writes and messages that never arrived, because a handler ignored the failure or refusal of its call",
                "write~[ to ] failed and ignored"),
    data_metric("data_refused", "Processed events for which a consumer's calls ended with a refusal"),
    data_metric("data_unacknowledged",
                "Writes that a store applied or a consumer processed, although their sender saw no success. "
                "A leaderless store counts only those that reached their consistency level"),
    data_metric("sagas_done", "Sagas (handlers that compensate) that succeeded with all their steps in effect"),
    data_metric("sagas_undone", "Sagas that did not succeed and left none of their steps in effect"),
    data_metric("sagas_broken", "Sagas that ended neither done nor undone", "saga~[ of ] left half done"),
    data_metric("sagas_overwritten", "Sagas that succeeded, and whose write ends erased by the undo of another saga",
                "saga~[ of ] overwritten by another's undo"),
};

}  // namespace

void DataAccount::add_duplicate(Instant time, RecordId record) {
  duplicates_end = time;
  if (++duplicated > 1) return;
  duplicates_begin = time;
  first_duplicate = record;
}

std::int64_t DataAccount::differing() const {
  std::int64_t keys = 0;
  for (const DataAnomaly& difference : differences) keys += difference.count;
  return keys;
}

std::int64_t DataAccount::count(Anomaly anomaly) const {
  const auto found = std::ranges::find(anomalies, anomaly, &DataAnomaly::anomaly);
  return found == anomalies.end() ? 0 : found->count;
}

std::int64_t DataAccount::count(std::string_view metric) const {
  if (metric == "data_differing") return differing();
  if (metric == "data_ignored") return count(Anomaly::ignored);
  if (metric == "data_refused") return count(Anomaly::refused);
  if (metric == "data_unacknowledged") return unacknowledged;
  if (metric == "sagas_overwritten") return count(Anomaly::not_isolated);
  if (metric == "data_acknowledged") return acknowledged;
  if (metric == "sagas_done") return sagas_done;
  if (metric == "sagas_undone") return sagas_undone;
  if (metric == "sagas_broken") return sagas_broken;
  if (metric == "data_kept") return kept;
  if (metric == "data_pending") return pending;
  if (metric == "data_set_aside") return set_aside;
  if (metric == "data_lost") return lost + lost_unacknowledged;
  return metric == "data_duplicated" ? duplicated : unknown;
}

constinit const MetricFamily data_metrics{
    "stored or consumed writes", [](const NodeKind& kind) { return kind.store || kind.consumer || is_program(kind); },
    kOfData, make_measure<DataMeasure>};

// An account is of a whole group, so it counts if any instance is asked for.
void DataMeasure::read(const DataReport& report) {
  for (const DataAccount& account : report.accounts)
    if (system_ != nullptr &&
        std::ranges::any_of(system_->find(account.group)->nodes, [&](NodeId node) { return nodes().contains(node); }))
      accounts_.push_back(account);
}

std::optional<double> DataMeasure::figure(std::string_view metric, std::string_view) const {
  if (accounts_.empty()) return std::nullopt;
  std::int64_t sum = 0;
  for (const DataAccount& account : accounts_) sum += account.count(metric);
  return static_cast<double>(sum);
}

}  // namespace orrery
