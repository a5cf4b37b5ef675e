// The planted bugs that measure the power of `orrery fuzz` (results/planted-bugs.md).
#pragma once

#include <functional>
#include <memory>
#include <span>
#include <string_view>

#include "parts/kit/node_kind.h"
#include "scenario/scenario.h"

namespace orrery::planted {

struct Bug {
  std::string_view pattern;
  std::string_view id;
  std::string_view description;
  std::string_view scenario;  // a file in scenarios/, without its extension; it has no faults
  std::string_view group;     // all nodes of this group have the bug
  std::function<std::unique_ptr<Node>(const NodeKind& real, const ParameterValues& values)> make;
  std::string_view invariant = {};   // the bug counts as found only if this one fails; empty: any
  std::string_view unpromised = {};  // an invariant that the unmodified design does not keep either
};

std::span<const Bug> bugs();

// A function that plants the bug in a loaded scenario. It must outlive the scenario's runs.
std::function<void(Scenario&)> planter(const Bug& bug);

}  // namespace orrery::planted
