#include "views/build/timeline_layer.h"

#include <QContextMenuEvent>
#include <QMouseEvent>

#include "base/core/value_text.h"
#include "models/qt_text.h"
#include "parts/kit/captions.h"
#include "views/common/look.h"
#include "views/common/pill.h"
#include "views/common/timeline.h"
#include "views/editor/editor_desk.h"
#include "views/stage/stage.h"
#include "views/window/run_room.h"

namespace orrery::gui {

namespace {

constexpr double kGripReach = 6, kCrossRadius = 7;

bool isFault(const TimelineLayer::Item& item) { return item.part.type == builder::ScenarioPart::Type::fault; }

// The button that deletes the item under the pointer.
QPointF crossOf(const TimelineLayer::Item& item) {
  return {item.area.right() - 2, item.area.center().y() - scaledPixels(13)};
}

// What the timeline's labels cover, and what its curves cover.
std::pair<QRegion, QRegion> regionsOf(Timeline& timeline) {
  QRegion labels, curves;
  const ShapeMapping mapping = timeline.mapping();
  for (const picture::Shape& shape : timeline.draw().shapes) {
    if (shape.form == picture::Form::label) labels += boundsOf(shape, mapping).toRect().adjusted(-3, 0, 3, 0);
    for (std::size_t i = 1; shape.subject.type == "line" && i < shape.points.size(); ++i)
      curves += QRectF(mapping.toPixels(shape.points[i - 1]), mapping.toPixels(shape.points[i]))
                    .normalized()
                    .adjusted(-6, -6, 6, 6)
                    .toRect();
  }
  return {labels, curves};
}

}  // namespace

TimelineLayer::TimelineLayer(RunRoom& room, EditorDesk& desk) : QWidget(&room.timeline()), room_(room), desk_(desk) {
  setAttribute(Qt::WA_TransparentForMouseEvents);
  setGeometry(room.timeline().rect());
  room.timeline().installEventFilter(this);
  room.timeline().setMouseTracking(true);
  connect(&room.claims(), &Claims::changed, this, [this] {
    try {
      if (const auto result = room_.session().file().result()) findings_ = result->expectations;
    } catch (const SqliteError& error) {
      room_.session().fail(error);
    }
  });
  show();
}

double TimelineLayer::xOf(Instant time) const {
  const view::TimelineAxis axis = room_.timeline().axis();
  return Timeline::kInset + std::clamp(axis.xOf(time), 0.0, axis.width());
}

scene::PlotScale TimelineLayer::plot() const {
  scene::PlotScale plot;
  // No expectation can name the damage that is drawn in place of a figure.
  if (const scene::Claim* claim = room_.claims().at(0); claim != nullptr && !claim->is_damage)
    room_.timeline().draw(&plot);
  plot.top *= Look::instance().scale();
  plot.bottom *= Look::instance().scale();
  return plot;
}

std::vector<TimelineLayer::Item> TimelineLayer::items() const {
  std::vector<Item> items;
  const std::optional<Scenario>& scenario = room_.scenario();
  if (!scenario || room_.isPresenting() || !desk_.isActive()) return items;
  const std::vector<view::FaultSpan>& faults = room_.stage().marks().faults();
  for (const picture::Shape& shape : room_.timeline().draw().shapes) {
    const auto fault = std::ranges::find(faults, shape.event, &view::FaultSpan::began);
    if (fault == faults.end() || shape.form != picture::Form::cell) continue;
    const std::string id(room_.session().file().name(fault->id));
    if (std::ranges::count(scenario->faults, id, &Fault::id) == 0) continue;
    items.push_back({{builder::ScenarioPart::Type::fault, id},
                     {fault->from, fault->to.value_or(room_.session().end()) - fault->from},
                     boundsOf(shape, room_.timeline().mapping())});
  }
  if (!desk_.isOpen()) return items;
  try {
    if (const scene::PlotScale scale = plot(); !scale.is_empty()) addExpectations(items, *scenario, scale);
  } catch (const SqliteError&) {
    return items;  // the session reports a damaged file
  }
  return items;
}

void TimelineLayer::addExpectations(std::vector<Item>& items, const Scenario& scenario,
                                    const scene::PlotScale& plot) const {
  const scene::Claim& claim = *room_.claims().at(0);
  for (const Expectation& one : scenario.expectations) {
    const auto bound = view::boundOf(room_.session().file(), scenario, one);
    const auto position = positionOf(desk_.system().root(), one);
    const auto finding = std::ranges::find(findings_, one.line, &ExpectationFinding::line);
    if (!bound || !bound->bound || !position || finding == findings_.end() || !isAbout(claim, scenario, one)) continue;
    const bool isTotal = caption_of(*claim.metric).aggregation == Aggregation::total;
    const double offset = isTotal ? claim.values[claim.index_at(bound->from)].value_or(0) : 0;
    const double y = plot.y_of(*bound->bound + offset);
    const Verdict verdict = finding->finding.verdict;
    const QString word = passes(verdict)              ? tr("✓ holds")
                         : verdict == Verdict::failed ? tr("✗ fails")
                                                      : tr("? undecided");
    const view::TimeSpan span{bound->from, bound->to - bound->from};
    items.push_back(
        {{builder::ScenarioPart::Type::expectation, *position},
         span,
         QRectF(QPointF(xOf(bound->from), y - 5), QPointF(xOf(bound->to), y + 5)),
         tr("%1: %2, measured %3").arg(word, qt(finding->finding.figure), qt(boundText(claim, {span, std::nullopt}))),
         passes(verdict),
         offset});
  }
}

EditedText TimelineLayer::withUsualExpectation() const {
  const scene::PlotScale scale = plot();
  if (scale.is_empty())
    return tl::unexpected(
        tr("An expectation needs the chart of a metric. Wait for the run, or choose the chart's figure.")
            .toStdString());
  const scene::Claim& claim = *room_.claims().at(0);
  ClaimBound bound = boundOfLine(claim, scale, {Instant::start(), claim.end.since_start()}, scale.top);
  if (claim.metric->unit == MetricUnit::percent && caption_of(*claim.metric).better == Better::higher)
    bound.value = 0.95;
  return withExpectation(desk_.system(), claim, bound);
}

std::optional<TimelineLayer::Drag> TimelineLayer::dragAt(QPointF position) const {
  if (pointed_ && pointed_->item &&
      QLineF(crossOf(*pointed_->item), position).length() <= scaledPixels(kCrossRadius + 2))
    return Drag{pointed_->item, Grip::cross, position, position};
  const double reach = scaledPixels(kGripReach), x = position.x();
  for (const Item& item : items()) {
    if (!item.area.adjusted(-reach / 2, 0, reach / 2, 0).contains(position)) continue;
    const bool hasEnds = item.span.length > Duration() && item.area.width() > 2 * reach;
    const Grip grip = !hasEnds                        ? Grip::whole
                      : x > item.area.right() - reach ? Grip::end
                      : x < item.area.left() + reach  ? Grip::start
                                                      : Grip::whole;
    return Drag{item, grip, position, position};
  }
  if (!desk_.isOpen()) return std::nullopt;
  const scene::PlotScale scale = plot();
  if (scale.is_empty() || position.y() > scale.bottom + 2) return std::nullopt;
  return Drag{std::nullopt, Grip::whole, position, position};
}

view::TimeSpan TimelineLayer::spanOf(const Drag& drag) const {
  const Timeline& timeline = room_.timeline();
  const Duration shown = timeline.axis().span().length;
  const Instant grabbed = timeline.timeAt(drag.from.x()), now = timeline.timeAt(drag.to.x());
  if (!drag.item) return {std::min(grabbed, now), std::max(grabbed, now) - std::min(grabbed, now)};
  const view::TimeSpan span = drag.item->span;
  const Instant end = room_.session().end();
  const Duration least = std::min(shown / 100, span.length);
  if (drag.grip == Grip::end) return {span.from, std::max(builder::roundedTime(now, shown) - span.from, least)};
  if (drag.grip == Grip::start) {
    const Instant from = std::min(builder::roundedTime(now, shown), span.to() - least);
    return {from, span.to() - from};
  }
  // A line is moved up and down, and a bar sideways.
  if (!isFault(*drag.item)) return span;
  return {builder::roundedTime(std::clamp(span.from + (now - grabbed), Instant::start(), end - shown / 50), shown),
          span.length};
}

ClaimBound TimelineLayer::boundOf(const Drag& drag) const {
  const bool keepsValue = drag.item && drag.grip != Grip::whole;
  ClaimBound bound = boundOfLine(*room_.claims().at(0), plot(), spanOf(drag), drag.to.y());
  if (keepsValue) bound.value.reset();
  if (drag.item && !keepsValue) bound = {std::nullopt, std::max(0.0, bound.value.value_or(0) - drag.item->offset)};
  return bound;
}

void TimelineLayer::finish(const Drag& drag) {
  if (drag.item && drag.grip == Grip::cross) return emit removalWanted(drag.item->part);
  if (!drag.hasMoved) {
    if (drag.item && desk_.isOpen()) return emit cardWanted(drag.item->part);
    return room_.timeline().seekAt(drag.from);
  }
  if (drag.item && isFault(*drag.item))
    return emit edited(withFaultMoved(desk_.system(), drag.item->part.name, drag.item->span, spanOf(drag)), {});
  const ClaimBound bound = boundOf(drag);
  if (bound.window && bound.window->length <= Duration()) return;
  emit edited(withExpectation(desk_.system(), *room_.claims().at(0), bound,
                              drag.item ? std::optional(drag.item->part.name) : std::nullopt),
              tr("expect %1").arg(qt(boundText(*room_.claims().at(0), bound))));
}

bool TimelineLayer::eventFilter(QObject* /*watched*/, QEvent* event) {
  if (event->type() == QEvent::Resize) setGeometry(parentWidget()->rect());
  if (event->type() == QEvent::Leave && std::exchange(pointed_, std::nullopt)) update();
  if (event->type() == QEvent::ContextMenu) {
    const auto under = dragAt(static_cast<QContextMenuEvent*>(event)->pos());
    if (under && under->item) emit cardWanted(under->item->part);
    return under && under->item;
  }
  const auto* mouse = dynamic_cast<QMouseEvent*>(event);
  if (mouse == nullptr || !desk_.isActive()) return false;
  update();
  if (event->type() == QEvent::MouseMove && drag_) {
    drag_->to = mouse->position();
    drag_->hasMoved = drag_->hasMoved || (drag_->to - drag_->from).manhattanLength() >= 5;
  } else if (event->type() == QEvent::MouseMove) {
    pointed_ = mouse->buttons() == Qt::NoButton ? dragAt(mouse->position()) : std::nullopt;
    parentWidget()->setCursor(!pointed_                       ? Qt::ArrowCursor
                              : !pointed_->item               ? Qt::CrossCursor
                              : pointed_->grip == Grip::whole ? Qt::OpenHandCursor
                              : pointed_->grip == Grip::cross ? Qt::PointingHandCursor
                                                              : Qt::SizeHorCursor);
  } else if (mouse->button() == Qt::LeftButton && event->type() != QEvent::MouseButtonRelease) {
    drag_ = mouse->modifiers().testFlag(Qt::ShiftModifier) ? std::nullopt : dragAt(mouse->position());
  } else if (const std::optional<Drag> drag = drag_; drag && mouse->button() == Qt::LeftButton) {
    drag_.reset();
    pointed_.reset();
    finish(*drag);
    return true;
  }
  return drag_.has_value();
}

QRect TimelineLayer::paintLabel(QPainter& painter, const QString& text, QPointF above, const QColor& colour,
                                const QRegion& taken) const {
  painter.setFont(shapeFont(scaledPixels(12), true));
  QRectF box({}, QSizeF(painter.fontMetrics().horizontalAdvance(text) + 14, scaledPixels(18)));
  box.moveBottomRight(
      {std::clamp(above.x(), std::min<double>(box.width(), width()), static_cast<double>(width())), above.y() - 2});
  if (box.top() < scaledPixels(16)) box.moveTop(above.y() + 3);
  std::optional<QPoint> shift;
  const auto cost = [](QPoint by) { return std::abs(by.x()) + 12 * std::abs(by.y()); };
  const QRect room = rect().adjusted(0, scaledPixels(16), 0, -scaledPixels(36));
  for (int x = -width() / 16 * 16; x < width() && !taken.isEmpty(); x += 16)
    for (int y = -48; y <= 48; y += 4)
      if (const QRect moved = box.toRect().translated(x, y);
          (!shift || cost({x, y}) < cost(*shift)) && room.contains(moved) && !taken.intersects(moved))
        shift = QPoint(x, y);
  box.translate(shift.value_or(QPoint()));
  painter.setPen(colour);
  painter.setBrush(Look::instance().panel());
  painter.drawRoundedRect(box, 5, 5);
  painter.drawText(box, Qt::AlignCenter, text);
  return box.toRect();
}

void TimelineLayer::paintEvent(QPaintEvent* /*event*/) {
  const Look& look = Look::instance();
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  const auto rule = [&](double left, double right, double y, const QColor& colour) {
    painter.setPen(QPen(colour, 2, Qt::DashLine));
    painter.drawLine(QPointF(left, y), QPointF(right, y));
    painter.setPen(QPen(colour, 2));
    for (const double x : {left, right}) painter.drawLine(QPointF(x, y - 5), QPointF(x, y + 5));
  };
  auto [labels, curves] = desk_.isOpen() ? regionsOf(room_.timeline()) : std::pair<QRegion, QRegion>();
  for (const Item& item : desk_.isOpen() ? items() : std::vector<Item>()) {
    if (isFault(item)) continue;
    const QColor colour = textColourOf(item.holds ? picture::Ink::good : picture::Ink::refusing);
    painter.setClipRegion(QRegion(rect()) - labels);
    rule(item.area.left(), item.area.right(), item.area.center().y(), colour);
    painter.setClipping(false);
    curves += item.area.toRect();
    labels += paintLabel(painter, item.label, {item.area.right(), item.area.center().y()}, colour, labels + curves);
  }
  if (pointed_ && pointed_->item && !drag_) {
    const QPointF cross = crossOf(*pointed_->item);
    const double radius = scaledPixels(kCrossRadius), arm = radius * 0.4;
    painter.setPen(QPen(look.panel(), 1.5));
    painter.setBrush(look.quietInk());
    painter.drawEllipse(cross, radius, radius);
    for (const double rise : {arm, -arm}) painter.drawLine(cross - QPointF(arm, rise), cross + QPointF(arm, rise));
  }
  if (!drag_ || !drag_->hasMoved || drag_->grip == Grip::cross || !desk_.isActive()) return;
  const view::TimeSpan span = spanOf(*drag_);
  const double left = xOf(span.from), right = std::max(xOf(span.to()), left + 5);
  if (drag_->item && isFault(*drag_->item)) {
    const QRectF bar(left, drag_->item->area.top(), right - left, drag_->item->area.height());
    painter.setPen(QPen(look.ink(), 1.5, Qt::DashLine));
    painter.setBrush(colourOf({picture::Ink::refusing, 0, 0.3}));
    painter.drawRoundedRect(bar, 4, 4);
    const QString length = span.length > Duration() ? tr(", for %1").arg(qt(exact_text(span.length))) : QString();
    paintLabel(painter, tr("at %1%2").arg(qt(exact_text(span.from.since_start())), length), bar.topRight(), look.ink());
    return;
  }
  const ClaimBound bound = boundOf(*drag_);
  const double offset = drag_->item ? drag_->item->offset : 0;
  const double y = bound.value ? plot().y_of(*bound.value + offset) : drag_->from.y();
  rule(left, right, y, look.ink());
  paintLabel(painter, tr("expect %1").arg(qt(boundText(*room_.claims().at(0), bound))), {right, y}, look.ink());
}

}  // namespace orrery::gui
