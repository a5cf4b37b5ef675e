// Finds the groups that a picture is about by what their kinds declare.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "patterns/registry.h"
#include "run/run_file/run_file.h"

namespace orrery::view {

inline bool kindRecords(const NodeKind& kind, NameId event) {
  return std::ranges::count(kind.events, event, &DomainEvent::id) > 0;
}

inline bool kindShows(const NodeKind& kind, const Field& field) {
  return std::ranges::count(kind.fields, field.id(), &Field::id) > 0;
}

// In the order of the scenario.
template <class Test>
std::vector<std::string> groupsWhoseKind(const run_file::RunFile& file, const Test& test) {
  std::vector<std::string> groups;
  const std::string* previous = nullptr;
  for (const RunInfo::NodeInfo& node : file.info().nodes) {
    if (previous != nullptr && *previous == node.group) continue;
    previous = &node.group;
    if (const NodeKind* kind = find_node_kind(node.kind); kind != nullptr && test(*kind)) groups.push_back(node.group);
  }
  return groups;
}

inline std::vector<std::string> groupsRecording(const run_file::RunFile& file, NameId event) {
  return groupsWhoseKind(file, [&](const NodeKind& kind) { return kindRecords(kind, event); });
}

}  // namespace orrery::view
