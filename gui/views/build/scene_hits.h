// Finds the cards and lines of a drawn scene. Positions and areas are in the pixels of its canvas.
#pragma once

#include <functional>
#include <map>
#include <set>

#include "scenario/scenario.h"
#include "screens/editable.h"
#include "study/builder/kept_cards.h"
#include "views/common/shape_painter.h"

namespace orrery::gui {

class RunSession;
class Stage;

struct SceneHit {
  std::string group = {};  // empty: nothing
  std::string other = {};  // of a line: the group at its other end
  NodeId node = kNoNode;
  QRectF area = {};
  bool isOneNode = false;  // the card is not that of several instances
};

struct DrawnScene {
  std::function<std::span<const picture::Shape>()> shapes;  // empty while the mouse has another job
  std::function<ShapeMapping()> mapping;
  std::function<std::string(NodeId)> groupOf;
  std::function<CardPlaces::mapped_type(QPointF)> placeAt;
  std::function<std::string(NodeId)> nameOf = groupOf;
  std::function<Instant()> now = Instant::start;
  // The exact centres of the groups. Without it, they are those of the drawn cards.
  std::function<CardPlaces()> places = {};

  CardPlaces centres() const;
  builder::CardAreas cards() const;
  screens::Spot spotOf(const picture::Subject& subject) const;
  bool joinsGroups(const picture::Shape& shape) const;
  // Of each group's cards.
  std::map<std::string, QRectF> areas() const;
  std::vector<QPolygonF> linesBetween(const std::set<std::string>& groups) const;
  // The card at the position, or else the nearest line within reach. The gaps between a group's cards belong to the
  // group, unless a line is nearer than `lineMargin`.
  SceneHit hitAt(QPointF position, double lineMargin) const;
};

// It refers to both.
DrawnScene sceneOf(Stage& stage, const RunSession& session);

}  // namespace orrery::gui
