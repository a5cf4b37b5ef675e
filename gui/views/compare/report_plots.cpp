#include "views/compare/report_plots.h"

#include <QHelpEvent>
#include <QRegularExpression>
#include <QScrollArea>
#include <QToolTip>

#include "models/qt_text.h"
#include "views/common/look.h"
#include "views/common/shape_painter.h"
#include "views/compare/runs_chart.h"

namespace orrery::gui {

namespace {

class Plot final : public QWidget {
 public:
  Plot(const experiment::ReportChart& chart, QWidget* parent) : QWidget(parent), diagram_(chart.diagram) {
    setAccessibleName(qt(chart.caption));
    // A setting reads as in the form above the plot.
    const QRegularExpression setting(QStringLiteral("^system[.]([^.]+)[.]"));
    for (picture::Shape& shape : diagram_.shapes)
      shape.text = qt(shape.text).replace(setting, QStringLiteral("\\1: ")).toStdString();
    // A tall plot scrolls anyway, so it need not shrink.
    constexpr int kMaxShrunkHeight = 540;
    setMinimumHeight(qRound(diagram_.height * (diagram_.height > kMaxShrunkHeight ? 1.2 : 0.8)));
  }

 protected:
  void paintEvent(QPaintEvent* /*event*/) override {
    QPainter painter(this);
    paintShapes(painter, diagram_.shapes, mapping());
  }
  bool event(QEvent* event) override {
    if (event->type() != QEvent::ToolTip) return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    const picture::Shape* shape = shapeAt(diagram_.shapes, mapping(), help->pos());
    QToolTip::showText(help->globalPos(), shape == nullptr ? QString() : qt(shape->tip), this);
    return true;
  }

 private:
  ShapeMapping mapping() const {
    QRectF area({}, (QSizeF(diagram_.width, diagram_.height) * 1.3 * Look::instance().scale()).boundedTo(size()));
    area.moveCenter(QRectF(rect()).center());
    return fittedMapping(diagram_, area);
  }

  picture::Diagram diagram_;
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
