#include "engine/simgrid_module.h"

#include <dlfcn.h>

#include <fmt/format.h>

#include "base/input/installation.h"

namespace orrery {

const tl::expected<SimgridModule, std::string>& simgrid_module() {
  static const auto loaded = []() -> tl::expected<SimgridModule, std::string> {
#ifdef ORRERY_SIMGRID_MODULE
    void* const library = ::dlopen(tools_program().replace_filename(ORRERY_SIMGRID_MODULE).c_str(), RTLD_LAZY);
    const void* const entry = library != nullptr ? ::dlsym(library, "kOrrerySimgrid") : nullptr;
    if (entry == nullptr)
      return tl::unexpected(fmt::format("cannot load SimGrid: {}; install or build Orrery again", ::dlerror()));
    return *static_cast<const SimgridModule*>(entry);
#else
    return kOrrerySimgrid;
#endif
  }();
  return loaded;
}

}  // namespace orrery
