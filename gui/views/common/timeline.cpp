#include "views/common/timeline.h"

#include <cmath>

#include <QHelpEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QStyle>
#include <QToolTip>

#include "models/qt_text.h"
#include "presenters/run_session.h"
#include "presenters/shared_axis.h"
#include "view/claim/framing.h"
#include "views/common/local_commands.h"
#include "views/common/look.h"
#include "views/common/pill.h"

namespace orrery::gui {

Timeline::Timeline(RunSession& session, const view::Marks& marks, const Claims& claims, QWidget* parent)
    : QWidget(parent), session_(session), marks_(marks), claims_(claims) {
  setFocusPolicy(Qt::StrongFocus);
  setAccessibleName(tr("Timeline"));
  setContextMenuPolicy(Qt::ActionsContextMenu);
  const auto redraw = qOverload<>(&QWidget::update);
  for (const auto changed : {&RunSession::moved, &RunSession::coverChanged, &RunSession::grew})
    connect(&session_, changed, this, redraw);
  connect(&claims_, &Claims::changed, this, redraw);
  connect(&SharedAxis::of(session_), &SharedAxis::changed, this, redraw);
  addLocalCommand(*this, tr("Zoom in on the time axis"), Qt::Key_Plus, [this] { zoom(2, session_.time()); });
  addLocalCommand(*this, tr("Zoom out on the time axis"), Qt::Key_Minus, [this] { zoom(0.5, session_.time()); });
  addLocalCommand(*this, tr("Show the whole run"), Qt::Key_0, [this] { SharedAxis::of(session_).fitRun(); });
}

void Timeline::setParting(std::optional<Instant> parting) {
  parting_ = parting;
  update();
}

std::optional<view::TimeSpan> Timeline::passage() const {
  if (!dragged_ || dragged_->first == dragged_->second) return std::nullopt;
  const auto [from, to] = std::minmax(dragged_->first, dragged_->second);
  return view::TimeSpan{from, to - from};
}

// It ends where the axis of a panel does, before that panel's scroll bar.
view::TimelineAxis Timeline::axis() const {
  const int margins = kInset + scaledPixels(12) + style()->pixelMetric(QStyle::PM_ScrollBarExtent);
  return {SharedAxis::of(session_).chosenSpan(), std::max<double>(scaledPixels(40), width() - margins)};
}

ShapeMapping Timeline::mapping() const { return uniformMapping(QPoint(kInset, 0), Look::instance().scale()); }

Instant Timeline::timeAt(double x) const { return axis().timeAt(std::clamp(x - kInset, 0.0, axis().width())); }

void Timeline::zoom(double factor, Instant fixed) {
  SharedAxis::of(session_).show(view::zoomed(axis().span(), factor, fixed, session_.end()));
}

QString Timeline::textEquivalent() const {
  QString text = tr("%1 The run ends at %2.").arg(qt(draw().summary), qt(to_text(session_.end())));
  for (const view::FaultSpan* span : marks_.inForce(session_.event()))
    text += QStringLiteral(" ") + QString::fromStdString(span->text) + QStringLiteral(".");
  if (parting_) text += tr(" The runs diverge at %1.").arg(QString::fromStdString(to_text(*parting_)));
  if (const view::Mark* next = marks_.after(session_.event()); next != nullptr && next->time <= session_.seenUntil())
    text +=
        tr(" Next, at %1: %2.").arg(QString::fromStdString(to_text(next->time)), QString::fromStdString(next->text));
  return text;
}

void Timeline::setEditing(bool editing) {
  isEditing_ = editing;
  update();
}

picture::Diagram Timeline::draw(scene::PlotScale* plot) const try {
  using picture::Ink;
  const double scale = Look::instance().scale();
  const view::TimelineAxis shown(axis().span(), axis().width() / scale);
  scene::TimelineView view{shown.span(), shown.width(), height() / scale, session_.time(), session_.seenUntil(), !isEditing_};
  picture::Diagram drawn = scene::draw_timeline(session_.file(), marks_, claims_.all(), view, plot);
  if (isEditing_) {
    view.time = std::min(session_.reached(), session_.seenUntil());
    for (picture::Shape& shape : scene::draw_timeline(session_.file(), marks_, claims_.all(), view).shapes) {
      shape.stroke.opacity = 0.45;
      if (shape.subject.type == "line" && shape.form == picture::Form::series) drawn.shapes.insert(drawn.shapes.begin(), shape);
    }
  }
  // Otherwise shapeAt() would find a label in place of the fault beneath it.
  for (picture::Shape& shape : drawn.shapes) shape.subject = {};
  const auto shade = [&](Instant from, Instant to, picture::Colour colour, const std::string& tip) {
    drawn.shapes.insert(drawn.shapes.begin(),
                        picture::Shape{.points = {{std::clamp(shown.xOf(from), 0.0, shown.width()), 0},
                                                  {std::clamp(shown.xOf(to), 0.0, shown.width()), drawn.height - 26}},
                                       .fill = colour,
                                       .tip = tip});
  };
  if (const auto marked = passage()) shade(marked->from, marked->to(), {Ink::serving, 0, 0.25}, "Selected for a GIF");
  if (const view::TimeSpan& panels = SharedAxis::of(session_).span(); panels != shown.span())
    shade(panels.from, panels.to(), {Ink::slow, 0, 0.15}, "The panel is zoomed to this interval");
  if (parting_) shade(Instant::start(), *parting_, {Ink::quiet, 0, 0.08}, "The runs are identical here");
  if (session_.isRecording()) shade(session_.reached(), session_.end(), {Ink::quiet, 0, 0.08}, "Not simulated yet");
  return drawn;
} catch (const SqliteError& error) {
  return {.summary = error.what()};
}

void Timeline::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  paintShapes(painter, draw().shapes, mapping());
  if (!hasFocus() || !window()->testAttribute(Qt::WA_KeyboardFocusChange)) return;
  painter.setPen(Look::instance().of(Tone::serving));
  painter.drawRect(rect().adjusted(0, 0, -1, -1));
}

void Timeline::scrub(double x) {
  emit scrubbed();
  session_.seek(timeAt(x));
  if (dragged_) dragged_->second = session_.time();
}

void Timeline::mousePressEvent(QMouseEvent* event) {
  if (event->button() != Qt::LeftButton) return;
  dragged_.reset();
  if (const Instant here = timeAt(event->position().x()); event->modifiers().testFlag(Qt::ShiftModifier))
    dragged_.emplace(here, here);
  seekAt(event->position());
}

void Timeline::seekAt(QPointF position) {
  // A click on the start of a fault or on a violation goes to exactly that event.
  const picture::Diagram drawn = draw();
  const picture::Shape* shape = shapeAt(drawn.shapes, mapping(), position);
  if (shape != nullptr && shape->event && position.x() < boundsOf(*shape, mapping()).left() + scaledPixels(12)) {
    emit scrubbed();
    return session_.seekEvent(*shape->event);
  }
  scrub(position.x());
}

void Timeline::mouseMoveEvent(QMouseEvent* event) {
  if (event->buttons().testFlag(Qt::LeftButton)) scrub(event->position().x());
}

void Timeline::wheelEvent(QWheelEvent* event) {
  const QPoint turned = event->angleDelta();
  if (turned.y() == 0 || event->modifiers().testFlag(Qt::ShiftModifier))
    SharedAxis::of(session_).show({axis().timeAt(-turned.x() - turned.y()), axis().span().length});
  else
    zoom(std::pow(1.25, turned.y() / 120.0), timeAt(event->position().x()));
}

void Timeline::keyPressEvent(QKeyEvent* event) {
  constexpr std::int64_t kSteps = 100;
  const Duration step = axis().span().length / kSteps;
  if (event->key() != Qt::Key_Left && event->key() != Qt::Key_Right) return QWidget::keyPressEvent(event);
  emit scrubbed();
  session_.seek(event->key() == Qt::Key_Right ? session_.time() + step : session_.time() - step);
}

QString Timeline::tipAt(QPointF position) const {
  const view::TimelineAxis all = axis();
  const Instant time = timeAt(position.x());
  QString text = qt(to_text(time));
  if (time > session_.seenUntil()) return text;
  const picture::Diagram drawn = draw();
  if (const picture::Shape* shape = shapeAt(drawn.shapes, mapping(), position); shape != nullptr && !shape->tip.empty())
    text += u'\n' + qt(shape->tip);
  for (const scene::Claim& claim : claims_.all()) {
    const scene::Reading reading = scene::reading_at(claim, time);
    text += claims_.all().size() > 1 ? tr("\n%1: %2").arg(qt(claim.name), qt(reading.value))
                                     : tr("\n%1 %2").arg(qt(reading.value), qt(reading.caption));
  }
  constexpr double kReach = 6;
  constexpr int kMost = 8;
  int told = 0;
  for (const view::Mark& mark : marks_.all()) {
    if (std::abs(kInset + all.xOf(mark.time) - position.x()) > kReach || mark.time > session_.seenUntil()) continue;
    if (++told > kMost) return text + QStringLiteral("\n…");
    text +=
        QStringLiteral("\n%1  %2").arg(QString::fromStdString(to_text(mark.time)), QString::fromStdString(mark.text));
  }
  return text;
}

bool Timeline::event(QEvent* event) {
  if (event->type() != QEvent::ToolTip) return QWidget::event(event);
  const auto* help = static_cast<QHelpEvent*>(event);
  QToolTip::showText(help->globalPos(), tipAt(help->pos()), this);
  return true;
}

}  // namespace orrery::gui
