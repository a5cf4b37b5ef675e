#include "views/compare/report_plots.h"

#include <QPainter>
#include <QRegularExpression>
#include <QScrollArea>
#include <QSvgRenderer>

#include "models/qt_text.h"
#include "study/experiment/report/svg.h"
#include "views/common/look.h"
#include "views/compare/runs_chart.h"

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
  // A setting reads as in the form above the plot.
  text.replace(QRegularExpression(QStringLiteral(">system[.]([^.<]+)[.]")), QStringLiteral(">\\1: "));
  // Qt takes a list of font families for one name.
  return text.replace("Inter, Helvetica, Arial, sans-serif", "Inter").toUtf8();
}

class Plot final : public QWidget {
 public:
  Plot(const experiment::ReportChart& chart, QWidget* parent) : QWidget(parent), svg_(themedPlot(chart.svg)) {
    setAccessibleName(qt(chart.caption));
    // A tall plot scrolls anyway, so it need not shrink.
    constexpr int kMaxShrunkHeight = 540;
    setMinimumHeight(svg_.defaultSize().height() * (svg_.defaultSize().height() > kMaxShrunkHeight ? 6 : 4) / 5);
  }

 protected:
  void paintEvent(QPaintEvent* /*event*/) override {
    QPainter painter(this);
    const QSize natural = svg_.defaultSize() * 1.3 * Look::instance().scale();
    QRect area({}, natural.scaled(size().boundedTo(natural), Qt::KeepAspectRatio));
    area.moveCenter(rect().center());
    svg_.render(&painter, area);
  }

 private:
  QSvgRenderer svg_;
};

QScrollArea* scrolling(QWidget* plot) {
  auto* scroll = new QScrollArea;
  scroll->setWidgetResizable(true);
  scroll->setFrameShape(QFrame::NoFrame);
  scroll->setFocusPolicy(plot->focusPolicy() == Qt::NoFocus ? Qt::TabFocus : Qt::NoFocus);
  scroll->setAccessibleName(plot->accessibleName());
  scroll->setWidget(plot);
  plot->setBackgroundRole(QPalette::Base);
  return scroll;
}

}  // namespace

ReportPlots::ReportPlots(RunsChart& runs, QWidget& finalists, QWidget* parent)
    : QTabWidget(parent), finalists_(finalists) {
  finalists.hide();
  // Every tab scrolls, so the form and the conclusion get their room first.
  setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
  setObjectName(QStringLiteral("plots"));
  QScrollArea* scroll = scrolling(&runs);
  connect(&runs, &RunsChart::reached, scroll, [scroll](QPoint at) { scroll->ensureVisible(at.x(), at.y()); });
  setTabWhatsThis(addTab(scroll, tr("Runs")), tr("Each point is a run: click to watch it, or Shift+click to compare it "
                                                 "with the median run. Rings mark outliers; a bar is the mean's "
                                                 "95% confidence interval."));
}

void ReportPlots::setFinalistsShown(bool areShown) {
  if (areShown == (widget(0) == &finalists_)) return;
  if (!areShown) return removeTab(0);
  insertTab(0, &finalists_, tr("Best settings"));
  setTabWhatsThis(0, tr("The best candidates of the search, measured again on fresh seeds. "
                        "Those marked \"tied\" cannot be told from the winner."));
  setCurrentIndex(0);
}

void ReportPlots::setCharts(const std::vector<experiment::ReportChart>& charts) {
  const QString chosen = tabText(currentIndex());
  qDeleteAll(std::exchange(plots_, {}));
  for (const experiment::ReportChart& chart : charts) {
    const int tab = addTab(plots_.emplace_back(scrolling(new Plot(chart, this))), qt(chart.title));
    setTabWhatsThis(tab, qt(chart.caption));
    if (tabText(tab) == chosen) setCurrentIndex(tab);
  }
}

}  // namespace orrery::gui
