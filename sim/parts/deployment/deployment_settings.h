// The section `deployment` of a group. Its settings have values only if the group has the section.
#pragma once

#include <span>
#include <string>

#include "parts/kit/node_kind.h"

namespace orrery::deployment {

inline bool is_supervised(const ParameterValues& values) { return values.has("deployment"); }

// The section and all settings below it.
const Parameters& settings();
// Gives the section to a kind, unless it generates load or has no settings at all. It must be the last addition to the
// kind's settings.
void add_settings(NodeKind& kind);
// Why the section does not suit the group or contradicts itself, as "PATH: reason"; otherwise empty.
std::string misfit(const GroupSpec& group);

// The parts of settings() and misfit(). The group is supervised.
std::span<const Parameter> lifecycle_settings();
std::string lifecycle_misfit(const GroupSpec& group);
std::span<const Parameter> resource_settings();
std::string resource_misfit(const GroupSpec& group);
std::span<const Parameter> autoscale_settings();
std::string autoscale_misfit(const GroupSpec& group);
std::span<const Parameter> rollout_settings();
std::string rollout_misfit(const GroupSpec& group);

}  // namespace orrery::deployment
