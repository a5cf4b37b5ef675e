#include "study/experiment/report/figure.h"

#include <algorithm>

#include "view/text_metrics.h"

namespace orrery::experiment {

namespace {

// Draws from the top of the page to its bottom.
class FigureWriter {
 public:
  explicit FigureWriter(const Figure& figure)
      : figure_(figure),
        columns_(figure.encoding.columns),
        rows_((figure.encoding.facets.size() + columns_ - 1) / columns_),
        height_(rows_ == 1  ? 290
                : rows_ < 3 ? 170
                            : 130),
        y_ticks_(figure.y.ticks(figure.y.axis(height_, 0))) {
    for (const charts::Tick& tick : y_ticks_) left_ = std::max(left_, picture::text_width(tick.text) + kMargin + 8);
    width_ = (kRight - left_ + kPanelGap) / static_cast<double>(columns_) - kPanelGap;
    x_ticks_ = figure.x.ticks(figure.x.axis(0, width_));
  }

  charts::Diagram write(const SeriesPainter& draw) {
    for (const LegendRow& row : figure_.encoding.legend) write_legend(row);
    charts::add_part(shapes_, "y-title", {charts::label({kMargin, top_ + 2}, figure_.y.label(kRight - kMargin))});
    top_ += kTextRow;
    for (std::size_t row = 0; row < rows_; ++row) write_row(row, draw);
    charts::add_part(shapes_, "x-title",
                     {charts::label({(left_ + kRight) / 2, top_ + 6}, figure_.x.label(kRight - left_), Align::centre)});
    return {charts::kChartWidth, top_ + kTextRow, std::move(shapes_), figure_.title};
  }

 private:
  using Align = charts::Align;
  using Ink = charts::Ink;
  static constexpr double kMargin = 16, kRight = charts::kChartWidth - 24;
  static constexpr double kTextRow = 20, kHeadingRow = 15, kPanelGap = 24, kSymbolWidth = 32;

  charts::Shape symbol(const LegendEntry& entry, double x) const {
    using Symbol = LegendEntry::Symbol;
    if (entry.symbol == Symbol::line) return charts::line({{x, top_}, {x + 26, top_}}, entry.stroke, kCurveWidth);
    if (entry.symbol == Symbol::diamond) return charts::diamond({x + 20, top_}, entry.stroke.colour);
    return charts::dot({x + 20, top_}, entry.stroke.colour, entry.symbol == Symbol::ring);
  }

  void write_legend(const LegendRow& row) {
    constexpr double kMaxTitle = 200;
    double start = kMargin;
    for (const LegendRow& any : figure_.encoding.legend)
      if (!any.title.empty())
        start = std::max(start, kMargin + std::min(picture::text_width(any.title), kMaxTitle) + 14);
    charts::Shapes marks{
        charts::label({kMargin, top_}, picture::elided(row.title, kMaxTitle), Align::left, Ink::quiet)};
    double x = start;
    for (const LegendEntry& entry : row.entries) {
      const std::string name = picture::elided(entry.name, kRight - start - kSymbolWidth);
      const double width = kSymbolWidth + picture::text_width(name);
      if (x > start && x + width > kRight) {
        x = start;
        top_ += kTextRow;
      }
      marks.insert(marks.end(), {symbol(entry, x), charts::label({x + kSymbolWidth, top_}, name)});
      x += width + 18;
    }
    charts::add_part(shapes_, "legend", std::move(marks));
    top_ += kTextRow;
  }

  void write_row(std::size_t row, const SeriesPainter& draw) {
    const std::vector<Facet>& facets = figure_.encoding.facets;
    const double panel_top = top_ + 4 + kHeadingRow * static_cast<double>(facets.front().heading.size());
    for (std::size_t column = 0; column < columns_ && row * columns_ + column < facets.size(); ++column) {
      const Facet& facet = facets[row * columns_ + column];
      const double left = left_ + (width_ + kPanelGap) * static_cast<double>(column);
      const PanelAxes axes{figure_.x.axis(left, left + width_), figure_.y.axis(panel_top + height_, panel_top)};
      write_grid(axes, column == 0);
      charts::Shapes heading;
      for (const std::string& line : facet.heading)
        heading.push_back(
            charts::label({left + width_ / 2, top_ + 8 + kHeadingRow * static_cast<double>(heading.size())},
                          picture::elided(line, width_ + kPanelGap), Align::centre));
      charts::add_part(shapes_, "heading", std::move(heading));
      for (const EncodedSeries& series : facet.series)
        charts::add_part(shapes_, "series", draw(series, axes), series.name);
    }
    top_ = panel_top + height_ + 30;
  }

  void write_grid(const PanelAxes& axes, bool has_y_labels) {
    const double left = axes.x.from, right = axes.x.to, bottom = axes.y.from, top = axes.y.to;
    charts::Shapes x_marks, y_marks;
    for (const charts::Tick& tick : x_ticks_) {
      const double x = axes.x.at(tick.value);
      x_marks.push_back(charts::rule({x, top}, {x, bottom + 4}));
      x_marks.push_back(charts::label({x, bottom + 14}, tick.text, Align::centre, Ink::quiet));
    }
    for (const charts::Tick& tick : y_ticks_) {
      const double y = axes.y.at(tick.value);
      y_marks.push_back(charts::rule({left, y}, {right, y}));
      if (has_y_labels) y_marks.push_back(charts::label({left - 8, y}, tick.text, Align::right, Ink::quiet));
    }
    charts::add_part(shapes_, "x-axis", std::move(x_marks));
    charts::add_part(shapes_, "y-axis", std::move(y_marks));
    charts::add_part(shapes_, "frame", {charts::line({{left, top}, {left, bottom}, {right, bottom}}, {{Ink::quiet}})});
  }

  const Figure& figure_;
  const std::size_t columns_, rows_;  // of the grid of panels; at least 1
  const double height_;               // of one panel
  double width_ = 0;
  std::vector<charts::Tick> y_ticks_, x_ticks_;
  double left_ = 48;
  double top_ = kMargin;  // of what is drawn next; it only grows
  charts::Shapes shapes_;
};

}  // namespace

charts::Diagram draw_figure(const Figure& figure, const SeriesPainter& draw) {
  return FigureWriter(figure).write(draw);
}

std::vector<charts::Point> step_path(double start, std::span<const charts::Point> steps, const PanelAxes& axes) {
  if (steps.empty()) return {};
  constexpr double kVisibleStep = 0.4;
  const double first_x = axes.x.at(steps.front().x);
  for (; !steps.empty() && steps.front().x < axes.x.low; steps = steps.subspan(1)) start = steps.front().y;
  std::vector<charts::Point> path{{first_x, axes.y.at(start)}};
  // A curve whose steps all lie to the left of the panel is flat.
  if (steps.empty()) path.push_back({axes.x.to, path.back().y});
  for (const charts::Point& step : steps) {
    const double x = axes.x.at(step.x), y = axes.y.at(step.y);
    const bool is_beyond = step.x > axes.x.high;
    if (!is_beyond && &step != &steps.back() && std::fabs(y - path.back().y) < kVisibleStep) continue;
    path.push_back({x, path.back().y});
    if (is_beyond) break;
    path.push_back({x, y});
  }
  return path;
}

}  // namespace orrery::experiment
