// The search for causes and remedies. Each remedy comes with its repaired text and its exported policies.
#include <algorithm>

#include "analysis/explain/explain.h"
#include "analysis/moves/overrides.h"
#include "export/policy_names.h"
#include "findings/text.h"
#include "text/json.h"
#include "web/handlers.h"

namespace orrery::web {
namespace {

Json applicable_report_json(const explain::Report& report, const ScenarioText& source, const LoadOptions& options) {
  Json json = parse_json(explain::report_json(report));
  for (std::size_t i = 0; i < report.remedies.size(); ++i) {
    const moves::Overrides& overrides = report.remedies[i].overrides;
    Json& remedy = json.at("remedies").at(i);
    const EditedText text = moves::with_overrides(source, {options.variant, overrides});
    remedy[text ? "text" : "error"] = text ? *text : text.error();
    remedy["exports"] = Json::array();
    for (const PolicyExport& one : changed_policy_exports(source, options, overrides))
      remedy["exports"].push_back(
          {{"label", policy_export_label(one)}, {"file", policy_file_name(one)}, {"text", one.text}});
  }
  return json;
}

// Without remedies, a student needs the mechanism of each harm. The findings that follow from another would bury it.
explain::Report with_main_causes(explain::Report report) {
  std::erase_if(report.findings, [](const explain::Explained& one) { return one.follows.has_value(); });
  for (explain::Explained& one : report.findings) {
    const bool has_mechanism = std::ranges::count(one.lines, explain::Line::Type::how, &explain::Line::type) > 0;
    if (!has_mechanism && one.finding.kind != Harm::missed_expectation && !one.finding.mechanism.empty())
      one.lines.push_back({explain::Line::Type::how, mechanism_text(one.finding)});
  }
  return report;
}

}  // namespace

Json on_explain(const Json& request) {
  const ScenarioText source = text_of(request);
  const Scenario scenario = scenario_of(request);
  explain::Request wanted{.load = {scenario.variant, {}}, .seeks_remedies = !request.contains("challenge")};
  if (request.contains("seed")) wanted.seed = scenario.seed;
  wanted.on_progress = [](std::size_t done, std::size_t planned) {
    report_progress({{"runs", done}, {"planned", planned}});
    return true;
  };
  wanted.on_result = [&](const explain::Report& so_far) {
    report_progress({{"report", applicable_report_json(so_far, source, wanted.load)}});
  };
  const auto report = explain::explain_scenario(source, wanted);
  if (!report) throw std::runtime_error(report.error().text);
  return applicable_report_json(wanted.seeks_remedies ? *report : with_main_causes(*report), source, wanted.load);
}

}  // namespace orrery::web
