// The profile files that a SimGrid platform refers to.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace orrery {

// The values of the attributes `file` and `*_file`, as views into the text, which prepare_platform_text() made.
std::vector<std::string_view> profile_names(std::string_view xml);

// The file that SimGrid reads for one of those names; empty if there is none.
std::filesystem::path find_profile(const std::filesystem::path& platform, std::string name);

}  // namespace orrery
