// `orrery weak-points` for the page.
#include "analysis/weak_points/report_json.h"
#include "analysis/weak_points/search.h"
#include "web/handlers.h"

namespace orrery::web {

Json on_weak_points(const Json& request) {
  weak_points::Request wanted{.load = {scenario_of(request).variant, {}}};
  wanted.on_progress = [](const weak_points::Report& so_far) { report_progress(weak_points::report_json(so_far)); };
  const auto report = find_weak_points(text_of(request), wanted);
  if (!report) throw std::runtime_error(report.error().text);
  return weak_points::report_json(*report);
}

// The text of one cell's run.
Json on_probe(const Json& request) {
  const Scenario scenario = scenario_of(request);
  return {{"text", required(moves::with_overrides(text_of(request), {scenario.variant, scenario.overrides}))}};
}

}  // namespace orrery::web
