#include "study/experiment/report/figure.h"

#include <algorithm>

#include <fmt/format.h>

namespace orrery::experiment::svg {

namespace {

constexpr double kFigureRight = kWidth - 24, kTextRow = 20, kHeadingRow = 15, kPanelGap = 24, kSymbolWidth = 32;

std::string legend_symbol(const LegendEntry& entry, double x, double y) {
  using Symbol = LegendEntry::Symbol;
  const Stroke& stroke = entry.stroke;
  if (entry.symbol == Symbol::line) return line(x, y, x + 26, y, stroke.color, 1.8, stroke.dashes);
  if (entry.symbol == Symbol::diamond) return diamond(x + 20, y, stroke.color);
  return dot(x + 20, y, stroke.color, entry.symbol == Symbol::ring);
}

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
        y_ticks_(figure.y.vertical_ticks(height_)) {
    for (const Tick& tick : y_ticks_) left_ = std::max(left_, text_width(tick.text) + 38);
    width_ = (kFigureRight - left_ + kPanelGap) / static_cast<double>(columns_) - kPanelGap;
    x_ticks_ = figure.x.horizontal_ticks(width_);
  }

  std::string write(const SeriesPainter& draw) {
    for (const LegendRow& row : figure_.encoding.legend) write_legend(row);
    // A title that is too long for its axis goes above the panels.
    const std::string y_label = figure_.y.label(kWidth - 32);
    const bool fits_axis = text_width(y_label) <= height_ * static_cast<double>(rows_) + 30;
    if (!fits_axis) {
      body_ += text_at(16, top_ + 8, y_label);
      top_ += kTextRow;
    }
    const double first = top_;
    for (std::size_t row = 0; row < rows_; ++row) write_row(row, draw);
    if (fits_axis) body_ += vertical_text(18, (first + top_ - kTextRow) / 2, y_label);
    body_ += text_at((left_ + kFigureRight) / 2, top_ + 10, figure_.x.label(kFigureRight - left_), "middle");
    return document(top_ + kTextRow, figure_.title, body_);
  }

 private:
  void write_legend(const LegendRow& row) {
    constexpr double kMaxTitle = 200;
    double start = left_;
    for (const LegendRow& any : figure_.encoding.legend)
      if (!any.title.empty()) start = std::max(start, left_ + std::min(text_width(any.title), kMaxTitle) + 14);
    std::string marks = text_at(left_, top_ + 4, fitted(row.title, kMaxTitle), "start", kQuiet);
    double x = start;
    for (const LegendEntry& entry : row.entries) {
      const std::string name = fitted(entry.name, kFigureRight - start - kSymbolWidth);
      const double width = kSymbolWidth + text_width(name);
      if (x > start && x + width > kFigureRight) {
        x = start;
        top_ += kTextRow;
      }
      marks += legend_symbol(entry, x, top_) + text_at(x + kSymbolWidth, top_ + 4, name);
      x += width + 18;
    }
    body_ += group("legend", marks);
    top_ += kTextRow;
  }

  void write_row(std::size_t row, const SeriesPainter& draw) {
    const std::vector<Facet>& facets = figure_.encoding.facets;
    const double panel_top = top_ + 4 + kHeadingRow * static_cast<double>(facets.front().heading.size());
    for (std::size_t column = 0; column < columns_ && row * columns_ + column < facets.size(); ++column) {
      const Facet& facet = facets[row * columns_ + column];
      const double left = left_ + (width_ + kPanelGap) * static_cast<double>(column);
      const PanelAxes axes{figure_.x.axis(left, left + width_), figure_.y.axis(panel_top + height_, panel_top)};
      std::string marks = heading(facet, left) + grid(axes, left, panel_top, column == 0);
      for (const EncodedSeries& series : facet.series) marks += group("series", draw(series, axes), series.name);
      body_ += group("panel", marks);
    }
    top_ = panel_top + height_ + 30;
  }

  std::string heading(const Facet& facet, double left) const {
    std::string marks;
    for (std::size_t i = 0; i < facet.heading.size(); ++i)
      marks += text_at(left + width_ / 2, top_ + 12 + kHeadingRow * static_cast<double>(i),
                       fitted(facet.heading[i], width_ + kPanelGap), "middle");
    return group("heading", marks);
  }

  std::string grid(const PanelAxes& axes, double left, double top, bool has_y_labels) const {
    const double right = left + width_, bottom = top + height_;
    std::string x_marks, y_marks;
    for (const Tick& tick : x_ticks_) {
      const double x = axes.x.at(tick.value);
      x_marks += line(x, top, x, bottom + 4, kHairline, 1) + text_at(x, bottom + 18, tick.text, "middle", kQuiet);
    }
    for (const Tick& tick : y_ticks_) {
      const double y = axes.y.at(tick.value);
      y_marks += line(left, y, right, y, kHairline, 1);
      if (has_y_labels) y_marks += text_at(left - 8, y + 4, tick.text, "end", kQuiet);
    }
    return group("x-axis", x_marks) + group("y-axis", y_marks) + line(left, top, left, bottom, kQuiet, 1) +
           line(left, bottom, right, bottom, kQuiet, 1);
  }

  const Figure& figure_;
  const std::size_t columns_, rows_;
  const double height_;  // of one panel
  double width_ = 0;
  std::vector<Tick> y_ticks_, x_ticks_;
  double left_ = kLeft;
  double top_ = kTop;  // of what is drawn next
  std::string body_;
};

}  // namespace

std::string draw_figure(const Figure& figure, const SeriesPainter& draw) { return FigureWriter(figure).write(draw); }

std::string step_path(double start, std::span<const PlotPoint> steps, const PanelAxes& axes) {
  if (steps.empty()) return {};
  constexpr double kVisibleStep = 0.4;
  const double first_x = axes.x.at(steps.front().x);
  for (; !steps.empty() && steps.front().x < axes.x.low(); steps = steps.subspan(1)) start = steps.front().y;
  double drawn_y = axes.y.at(start);
  std::string path = fmt::format("M{:.1f} {:.1f}", first_x, drawn_y);
  // A curve whose steps all lie to the left of the panel is flat.
  if (steps.empty()) return path + fmt::format("H{:.1f}", axes.x.at(axes.x.high()));
  for (const PlotPoint& step : steps) {
    const double x = axes.x.at(step.x), y = axes.y.at(step.y);
    if (step.x > axes.x.high()) return path + fmt::format("H{:.1f}", x);
    if (&step != &steps.back() && std::fabs(y - drawn_y) < kVisibleStep) continue;
    path += fmt::format("H{:.1f}V{:.1f}", x, y);
    drawn_y = y;
  }
  return path;
}

}  // namespace orrery::experiment::svg
