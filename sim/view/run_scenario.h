// What the window needs of the scenario that a run file was made of.
#pragma once

#include <string>
#include <vector>

#include "run/run_file/closing.h"
#include "view/layout_input.h"
#include "view/slow_motion.h"

namespace orrery::view {

// Of peers that are sets of nodes, each with data of its own: how many make up one; 0 where they all are one.
std::size_t setSizeOf(const run_file::Link& link);

SlowMotion slowMotionOf(const run_file::RunFile& file, const Show& show);

// Whom the facades of a group give requests to, the old system first.
struct FacadeSystems {
  std::string group;
  std::vector<std::string> systems;
};
std::vector<FacadeSystems> facadesIn(const Scenario& scenario);

// In the direction in which its data flows.
LayoutLink linkOf(const std::string& from, const std::string& to, LinkType type);
LayoutInput layoutInputOf(const run_file::RunFile& file);
LayoutInput layoutInputOf(const Scenario& scenario);

}  // namespace orrery::view
