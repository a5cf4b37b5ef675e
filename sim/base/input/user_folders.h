// Orrery's folders in the user's home, by the XDG Base Directory Specification. They need not exist. Each is empty if
// the environment names no home.
#pragma once

#include <filesystem>

namespace orrery {

std::filesystem::path user_configuration_folder();
std::filesystem::path user_cache_folder();

}  // namespace orrery
