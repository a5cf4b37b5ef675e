#include "views/compare/report_plots.h"

#include <QGridLayout>
#include <QLabel>
#include <QPainter>
#include <QSvgRenderer>

#include "experiment/report/svg.h"
#include "models/qt_text.h"
#include "views/common/look.h"

namespace orrery::gui {

namespace {

// A report's plot in the window's theme, with each level in the colour of its points.
QByteArray themedPlot(const std::string& plot) {
  namespace svg = experiment::svg;
  const Look& look = Look::instance();
  QString text = qt(plot);
  const auto recolour = [&](std::string_view from, QColor to) { text.replace(u'"' + qt(from), u'"' + to.name()); };
  for (std::size_t i = 0; i + 1 < svg::kStrokeCount; ++i)
    recolour(svg::stroke_of(i).color, look.ofOwner(static_cast<std::int64_t>(i)));
  for (const auto& [from, to] : {std::pair(svg::kInk, look.ink()),
                                 {svg::kQuiet, look.quietInk()},
                                 {svg::kHairline, look.hairline()},
                                 {svg::kPanel, look.panel()}})
    recolour(from, to);
  // Qt takes a list of font families for one name.
  return text.replace("Inter, Helvetica, Arial, sans-serif", "Inter").toUtf8();
}

class Plot final : public QWidget {
 public:
  Plot(const experiment::ReportChart& chart, QWidget* parent) : QWidget(parent), svg_(themedPlot(chart.svg)) {
    setAccessibleName(qt(chart.caption));
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
  }

 protected:
  void resizeEvent(QResizeEvent* /*event*/) override {
    setFixedHeight(width() * svg_.defaultSize().height() / std::max(1, svg_.defaultSize().width()));
  }
  void paintEvent(QPaintEvent* /*event*/) override {
    QPainter painter(this);
    svg_.render(&painter);
  }

 private:
  QSvgRenderer svg_;
};

}  // namespace

ReportPlots::ReportPlots(QWidget* parent) : QWidget(parent) {
  setObjectName(QStringLiteral("plots"));
  auto* grid = new QGridLayout(this);
  grid->setContentsMargins(12, 20, 12, 0);
  for (const int column : {0, 1}) grid->setColumnStretch(column, 1);
}

void ReportPlots::setCharts(const std::vector<experiment::ReportChart>& charts) {
  qDeleteAll(findChildren<QWidget*>(Qt::FindDirectChildrenOnly));
  int place = 0;
  for (const experiment::ReportChart& chart : charts) {
    auto* caption = new QLabel(qt(chart.caption), this);
    caption->setWordWrap(true);
    caption->setForegroundRole(QPalette::PlaceholderText);
    auto* grid = static_cast<QGridLayout*>(layout());
    grid->addWidget(new Plot(chart, this), place / 2 * 2 + 1, place % 2, Qt::AlignTop);
    grid->addWidget(caption, place / 2 * 2, place % 2, Qt::AlignTop);
    ++place;
  }
}

}  // namespace orrery::gui
