#include "parts/metrics/data_report.h"

#include <algorithm>

#include "parts/kit/node_kind.h"

namespace orrery {

namespace {

constexpr Metric data_metric(std::string_view name, Better better, std::string_view help, std::string_view caption = {},
                             std::string_view finding = {}) {
  return {.name = name,
          .unit = MetricUnit::count,
          .help = help,
          .is_final = true,
          .caption = {caption, Aggregation::total, better},
          .finding = finding};
}

constexpr Metric kOfData[] = {
    data_metric("data_acknowledged", Better::neither,
                "Acknowledged writes and messages that a store is to hold, or a consumer to process"),
    data_metric("data_kept", Better::higher,
                "Acknowledged writes that a store holds or has replaced by a later write, or that a consumer has "
                "processed"),
    data_metric("data_pending", Better::lower,
                "Acknowledged writes that can still arrive when the run ends: in flight, in a backlog, in a background "
                "step, or on the disk of a node that is down",
                "write~ not yet processed[ by ]", "{group} ended the run {amount} write{s} behind"),
    data_metric("data_set_aside", Better::lower,
                "Acknowledged writes that were dead-lettered or parked, or published before the consumer group first "
                "subscribed",
                "event~ set aside[ by ]", "{group} set {amount} event{s} aside unprocessed"),
    data_metric("data_lost", Better::zero,
                "Acknowledged writes that a store no longer holds, that can no longer reach a consumer, or that died "
                "in a background step. For a consumer it includes committed writes whose client saw no success",
                "write~ lost[ by ]", "{group} lost {amount} write{s}"),
    data_metric("data_duplicated", Better::zero,
                "Times that a consumer processed an event again, a service repeated a side effect, or a store applied "
                "a retry again",
                "write~ processed again[ by ]", "{group} processed {amount} write{s} again"),
    data_metric("data_unknown", Better::neither,
                "Acknowledged writes whose outcome Orrery cannot tell, such as those of a program node"),
    data_metric("data_differing", Better::zero,
                "Keys whose final value in a copy or view differs from that of its source",
                "key~ left with a wrong value[ in ]", "{group} ended with a wrong value for {amount} key{s}"),
    data_metric("data_ignored", Better::zero,
                "Writes and messages that never arrived, because a handler ignored the failure or refusal of its call, "
                "or did not wait for it",
                "write~[ to ] failed and ignored", "{amount} write{s} to {group} got lost in ignored failures"),
    data_metric("data_refused", Better::neither, "Processed events for which a consumer's calls ended with a refusal"),
    data_metric("data_unacknowledged", Better::neither,
                "Writes that a store applied or a consumer processed, although their sender saw no success. "
                "A leaderless store counts only those that reached their consistency level"),
    data_metric("data_half_done", Better::zero,
                "Requests and events whose handler did not succeed and left only some of its effects, such as a "
                "message without its write. Handlers with an undo count in sagas_broken instead",
                "operation~[ of ] left half done", "{group} left {amount} operation{s} half done"),
    data_metric("data_multiplied", Better::zero,
                "Times that an event had the same effect in a store or service again, through another subscription",
                "effect~[ in ] repeated by another subscription",
                "{group} repeated {amount} effect{s} for another subscription"),
    data_metric("data_circulating", Better::zero,
                "Writes that never come to rest, because a consumer keeps getting them back as new events",
                "write~ circulating endlessly[ through ]", "{amount} write{s} circulated endlessly through {group}"),
    data_metric("background_steps_held_up", Better::lower,
                "Background steps (wait: false) that still run at the end of a run with a fault, and have taken more "
                "than four times their usual time",
                "background step~[ of ] held up", "{group} fell {amount} background step{s} behind"),
    data_metric("sagas_done", Better::higher,
                "Sagas (handlers that compensate) that succeeded with all their steps in effect"),
    data_metric("sagas_undone", Better::neither, "Sagas that did not succeed and left none of their steps in effect"),
    data_metric("sagas_broken", Better::zero, "Sagas that ended neither done nor undone", "saga~[ of ] left half done",
                "{group} left {amount} saga{s} half done"),
    data_metric("sagas_overwritten", Better::zero,
                "Sagas that succeeded, and whose write ends erased by the undo of another saga",
                "saga~[ of ] overwritten by another's undo", "{group} erased {amount} saga{s} by undoing another"),
};

}  // namespace

const Damage* find_damage(Anomaly anomaly) {
  const Damage* found = std::ranges::find(kDamages, anomaly, &Damage::anomaly);
  return found == std::end(kDamages) ? nullptr : found;
}

const Damage* find_damage(std::string_view metric) {
  const Damage* found = std::ranges::find(kDamages, metric, &Damage::metric);
  return found == std::end(kDamages) ? nullptr : found;
}

void DataIncident::blame(const std::string& group, std::string behaviour) {
  blamed = group;
  risk = std::move(behaviour);
  setting = blamed + " " + risk;
}

std::int64_t DataAccount::lost_by(const std::string& lacking) const {
  std::int64_t sum = 0;
  for (const DataIncident& loss : losses) sum += loser(loss) == lacking ? loss.count : 0;
  return sum;
}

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
  std::int64_t sum = 0;
  for (const DataAnomaly& one : anomalies) sum += one.anomaly == anomaly ? one.count : 0;
  return sum;
}

std::int64_t DataAccount::count(std::string_view metric) const {
  if (const Damage* damage = find_damage(metric)) return count(damage->anomaly);
  if (metric == "data_differing") return differing();
  if (metric == "data_ignored") return count(Anomaly::ignored);
  if (metric == "background_steps_held_up") return count(Anomaly::held_up);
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

std::int64_t DataReport::count(std::string_view metric, const std::set<std::string>& groups) const {
  const Damage* damage = find_damage(metric);
  std::int64_t sum = 0;
  for (const DataAccount& account : accounts) {
    if (groups.contains(account.group)) {
      sum += account.count(metric);
      continue;
    }
    for (const DataIncident& loss : account.losses)
      if (metric == "data_lost" && groups.contains(loss.involves)) sum += loss.count;
    for (const DataAnomaly& one : account.anomalies)
      if (damage != nullptr && one.anomaly == damage->anomaly && groups.contains(one.involves)) sum += one.count;
  }
  return sum;
}

// An account is of a whole group, so it counts if any instance is asked for.
void DataMeasure::on_system(const SystemGraph& system) {
  for (const GroupSpec& group : system.groups())
    if (std::ranges::any_of(group.nodes, [&](NodeId node) { return nodes().contains(node); }))
      groups_.insert(group.name);
}

// A service without damage or held-up steps has no account.
std::optional<double> DataMeasure::figure(std::string_view metric, std::string_view) const {
  const auto is_measured = [&](const DataAccount& account) { return groups_.contains(account.group); };
  const bool is_of_any_group =
      find_damage(metric) != nullptr || metric == "data_duplicated" || metric == "background_steps_held_up";
  if (!report_ || (!is_of_any_group && std::ranges::none_of(report_->accounts, is_measured))) return std::nullopt;
  return static_cast<double>(report_->count(metric, groups_));
}

}  // namespace orrery
