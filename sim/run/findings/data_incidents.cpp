// The ledger's report as incidents.
#include <algorithm>
#include <set>

#include "run/findings/incident.h"
#include "run/findings/thresholds.h"

namespace orrery::findings {

namespace {

Incident damage_incident(Harm kind, const DataAccount& account, std::string_view metric, const DataIncident& first) {
  Incident incident{{.kind = kind,
                     .source = RunFinding::Source::ledger,
                     .subject = account.group,
                     .evidence = std::string(metric),
                     .amount = static_cast<double>(account.count(metric)),
                     .record = first.record,
                     .example = first.text,
                     .blamed = first.blamed,
                     .setting = first.blamed_setting,
                     .risk = first.risk,
                     .is_expected = first.is_expected}};
  if (first.is_dated)
    incident.finding.episodes.push_back({first.time, first.time});
  else if (first.time > Instant::start())
    incident.written = first.time;
  return incident;
}

// An undated loss may have happened as soon as its write was made.
Instant earliest_time(const Incident& loss) {
  return loss.finding.episodes.empty() ? loss.written.value_or(Instant::start()) : loss.finding.episodes.front().begin;
}

// There is one for each group that lacks writes, with the time and the cause of its earliest loss. Consumers downstream
// lose the same writes, and get none.
void add_losses(const DataAccount& account, std::vector<Incident>& incidents) {
  std::set<std::string> counted;
  for (const DataIncident& loss : account.losses) {
    if (loss.place != account.group) continue;
    const std::string& loser = account.loser(loss);
    Incident lost = damage_incident(Harm::lost_data, account, "data_lost", loss);
    lost.finding.subject = loser;
    lost.finding.amount = counted.insert(loser).second ? static_cast<double>(account.lost_by(loser)) : 0;
    const auto known =
        std::ranges::find_if(incidents, [&](const Incident& one) { return one.finding.is_same_harm(lost.finding); });
    if (known == incidents.end()) {
      incidents.push_back(std::move(lost));
      continue;
    }
    if (earliest_time(lost) < earliest_time(*known)) std::swap(lost, *known);
    known->finding.amount += lost.finding.amount;
  }
}

void add_anomalies(const DataAccount& account, std::vector<Incident>& incidents) {
  std::vector<Damage> damages{{Anomaly::ignored, "data_ignored", Harm::lost_data},
                              {Anomaly::not_isolated, "sagas_overwritten", Harm::wrong_data},
                              {Anomaly::set_aside, "data_set_aside", Harm::backlog},
                              {Anomaly::held_up, "background_steps_held_up", Harm::backlog}};
  damages.insert(damages.end(), std::begin(kDamages), std::end(kDamages));
  for (const Damage& damage : damages) {
    const DataAnomaly* first = nullptr;
    for (const DataAnomaly& one : account.anomalies)
      if (one.anomaly == damage.anomaly && (first == nullptr || one.time < first->time)) first = &one;
    if (first == nullptr || account.count(damage.metric) == 0) continue;
    incidents.push_back(damage_incident(damage.harm, account, damage.metric, *first));
    incidents.back().finding.is_ongoing = damage.anomaly == Anomaly::held_up;
  }
}

Incident differences_of(const DataAccount& account, bool has_loss) {
  Incident incident = damage_incident(Harm::wrong_data, account, "data_differing", account.differences.front());
  incident.written.reset();
  const auto follows_from_loss = [](const DataAnomaly& one) {
    return one.anomaly == Anomaly::lost || one.anomaly == Anomaly::ignored;
  };
  incident.is_by_product = has_loss && std::ranges::all_of(account.differences, follows_from_loss);
  incident.finding.is_expected = std::ranges::all_of(account.differences, &DataAnomaly::is_expected);
  return incident;
}

// A consumer that passes an event on, or keeps it in a view, is judged by what the repetition does there.
bool has_own_effect(const GroupSpec* consumer) {
  return consumer != nullptr && !is_view(*consumer->kind) && consumer->values.calls().empty() &&
         consumer->linked(LinkType::publishes) == nullptr;
}

// A put or delete that directly follows its own earlier attempt changes nothing.
bool has_harmful_duplicates(const DataAccount& account, const GroupSpec* group) {
  const bool has_side_effects = group != nullptr && group->values.has("effects") && group->values.boolean("effects");
  return account.role == "store" && !has_side_effects ? account.count(Anomaly::repeated) > 0 : account.duplicated > 0;
}

Incident duplicates_of(const DataAccount& account, const SystemGraph& system) {
  Incident incident =
      damage_incident(Harm::repeated_data, account, "data_duplicated", account.repeated.value_or(DataIncident()));
  if (account.first_duplicate != RecordId{}) {
    incident.finding.episodes = {{account.duplicates_begin, account.duplicates_end, account.duplicated}};
    incident.finding.record = account.first_duplicate;
  }
  if (const GroupSpec* store = system.find(account.group); account.role == "store" &&
                                                           store->values.has("deduplicate") &&
                                                           !store->values.boolean("deduplicate") && !account.repeated) {
    incident.finding.blamed = account.group;
    incident.finding.setting = "deduplicate: false";
    incident.finding.risk = "applies every attempt of a write";
  }
  if (account.role == "service") incident.finding.series = "double_effects";
  incident.is_by_product = account.role == "consumer" && !has_own_effect(system.find(account.group));
  return incident;
}

// What a background step has not yet published does not wait for the consumer.
bool ends_behind(const DataAccount& account) {
  const std::int64_t waiting = account.pending - account.in_background;
  return account.role == "consumer" &&
         static_cast<double>(waiting - kFewCases) > kPendingShare * static_cast<double>(account.acknowledged);
}

}  // namespace

std::vector<Incident> data_incidents(const DataReport& data, const SystemGraph& system) {
  const bool has_loss = std::ranges::any_of(
      data.accounts, [](const DataAccount& one) { return !one.losses.empty() || one.count(Anomaly::ignored) > 0; });
  std::vector<Incident> incidents;
  for (const DataAccount& account : data.accounts) {
    add_losses(account, incidents);
    if (account.broken_saga)
      incidents.push_back(damage_incident(Harm::wrong_data, account, "sagas_broken", *account.broken_saga));
    if (!account.differences.empty()) incidents.push_back(differences_of(account, has_loss));
    if (has_harmful_duplicates(account, system.find(account.group)))
      incidents.push_back(duplicates_of(account, system));
    add_anomalies(account, incidents);
    if (ends_behind(account))
      incidents.emplace_back(damage_incident(Harm::backlog, account, "data_pending", {})).finding.is_ongoing = true;
  }
  return incidents;
}

}  // namespace orrery::findings
