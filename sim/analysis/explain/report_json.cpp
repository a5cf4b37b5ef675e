// The report in JSON, for `--json`, the window and the page.
#include <nlohmann/json.hpp>

#include "analysis/explain/explain.h"
#include "text/json.h"

namespace orrery::explain {

namespace {

using Json = nlohmann::ordered_json;

Json overrides_json(const Overrides& overrides) {
  Json all = Json::array();
  for (const auto& [path, value] : overrides) all.push_back({{"path", path}, {"value", value}});
  return all;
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
          {"after", to_json(remedy.after)}};
}

}  // namespace

std::string report_json(const Report& report) {
  constexpr std::string_view kTypes[] = {"cause", "how", "helps", "no_help", "note"};
  Json findings = Json::array();
  for (const auto& [finding, text, lines, follows] : report.findings) {
    Json rows = Json::array();
    for (const Line& line : lines) {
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
                        {"text", text},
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
                    {"assumed", assumptions_json(report.assumed)}},
                   2);
}

}  // namespace orrery::explain
