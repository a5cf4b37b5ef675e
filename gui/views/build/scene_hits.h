// Finds the cards and lines of a drawn scene. Positions and areas are in the pixels of its canvas.
#pragma once

#include <functional>
#include <map>
#include <set>

#include "scenario/scenario.h"
#include "views/common/shape_painter.h"

namespace orrery::gui {

struct SceneHit {
  std::string group = {};  // empty: nothing
  std::string other = {};  // of a line: the group at its other end
  NodeId node = kNoNode;
  QRectF area = {};
};

struct DrawnScene {
  std::function<std::span<const picture::Shape>()> shapes;  // empty while the mouse has another job
  std::function<ShapeMapping()> mapping;
  std::function<std::string(NodeId)> groupOf;
  std::function<CardPlaces::mapped_type(QPointF)> placeAt;
  // The group whose settings are open, or the two groups of such a link.
  std::function<std::set<std::string>()> edited = {};

  bool joinsGroups(const picture::Shape& shape) const;
  // Of each group's cards.
  std::map<std::string, QRectF> areas() const;
  std::vector<QPolygonF> linesBetween(const std::set<std::string>& groups) const;
  // The card at the position, or else the nearest line within reach. The gaps between a group's cards belong to the
  // group, unless a line is nearer than `lineMargin`.
  SceneHit hitAt(QPointF position, double lineMargin) const;
};

}  // namespace orrery::gui
