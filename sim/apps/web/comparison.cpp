#include "apps/web/comparison.h"

#include "view/comparison/runs_compared.h"
#include "view/page/tables.h"

namespace orrery::web {
namespace {

Json figure_changes_json(const std::vector<view::FigureChange>& figures) {
  Json rows = Json::array();
  for (const view::FigureChange& one : figures)
    rows.push_back(
        {{"label", one.label}, {"before", one.before}, {"after", one.after}, {"trend", view::trendWord(one.trend)}});
  return rows;
}

// It has tables of its own, because those of the stage are replaced from time to time.
Json comparison_chart_json(const view::ComparisonChart& chart) {
  const picture::Diagram drawn = view::drawComparisonChart(chart, 360, 140);
  page::ShapeTable shapes;
  const page::Indices indices = shapes.add(drawn.shapes);
  return {{"width", drawn.width},
          {"height", drawn.height},
          {"summary", drawn.summary},
          {"shapes", indices},
          {"tables", "{" + shapes.members_text() + "}"}};
}

}  // namespace

Json comparison_json(const Json& request, const std::string& shown_path) {
  std::string before = request.at("trace"), after = shown_path;
  if (request.value("isAfter", false)) std::swap(before, after);
  auto found = required(view::compareRuns(before, after, [] {
    report_progress(1);
    return true;
  }));
  found.chart.isAfterSolid = after == shown_path;
  return {{"conclusion", found.figures.conclusion},
          {"trend", view::trendWord(found.figures.trend)},
          {"mainChanges", found.mainChanges()},
          {"changes", found.changes},
          {"leading", figure_changes_json(found.figures.leading)},
          {"all", figure_changes_json(found.figures.all)},
          {"chart", comparison_chart_json(found.chart)},
          {"notes", found.notes}};
}

}  // namespace orrery::web
