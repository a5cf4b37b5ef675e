#include "run/data_json.h"

#include <algorithm>
#include <utility>

#include <nlohmann/json.hpp>

namespace orrery {

namespace {

constexpr std::pair<const char*, std::int64_t DataAccount::*> kAccountCounts[] = {
    {"acknowledged", &DataAccount::acknowledged},
    {"kept", &DataAccount::kept},
    {"pending", &DataAccount::pending},
    {"set_aside", &DataAccount::set_aside},
    {"lost", &DataAccount::lost},
    {"duplicated", &DataAccount::duplicated},
    {"unknown", &DataAccount::unknown},
    {"lost_unacknowledged", &DataAccount::lost_unacknowledged},
    {"on_disk", &DataAccount::on_disk},
    {"unacknowledged", &DataAccount::unacknowledged},
    {"pending_unacknowledged", &DataAccount::pending_unacknowledged},
    {"set_aside_unacknowledged", &DataAccount::set_aside_unacknowledged},
    {"unconfirmed", &DataAccount::unconfirmed}};

constexpr std::pair<const char*, std::vector<DataAnomaly> DataAccount::*> kAnomalyLists[] = {
    {"differences", &DataAccount::differences}, {"anomalies", &DataAccount::anomalies}};

constexpr std::pair<const char*, std::int64_t DataAccount::*> kSagaCounts[] = {{"done", &DataAccount::sagas_done},
                                                                               {"undone", &DataAccount::sagas_undone},
                                                                               {"pending", &DataAccount::sagas_pending},
                                                                               {"broken", &DataAccount::sagas_broken}};

nlohmann::ordered_json incident_json(const DataIncident& incident) {
  nlohmann::ordered_json json{{"place", incident.place},
                              {"count", incident.count},
                              {"operation", incident.operation},
                              {"key", incident.key},
                              {"time_ns", incident.time.nanoseconds()},
                              {"record", number(incident.record)},
                              {"text", incident.text},
                              {"setting", incident.setting},
                              {"at_most_once", incident.is_chosen},
                              {"expected", incident.is_expected},
                              {"acknowledged", incident.is_acknowledged}};
  if (!incident.involves.empty()) json["involves"] = incident.involves;
  return json;
}

DataIncident incident_from(const nlohmann::ordered_json& json) {
  return {json.at("place"),
          json.at("count"),
          json.at("operation"),
          json.at("key"),
          Instant::nanoseconds(json.at("time_ns")),
          RecordId{json.at("record").get<std::uint64_t>()},
          json.at("text"),
          json.at("setting"),
          json.at("at_most_once"),
          json.at("expected"),
          json.at("acknowledged"),
          json.value("involves", "")};
}

nlohmann::ordered_json anomaly_json(const DataAnomaly& anomaly) {
  nlohmann::ordered_json json = incident_json(anomaly);
  json.erase("at_most_once");
  json.erase("acknowledged");
  json["cause"] = kAnomalyNames[static_cast<std::size_t>(anomaly.anomaly)];
  if (!anomaly.source.empty())
    json.update({{"source", anomaly.source}, {"value", anomaly.value}, {"source_value", anomaly.source_value}});
  json["chosen"] = anomaly.is_chosen;
  return json;
}

DataAnomaly anomaly_from(nlohmann::ordered_json json) {
  json.update({{"at_most_once", json.at("chosen")}, {"acknowledged", true}});
  const auto* name =
      std::find(std::begin(kAnomalyNames), std::end(kAnomalyNames) - 1, json.at("cause").get<std::string>());
  return {incident_from(json), static_cast<Anomaly>(name - std::begin(kAnomalyNames)), json.value("source", ""),
          json.value("value", std::int64_t{0}), json.value("source_value", std::int64_t{0})};
}

}  // namespace

nlohmann::ordered_json data_json(const DataReport& report) {
  auto accounts = nlohmann::ordered_json::array();
  for (const DataAccount& account : report.accounts) {
    nlohmann::ordered_json json{{"group", account.group}, {"role", account.role}};
    for (const auto& [key, count] : kAccountCounts) json[key] = account.*count;
    for (const std::string key : {"differing", "ignored", "refused"}) json[key] = account.count("data_" + key);
    for (const Damage& damage : kDamages)
      json[std::string(kAnomalyNames[static_cast<std::size_t>(damage.anomaly)])] = account.count(damage.anomaly);
    if (account.unknown > 0) json["unknown_because"] = account.unknown_because;
    json["first_loss"] = account.losses.empty() ? nullptr : incident_json(account.losses.front());
    json["losses"] = nlohmann::ordered_json::array();
    for (const DataIncident& loss : account.losses) json["losses"].push_back(incident_json(loss));
    for (const auto& [key, list] : kAnomalyLists) {
      json[key] = nlohmann::ordered_json::array();
      for (const DataAnomaly& anomaly : account.*list) json[key].push_back(anomaly_json(anomaly));
    }
    if (const auto& repeated = account.repeated) json["first_repeated_effect"] = incident_json(*repeated);
    for (const auto& [key, count] : kSagaCounts)
      if (account.sagas() > 0) json["sagas"][key] = account.*count;
    if (account.sagas() > 0) json["sagas"]["overwritten"] = account.count(Anomaly::not_isolated);
    if (const auto& broken = account.broken_saga) json["first_broken_saga"] = incident_json(*broken);
    accounts.push_back(std::move(json));
  }
  return {{"acknowledged", report.acknowledged},
          {"acknowledged_by_accounts", report.acknowledged_by_accounts},
          {"accounts", std::move(accounts)}};
}

DataReport data_from(const nlohmann::ordered_json& json) {
  DataReport report{
      json.at("acknowledged"), {}, json.value("acknowledged_by_accounts", json.at("acknowledged").get<std::int64_t>())};
  for (const nlohmann::ordered_json& one : json.at("accounts")) {
    DataAccount& account = report.accounts.emplace_back(DataAccount{one.at("group"), one.at("role")});
    for (const auto& [key, count] : kAccountCounts) account.*count = one.value(key, std::int64_t{0});
    for (const auto& [key, list] : kAnomalyLists)
      for (const nlohmann::ordered_json& anomaly : one.value(key, nlohmann::ordered_json::array()))
        (account.*list).push_back(anomaly_from(anomaly));
    account.unknown_because = one.value("unknown_because", "");
    for (const nlohmann::ordered_json& loss : one.at("losses")) account.losses.push_back(incident_from(loss));
    if (one.contains("first_repeated_effect")) account.repeated = incident_from(one.at("first_repeated_effect"));
    for (const auto& [key, count] : kSagaCounts)
      if (one.contains("sagas")) account.*count = one.at("sagas").at(key);
    if (one.contains("first_broken_saga")) account.broken_saga = incident_from(one.at("first_broken_saga"));
  }
  return report;
}

}  // namespace orrery
