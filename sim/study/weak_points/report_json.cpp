#include "study/weak_points/report_json.h"

#include <nlohmann/json.hpp>

#include "study/weak_points/gate.h"
#include "study/weak_points/wording.h"

namespace orrery::weak_points {

namespace {

using Json = nlohmann::ordered_json;

constexpr std::array kStressNames{"crashed",       "down",    "slow",        "hung",    "zone_lost",
                                  "surge",         "rollout", "bad_version", "failing", "leader_cut_off",
                                  "leader_paused", "killed",  "power_lost"};
constexpr std::array kStateNames{"waiting", "provisional", "done", "skipped"};
constexpr std::array kNeedNames{"none", "optional", "redundant", "required"};
constexpr std::array kSurpriseNames{"unrelated_fails", "damage",           "no_recovery",    "optional_fails",
                                    "overload",        "redundancy_fails", "unrelated_waits"};

const char* name_in(const auto& names, auto value) { return names.at(static_cast<std::size_t>(value)); }

// The released key `effect` calls job runs failed, and prefers the costs that it has always had.
std::string_view effect_name(const Effect& effect) {
  for (const Effect::Added& added : effect.costs)
    if (added.cost != Cost::leadership && added.cost != Cost::unavailable)
      return cost_name(added.cost == Cost::job_runs ? Cost::failed : added.cost);
  return effect.is_harmless() ? "none" : cost_name(effect.costs.front().cost);
}

void add_result(Json& json, const Cell& cell) {
  const Effect& effect = cell.effect;
  json["effect"] = effect_name(effect);
  json["costs"] = Json::array();
  for (const Effect::Added& added : effect.costs) json["costs"].push_back(cost_name(added.cost));
  json["light"] = light_name(effect.light());
  json["surprise"] = cell.surprise == Surprise::none ? Json() : Json(name_in(kSurpriseNames, cell.surprise));
  json["undecided"] = cell.is_undecided();
  json["from_ns"] = cell.timing.begin().nanoseconds();
  json["until_ns"] = cell.timing.end().nanoseconds();
  json["end_ns"] = cell.timing.length().nanoseconds();
  json["recovery_ns"] = effect.recovery ? Json(effect.recovery->nanoseconds()) : Json();
  json["operations"] = Json::array();
  for (const HarmedOperation& one : effect.operations)
    json["operations"].push_back({{"client", one.client},
                                  {"operation", one.name},
                                  {"need", name_in(kNeedNames, one.need)},
                                  {"effect", one.fails ? "failed" : "late"},
                                  {"requests", one.sent},
                                  {"failed", one.failed},
                                  {"longest_ns", one.longest.nanoseconds()}});
  json["outcome"] = to_json(effect.outcome);
  json["baseline"] = to_json(effect.baseline);
  for (const auto& [path, value] : cell.overrides) json["overrides"].push_back({{"path", path}, {"value", value}});
  json["option"] = trials::option_of(cell.overrides);
  json["fingerprint"] = cell.fingerprint;
}

Json cell_json(const Cell& cell, bool is_healthy) {
  Json json{{"target", cell.target},
            {"fault", name_in(kStressNames, cell.stress)},
            {"state", name_in(kStateNames, cell.state)},
            {"title", title_of(cell)},
            {"label", label_of(cell, is_healthy)},
            {"text", sentence_of(cell)},
            {"details", details_of(cell)}};
  if (cell.has_result()) add_result(json, cell);
  return json;
}

Json limit_json(const AssumedLimit& limit, bool is_healthy) {
  Json json{{"path", limit.path}, {"value", limit.value}, {"settled", limit.is_settled}, {"changes", Json::array()}};
  for (const LimitChange& change : limit.changes)
    json["changes"].push_back({{"value", change.value},
                               {"cell", change.cell},
                               {"title", title_of(limit, change)},
                               {"text", sentence_of(limit, change)},
                               {"result", cell_json(change.result, is_healthy)}});
  return json;
}

}  // namespace

std::vector<std::vector<std::size_t>> rows_of(const Report& report) {
  std::vector<std::vector<std::size_t>> rows;
  for (std::size_t i = 0; i < report.cells.size(); ++i) {
    if (i == 0 || row_title(report.cells[i]) != row_title(report.cells[i - 1])) rows.emplace_back();
    rows.back().push_back(i);
  }
  return rows;
}

Json report_json(const Report& report) {
  Json json{{"scenario", report.scenario},  {"variant", report.variant},
            {"seed", report.seed},          {"runs", report.runs},
            {"planned", report.planned},    {"cut_short", report.is_cut_short},
            {"healthy", report.is_healthy}, {"summary", summary_of(report)},
            {"notes", report.notes},        {"legend", kLegend}};
  if (report.is_healthy && !report.harms_without_faults) json["healthy"] = nullptr;
  json["answer"] = answer_of(report);
  json["assumed"] = explain::assumptions_json(report.assumed);
  for (const char* list : {"limits", "weak_points", "columns", "rows", "cells"}) json[list] = Json::array();
  for (const AssumedLimit& limit : report.limits) json["limits"].push_back(limit_json(limit, report.is_healthy));
  for (const auto& [cell, text] : headlines_of(report)) json["weak_points"].push_back({{"cell", cell}, {"text", text}});
  for (const Stress stress : kGroupStresses) json["columns"].push_back(column_title(stress));
  for (const std::vector<std::size_t>& row : rows_of(report))
    json["rows"].push_back({{"title", row_title(report.cells[row.front()])}, {"cells", row}});
  for (const Cell& cell : report.cells) {
    Json& one = json["cells"].emplace_back(cell_json(cell, report.is_healthy));
    one["name"] = name_of(cell).text();
    one["accepted"] = is_accepted(cell, report);
  }
  return json;
}

}  // namespace orrery::weak_points
