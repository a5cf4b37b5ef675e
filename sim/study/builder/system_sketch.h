// The picture of a system that cannot run yet, and what it lacks.
#pragma once

#include <string>

#include "study/builder/system_builder.h"
#include "view/scene/scene.h"

namespace orrery::builder {

// Each group is one node, in the order of SystemBuilder::groups().
picture::Diagram sketchOf(const SystemBuilder& system, scene::View view);
// The next step towards a run, in a sentence or two.
std::string adviceFor(const SystemBuilder& system);
// Its only error is that it has no group yet.
bool isBlank(const SystemBuilder& system);

}  // namespace orrery::builder
