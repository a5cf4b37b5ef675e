// The runs of a batch as dots, with a row for each level: how its figures are spread, where their mean lies, and which
// runs are outliers.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "study/experiment/analysis/summary.h"
#include "study/experiment/report/scale.h"
#include "view/charts/marks.h"

namespace orrery::experiment {

struct RunsRow {
  struct PublishedValue {
    double figure = 0;  // finite
    std::string text;
    bool is_met = true;
  };
  std::string name;
  std::vector<SeedFigure> runs;              // a figure is infinite for "never", and NaN without a value
  std::optional<LevelFigures> figures = {};  // nothing while the batch runs
  std::string text = {};                     // to the right of the row
  std::vector<PublishedValue> published = {};
};

// The measure's figure in each stored run, by level.
std::vector<std::vector<SeedFigure>> stored_runs(const Experiment& experiment, const Store& store, std::size_t measure);
// `runs` has the measure's figures by level. There is no summary while the batch runs.
std::vector<RunsRow> runs_rows(const Experiment& experiment, const std::optional<Summary>& summary, std::size_t measure,
                               const std::vector<std::vector<SeedFigure>>& runs);

struct RunDot {
  std::size_t level = 0;
  SeedFigure run;
  friend bool operator==(const RunDot& a, const RunDot& b) { return a.level == b.level && a.run.seed == b.run.seed; }
};

class RunsChart {
 public:
  // Without rows, it draws a few dots as an example.
  explicit RunsChart(MetricUnit unit = MetricUnit::count, std::vector<RunsRow> rows = {});

  bool is_empty() const { return rows_.empty(); }
  double height_min() const;
  // In pixels, like all positions here.
  void resize(double width, double height);
  // The rows between the two heights, and the axis at `bottom`, so that it stays while many rows scroll.
  charts::Shapes draw(double top, double bottom, const std::optional<RunDot>& pointed) const;
  // All rows in the size that they need, with a tooltip on each run.
  charts::Diagram draw_whole();
  std::string summary() const;

  charts::Point place_of(const RunDot& dot) const;
  std::string tip_of(const RunDot& dot) const;
  // The nearest dot within the reach of a click.
  std::optional<RunDot> dot_at(charts::Point place) const;
  // `down` moves to another level, and `right` through a level's runs in the order of their figures. Each is -1, 0
  // or 1. Nothing if there is no such level.
  std::optional<RunDot> neighbour(const std::optional<RunDot>& from, int down, int right) const;

 private:
  double top_of(std::size_t level) const;
  double x_of(double figure) const;
  void add_texts(charts::Shapes& shapes, std::size_t level) const;
  void add_runs(charts::Shapes& shapes, std::size_t level) const;

  MetricUnit unit_;
  std::vector<RunsRow> rows_;
  charts::Axis axis_;  // covers every finite figure of rows_
  // The columns between the plot and the texts: whether some figure is infinite, and whether some is NaN.
  bool has_never_ = false, has_missing_ = false;
  double names_width_ = 60, texts_width_ = 90;  // no name or text of rows_ is wider
  bool has_tips_ = false;
  double width_ = 0, row_height_ = 1;  // row_height_ > 0
};

}  // namespace orrery::experiment
