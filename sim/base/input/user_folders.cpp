#include "base/input/user_folders.h"

#include <cstdlib>

namespace orrery {

namespace {

std::filesystem::path user_folder(const char* variable, const char* below_home) {
  const char *const chosen = std::getenv(variable), *const home = std::getenv("HOME");
  if (chosen != nullptr && *chosen == '/') return std::filesystem::path(chosen) / "orrery";
  return home != nullptr ? std::filesystem::path(home) / below_home / "orrery" : std::filesystem::path();
}

}  // namespace

std::filesystem::path user_configuration_folder() { return user_folder("XDG_CONFIG_HOME", ".config"); }
std::filesystem::path user_cache_folder() { return user_folder("XDG_CACHE_HOME", ".cache"); }

}  // namespace orrery
