#include "views/stage/diagram_pane.h"

#include <algorithm>

#include "presenters/run_session.h"
#include "views/common/look.h"
#include "views/stage/stage_buttons.h"

namespace orrery::gui {

DiagramPane::DiagramPane(RunSession& session)
    : session_(session), offered_(picture::diagrams_of(session.file())), chosen_(offered_.size()) {}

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

std::string DiagramPane::idFor(NodeId node) {
  const auto& nodes = session_.file().info().nodes;
  const auto isOfGroup = [&](const picture::Shape& shape) {
    return shape.subject.node != kNoNode && nodes[index(shape.subject.node)].group == nodes[index(node)].group;
  };
  for (const auto& one : offered_) {
    one.source->refresh();
    if (std::ranges::any_of(one.source->at(session_.frame()).shapes, isOfGroup)) return one.id;
  }
  return kNone;
}

ShapeMapping DiagramPane::mapping() {
  return fittedMapping(diagram(), QRectF({}, size_).adjusted(6, stageButtonHeight(), -6, -size_.height() / 20),
                       session_.time());
}

void DiagramPane::paint(QPainter& painter) {
  if (!isShown()) return;
  const Look& look = Look::instance();
  const ShapeMapping placed = mapping();
  painter.save();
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
