// The entry to the code that calls SimGrid. Loading SimGrid and the libraries of ns-3 takes longer than most commands,
// so that code is a module which a program loads on first use.
#pragma once

#include <memory>
#include <string>

#include <tl/expected.hpp>

#include "engine/platform.h"
#include "engine/simgrid_probe.h"

namespace orrery {

struct SimgridModule {
  decltype(&probe_platform_file) probe_file;
  decltype(&probe_idle_hosts) idle_hosts;
  std::unique_ptr<Platform> (*create)(const PlatformSpec& spec);  // for a spec that Platform::probe has accepted
};

// Loads the module once. The error is one line.
const tl::expected<SimgridModule, std::string>& simgrid_module();

// Defined in the module, and used only by simgrid_module().
extern "C" const SimgridModule kOrrerySimgrid;

}  // namespace orrery
