// Generates the glossary and reference pages of the manual from the catalog.
#pragma once

#include <map>
#include <string>

namespace orrery::reference {

// Markdown by path, relative to docs/.
std::map<std::string, std::string> manual_pages();

}  // namespace orrery::reference
