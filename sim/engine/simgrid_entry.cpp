#include "engine/simgrid_module.h"
#include "engine/simgrid_platform.h"

namespace orrery {

namespace {

std::unique_ptr<Platform> create_simgrid_platform(const PlatformSpec& spec) {
  return spec.file.empty() ? SimgridPlatform::build(spec) : SimgridPlatform::load(spec.file);
}

}  // namespace

const SimgridModule kOrrerySimgrid{probe_platform_file, probe_idle_hosts, create_simgrid_platform};

}  // namespace orrery
