#include "views/panels/charts.h"

#include <QScrollBar>

#include "models/qt_text.h"
#include "views/common/look.h"

namespace orrery::gui {

ChartsView::ChartsView(RunSession& session, QWidget* parent) : TimeView(session, tr("Charts"), parent) {
  connect(&session, &RunSession::grew, this, &ChartsView::followRun);
  connect(&session, &RunSession::coverChanged, this, &ChartsView::layOut);
  uncovering_.setSingleShot(true);
  connect(&uncovering_, &QTimer::timeout, this, &ChartsView::layOut);
  connect(&session, &RunSession::moved, this, [this] {
    constexpr int kUncoverMs = 200;
    if (this->session().isCovered() && isVisible() && !uncovering_.isActive()) uncovering_.start(kUncoverMs);
  });
  connect(&sharedAxis(), &SharedAxis::changed, this, &ChartsView::layOut);
  connect(&Look::instance(), &Look::changed, this, &ChartsView::layOut);
  connect(verticalScrollBar(), &QScrollBar::rangeChanged, this, [this] { scrollToFirstOf(wanted_); });
  addCommand(tr("Stop or start computing"), QKeySequence(Qt::Key_C), [this] {
    if (job_.isRunning()) {
      job_.cancel();
      showState(tr("Stopped (press C to compute the charts)"));
    } else {
      compute();
    }
  });
}

void ChartsView::showEvent(QShowEvent* event) {
  TimeView::showEvent(event);
  layOut();
  if (computed_ != session().last() && !job_.isRunning()) compute();
}

void ChartsView::resizeEvent(QResizeEvent* event) {
  TimeView::resizeEvent(event);
  layOut();
}

// While the run goes on, the charts are made anew whenever it has come a good piece further, and once more at its end.
void ChartsView::followRun() {
  const auto known = static_cast<std::uint64_t>(computed_);
  const auto last = static_cast<std::uint64_t>(session().last());
  const bool isWorthIt = session().isRecording() ? last > known + known / 3 : last != known;
  if (isVisible() && isWorthIt && !job_.isRunning()) compute();
}

void ChartsView::compute() {
  computed_ = session().last();
  if (charts_ == nullptr) showState(tr("Computing (press C to stop)"));
  const auto progress = [this, shown = 0](double share) mutable {
    if (const int percent = qRound(share * 100); std::exchange(shown, percent) != percent)
      job_.post([this, percent] {
        if (charts_ == nullptr) showState(tr("Computing: %1% (press C to stop)").arg(percent));
      });
    return job_.isWanted();
  };
  job_.start(
      [made = charts::MetricCharts(session().file(), otherPath_, progress)] {
        auto own = std::make_unique<charts::MetricCharts>(made);
        own->read(0);
        return own;
      },
      [this](std::unique_ptr<charts::MetricCharts> read) {
        if (const auto& error = read->error()) return showState(qt(*error));
        charts_ = std::move(read);
        showState({});
        scrollToFirstOf(wanted_);
        followRun();
      });
}

void ChartsView::scrollToFirstOf(std::vector<std::string> names) {
  wanted_ = std::move(names);
  if (const auto lane = charts_ == nullptr ? std::nullopt : charts_->lane_of(wanted_))
    verticalScrollBar()->setValue(qRound(static_cast<double>(*lane) * lanes_.lanes().at(*lane).height * scale()));
}

void ChartsView::showState(const QString& text) {
  state_ = text;
  layOut();
}

void ChartsView::layOut() {
  if (charts_ != nullptr) lanes_.setLanes(charts_->lanes(sourceViewport()), axis());
  updateScrollRange();
  invalidate();
}

void ChartsView::paintContent(QPainter& painter, const view::TimelineAxis& /*axis*/, const QRect& visible) {
  painter.setFont(Look::instance().words(13));
  painter.setPen(Look::instance().quietInk());
  painter.drawText(QRectF(visible).adjusted(0, 0, -12, 0), Qt::AlignCenter, state_);
  lanes_.paintShapes(painter, visible);
}

void ChartsView::paintOnTop(QPainter& painter, const view::TimelineAxis& axis, const QRect& visible) {
  if (charts_ == nullptr) return;
  lanes_.paintTexts(painter, visible, axis.width(), axis.xOf(session().time()));
  lanes_.paintCaptions(painter, visible, charts_->captions(session().time()),
                       [&](double width) { return besidePlayhead(axis, width); });
}

void ChartsView::paintGutter(QPainter& painter, const QRect& visible) { lanes_.paintGutter(painter, visible, {}); }

TimeView::Hit ChartsView::hitAt(const QPointF& at) {
  const auto lane = lanes_.laneAt(at.y());
  if (!lane) return {};
  return {{}, {}, qt(at.x() < 0 ? charts_->help(*lane) : charts_->probe(*lane, axis().timeAt(at.x())).tip)};
}

QString ChartsView::textEquivalent() const { return charts_ == nullptr ? state_ : qt(charts_->summary(session().frame())); }

}  // namespace orrery::gui
