// The report in JSON, for `--json`, the window and the page.
#include <nlohmann/json.hpp>

#include "base/text/json.h"
#include "run/findings/text.h"
#include "study/explain/explain.h"
#include "study/explain/limits.h"
#include "study/trials/options.h"

namespace orrery::explain {

namespace {

using Json = nlohmann::ordered_json;

Json overrides_json(const Overrides& overrides) {
  Json all = Json::array();
  for (const auto& [path, value] : overrides) all.push_back({{"path", path}, {"value", value}});
  return all;
}

Json relatives_json(const Remedy& remedy) {
  Json all = Json::array();
  for (const TestedRelative& one : remedy.relatives)
    all.push_back({{"text", one.text},
                   {"seed", one.seed},
                   {"option_before", trials::option_of(one.untreated)},
                   {"option_after", trials::option_of(one.treated)},
                   {"before", to_json(one.before)},
                   {"after", to_json(one.after)},
                   {"recovers", one.recovers}});
  return all;
}

Json cell_json(const LimitMap::Cell& cell) {
  const bool was_run = cell.state != LimitMap::Cell::State::not_run && !cell.is_inferred;
  return {{"state", words_of(cell.state).name},
          {"costs", cost_labels(cell)},
          {"inferred", cell.is_inferred},
          {"outcome", was_run ? to_json(cell.outcome) : Json()},
          {"light", was_run ? Json(light_name(light_of(cell.outcome))) : Json()},
          {"overrides", overrides_json(cell.overrides)},
          {"option", trials::option_of(cell.overrides)}};
}

Json limits_json(const Limits& limits) {
  Json json{{"headline", limits.headline}, {"fault", limits.fault}};
  for (const auto& [factor, label] : limits.loads) json["loads"].push_back({{"factor", factor}, {"label", label}});
  for (const auto& [factor, label] : limits.lengths) json["lengths"].push_back({{"factor", factor}, {"label", label}});
  for (const LimitMap& map : limits.maps) {
    Json rows = Json::array();
    for (const std::vector<LimitMap::Cell>& row : map.cells) {
      rows.push_back(Json::array());
      for (const LimitMap::Cell& cell : row) rows.back().push_back(cell_json(cell));
    }
    json["maps"].push_back({{"title", map.title}, {"cells", rows}});
  }
  return json;
}

Json remedy_json(const Remedy& remedy) {
  return {{"name", remedy.name},
          {"detail", remedy.detail},
          {"figures", remedy.figures},
          {"left", remedy.left},
          {"price", remedy.price},
          {"lesson", remedy.lesson},
          {"seeds_helped", remedy.seeds_helped},
          {"seeds", remedy.seeds},
          {"moves", remedy.moves},
          {"overrides", overrides_json(remedy.overrides)},
          {"option", remedy.option},
          {"before", to_json(remedy.before)},
          {"after", to_json(remedy.after)},
          {"holding", kHoldingNames[static_cast<std::size_t>(remedy.holding)]},
          {"holds", remedy.holds},
          {"fragile", remedy.holding >= Holding::narrows},
          {"relatives", relatives_json(remedy)}};
}

}  // namespace

std::string report_json(const Report& report) {
  constexpr std::string_view kTypes[] = {"cause", "how", "helps", "no_help", "note"};
  Json findings = Json::array();
  for (const auto& one : report.findings) {
    const RunFinding& finding = one.finding;
    Json rows = Json::array();
    for (const Line& line : one.lines) {
      const auto type = static_cast<std::size_t>(line.type);
      rows.push_back({{"type", kTypes[type]},
                      {"label", kLineLabels[type]},
                      {"text", line.text},
                      {"overrides", overrides_json(line.overrides)},
                      {"option", line.option},
                      {"amount", line.amount ? Json(line.amount.value_or(0)) : Json()},
                      {"faults", line.faults},
                      {"adds", line.adds}});
    }
    findings.push_back({{"kind", kHarmNames[static_cast<std::size_t>(finding.kind)]},
                        {"subject", finding.subject},
                        {"evidence", finding.evidence},
                        {"part", finding.part},
                        {"amount", finding.amount},
                        {"text", one.text},
                        {"mechanism", finding.kind == Harm::missed_expectation ? "" : mechanism_text(finding)},
                        {"follows", one.follows ? Json(one.follows.value_or(0)) : Json()},
                        {"lines", rows}});
  }
  Json remedies = Json::array();
  for (const Remedy& remedy : report.remedies) remedies.push_back(remedy_json(remedy));
  return dump_json({{"scenario", report.scenario},
                    {"variant", report.variant},
                    {"seed", report.seed},
                    {"runs", report.runs},
                    {"cut_short", report.is_cut_short},
                    {"summary", report.summary},
                    {"findings", findings},
                    {"remedies", remedies},
                    {"rejected", report.rejected},
                    {"assumed", assumptions_json(report.assumed)},
                    {"runners_up", report.runners_up},
                    {"limits", report.limits ? limits_json(*report.limits) : Json()}},
                   2);
}

}  // namespace orrery::explain
