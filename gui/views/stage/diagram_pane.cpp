#include "views/stage/diagram_pane.h"

#include <algorithm>

#include "presenters/run_session.h"
#include "views/common/look.h"
#include "views/stage/stage_buttons.h"

namespace orrery::gui {

namespace {

QRectF belowButtons(const QRectF& pane) { return pane.adjusted(6, stageButtonHeight(), -4, -2); }

}  // namespace

DiagramPane::DiagramPane(RunSession& session) : session_(session), offered_(picture::diagrams_of(session.file())) {}

bool DiagramPane::choose(const std::string& id) {
  const auto found = std::ranges::find_if(
      offered_, [&](const auto& one) { return one.id == id || one.id.substr(0, one.id.find(':')) == id; });
  if (found == offered_.end() && id != kNone) return false;
  chosen_ = static_cast<std::size_t>(found - offered_.begin());
  focus_.reset();
  invalidate();
  return true;
}

void DiagramPane::invalidate() {
  isSourceStale_ = true;
  moment_.reset();
}

const picture::Diagram& DiagramPane::diagram() {
  const std::pair now(session_.event(), session_.time());
  if (moment_ == now) return diagram_;
  diagram_ = {};
  if (isShown()) {
    picture::DiagramSource& source = *offered_[chosen_].source;
    if (std::exchange(isSourceStale_, false)) source.refresh();
    diagram_ = source.at(session_.frame());
  }
  moment_ = now;
  return diagram_;
}

double DiagramPane::scaleIn(const QRectF& area) {
  const QRectF room = belowButtons(area);
  return std::max(
      0.01, std::min(room.width() / std::max(diagram().width, 1.0), room.height() / std::max(diagram().height, 1.0)));
}

QSize DiagramPane::claim(QSize stage, bool takesAll) {
  // The share of the nodes. They get more where the diagram has no use for the width.
  constexpr double kLeastShare = 0.35, kMostShare = 0.45, kStackingGain = 1.1;
  const QRectF whole({}, QSizeF(stage));
  area_ = isShown() ? whole : QRectF();
  if (!isShown() || takesAll) return stage;
  const QRectF beside = whole.adjusted(std::round(whole.width() * kLeastShare), 0, 0, 0);
  const QRectF below = whole.adjusted(0, std::round(whole.height() * kLeastShare), 0, 0);
  if (scaleIn(below) > kStackingGain * scaleIn(beside)) {
    area_ = below;
    return {stage.width(), qRound(below.top())};
  }
  const double unused = belowButtons(beside).width() - diagram().width * scaleIn(beside);
  area_.setLeft(std::round(std::min(beside.left() + unused, whole.width() * kMostShare)));
  return {qRound(area_.left()), stage.height()};
}

ShapeMapping DiagramPane::mapping() {
  const double scale = scaleIn(area_);
  const QPointF origin = belowButtons(area_).center() - QPointF(diagram().width, diagram().height) * scale / 2;
  return {[=](picture::Point point) { return origin + QPointF(point.x, point.y) * scale; }, scale, {}, session_.time()};
}

void DiagramPane::paint(QPainter& painter) {
  if (!isShown()) return;
  const Look& look = Look::instance();
  const ShapeMapping placed = mapping();
  painter.save();
  painter.setClipRect(area_);
  painter.fillRect(area_, look.ground());
  if (area_.left() > 0) painter.fillRect(QRectF(area_.topLeft(), QSizeF(1, area_.height())), look.hairline());
  if (area_.top() > 0) painter.fillRect(QRectF(area_.topLeft(), QSizeF(area_.width(), 1)), look.hairline());
  paintShapes(painter, diagram().shapes, placed);
  // What is selected anywhere in the window is outlined here too.
  const picture::Shape* outlined = focused();
  const auto event = session_.selectedEvent();
  const auto node = session_.selectedNode();
  for (const picture::Shape& shape : diagram().shapes)
    if (outlined == nullptr && event && shape.event == event) outlined = &shape;
  for (const picture::Shape& shape : diagram().shapes)
    if (outlined == nullptr && node == shape.subject.node && shape.form == picture::Form::cell) outlined = &shape;
  if (outlined != nullptr) {
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(look.ink(), 1.5 * look.scale()));
    painter.setBrush(Qt::NoBrush);
    painter.drawRoundedRect(boundsOf(*outlined, placed).adjusted(-3, -3, 3, 3), 4, 4);
  }
  painter.restore();
}

const picture::Shape* DiagramPane::shapeUnder(QPointF pixels) {
  if (!area_.contains(pixels)) return nullptr;
  const ShapeMapping placed = mapping();
  return shapeAt(diagram().shapes, placed, pixels);
}

const picture::Shape* DiagramPane::focused() {
  if (!focus_) return nullptr;
  const ShapeMapping placed = mapping();
  const picture::Shape* largest = nullptr;
  double most = -1;
  for (const picture::Shape& shape : diagram().shapes) {
    if (shape.subject != focus_) continue;
    // The bounds of a line or an arc say little about where it is.
    const QSizeF size = boundsOf(shape, placed).size();
    const bool isLine = shape.form == picture::Form::series || shape.form == picture::Form::arc;
    const double area = isLine ? 0 : size.width() * size.height();
    if (area <= most) continue;
    most = area;
    largest = &shape;
  }
  return largest;
}

bool DiagramPane::moveFocus(int step) {
  std::vector<picture::Subject> subjects;
  for (const picture::Shape& shape : diagram().shapes)
    if (shape.subject != picture::Subject{} && std::ranges::find(subjects, shape.subject) == subjects.end())
      subjects.push_back(shape.subject);
  if (subjects.empty()) return false;
  const auto count = std::ssize(subjects);
  const auto known = focus_ ? std::ranges::find(subjects, *focus_) : subjects.end();
  const auto at = known == subjects.end() ? (step > 0 ? -1 : 0) : known - subjects.begin();
  focus_ = subjects[static_cast<std::size_t>((at + step + count) % count)];
  return true;
}

}  // namespace orrery::gui
