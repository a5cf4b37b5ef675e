#include "web/comparison.h"

#include <fmt/format.h>

#include "editing/runs_compared.h"

namespace orrery::web {

Json comparison_json(const Json& request, const std::string& shown_path) {
  const auto found = required(gui::compareRuns(request.at("trace"), shown_path, [] { return true; }));
  Json metrics = Json::array();
  for (const gui::RunsCompared::Metric& one : found.metrics)
    metrics.push_back({one.name, one.a, one.b, !one.isBetter ? "" : *one.isBetter ? "better" : "worse"});
  const auto event = [](const std::string& text) { return text.empty() ? "it has ended" : text; };
  const std::string summary =
      found.areSame ? fmt::format("The two runs are identical in all {} events.", found.common)
                    : fmt::format("The runs diverge at {}, after {} identical events.\nThis run: {}\nThe other: {}",
                                  to_text(found.partsAt), found.common, event(found.b), event(found.a));
  return {{"summary", summary}, {"metrics", std::move(metrics)}};
}

}  // namespace orrery::web
