// Leads from a word to the section of the manual that explains it.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>

namespace orrery::cli {

std::filesystem::path manual_folder();

// "; the manual explains it in FILE#SECTION", for the shortest heading that contains the phrase. Empty without one.
std::string manual_hint(std::string_view phrase);

}  // namespace orrery::cli
