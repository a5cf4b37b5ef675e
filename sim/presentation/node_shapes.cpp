#include "presentation/node_shapes.h"

#include <algorithm>
#include <functional>
#include <map>

#include "patterns/registry.h"
#include "run_file/closing.h"

namespace orrery::gui {

namespace {

// One consensus group, unlike a store whose replica sets elect leaders.
bool isElectionPeer(const NodeKind& kind) {
  const auto isVote = [](const MessageType* message) { return message->look == MessageLook::vote; };
  return std::ranges::any_of(kind.messages, isVote) && replication_of(kind) != StoreRole::Replication::sets;
}

// The boundary of a convex region around the origin.
Polyline traceOutline(const std::function<bool(double x, double y)>& contains) {
  constexpr int kPoints = 120, kHalvings = 20;
  Polyline outline;
  outline.reserve(kPoints);
  for (int i = 0; i < kPoints; ++i) {
    const Vec2 ray = unitAt(kTurn * i / kPoints - kTurn / 4);
    double inside = 0, outside = NodeShape::kReach;
    for (int halving = 0; halving < kHalvings; ++halving) {
      const double middle = (inside + outside) / 2;
      (contains(std::abs(ray.x) * middle, std::abs(ray.y) * middle) ? inside : outside) = middle;
    }
    outline.push_back(ray * inside);
  }
  return outline;
}

Polyline roundedBoxOutline(double halfWidth, double halfHeight, double corner) {
  return traceOutline([=](double x, double y) {
    return norm({std::max(0.0, x - halfWidth + corner), std::max(0.0, y - halfHeight + corner)}) <= corner;
  });
}

NodeShape cylinderShape() {
  constexpr double kHalfWidth = 0.9, kSide = 0.76, kLid = 0.27;
  constexpr int kLidPoints = 16;
  Polyline lid;
  lid.reserve(kLidPoints + 1);
  for (int i = 0; i <= kLidPoints; ++i) {
    const Vec2 ray = unitAt(kTurn / 2 * i / kLidPoints);
    lid.push_back({ray.x * kHalfWidth, ray.y * kLid - kSide});
  }
  return {traceOutline([](double x, double y) { return norm({x / kHalfWidth, std::max(0.0, y - kSide) / kLid}) <= 1; }),
          {lid}};
}

NodeShape queueShape() {
  constexpr double kHalfWidth = 1.08, kHalfHeight = 0.66;
  NodeShape shape{roundedBoxOutline(kHalfWidth, kHalfHeight, 0.1), {}};
  for (const double x : {-0.78, -0.5, 0.5, 0.78}) shape.details.push_back({{x, -kHalfHeight}, {x, kHalfHeight}});
  return shape;
}

}  // namespace

NodeRole roleOf(const NodeKind& kind, const ParameterValues* values) {
  if (is_broker(kind)) return NodeRole::broker;
  if (kind.has_operations) return NodeRole::client;
  if (is_proxy(kind)) return NodeRole::proxy;
  if (!kind.store || isElectionPeer(kind)) return NodeRole::service;
  if (!kind.caller || is_view(kind)) return NodeRole::store;
  const bool isDatabase = values != nullptr && values->calls().empty() && !is_without_data(kind, *values);
  return isDatabase ? NodeRole::store : NodeRole::service;
}

std::vector<NodeRole> rolesOf(const run_file::RunFile& file) {
  std::map<std::string, NodeRole> ofGroups;
  if (const auto scenario = run_file::scenario_of(file))
    for (const Group& group : scenario->groups) ofGroups[group.name] = roleOf(*group.kind, &group.values);
  std::vector<NodeRole> roles;
  roles.reserve(file.info().nodes.size());
  for (const RunInfo::NodeInfo& node : file.info().nodes) {
    const NodeKind* kind = find_node_kind(node.kind);
    roles.push_back(
        ofGroups.try_emplace(node.group, kind != nullptr ? roleOf(*kind) : NodeRole::service).first->second);
  }
  return roles;
}

std::string_view roleName(NodeRole role) {
  constexpr std::string_view kNames[] = {"service", "client", "proxy", "store", "broker"};
  return kNames[static_cast<std::size_t>(role)];
}

const NodeShape& shapeOf(NodeRole role) {
  static const NodeShape shapes[] = {
      {traceOutline([](double x, double y) { return norm({x, y}) <= 1; }), {}},
      {roundedBoxOutline(0.88, 0.88, 0.26), {}},
      {traceOutline([](double x, double y) { return y <= 0.95 && x * std::numbers::sqrt3 + y <= 1.9; }), {}},
      cylinderShape(),
      queueShape(),
  };
  return shapes[static_cast<std::size_t>(role)];
}

}  // namespace orrery::gui
