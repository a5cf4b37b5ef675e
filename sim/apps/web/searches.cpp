// `orrery explain` and `orrery weak-points`. They report what the commands print with `--json --progress`.
#include "apps/web/handlers.h"
#include "base/text/json.h"
#include "study/explain/explain.h"
#include "study/weak_points/report_json.h"
#include "study/weak_points/search.h"

namespace orrery::web {

Json on_explain(const Json& request) {
  const Scenario scenario = scenario_of(request);
  explain::Request wanted{.load = {scenario.variant, {}}};
  wanted.maps_limits = wanted.seeks_remedies = !request.value("causesOnly", false);
  if (request.contains("seed")) wanted.seed = scenario.seed;
  wanted.on_progress = [](std::size_t done, std::size_t planned) {
    report_progress({{"runs", done}, {"planned", planned}});
    return true;
  };
  wanted.on_result = [](const explain::Report& so_far) {
    report_progress({{"report", parse_json(explain::report_json(so_far))}});
  };
  const auto report = explain::explain_scenario(text_of(request), wanted);
  if (!report) throw std::runtime_error(report.error().text);
  return parse_json(explain::report_json(*report));
}

Json on_weak_points(const Json& request) {
  weak_points::Request wanted{.load = {scenario_of(request).variant, {}}};
  wanted.on_progress = [](const weak_points::Report& so_far) {
    report_progress({{"report", weak_points::report_json(so_far)}});
  };
  const auto report = find_weak_points(text_of(request), wanted);
  if (!report) throw std::runtime_error(report.error().text);
  return weak_points::report_json(*report);
}

}  // namespace orrery::web
