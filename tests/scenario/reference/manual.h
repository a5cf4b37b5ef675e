// Generates the glossary, the reference pages and the patterns' tables of scenarios from the catalog.
#pragma once

#include <map>
#include <string>
#include <string_view>

namespace orrery::reference {

// Markdown by path, relative to docs/.
std::map<std::string, std::string> manual_pages();

// A pattern's page with its last section, "Scenarios", rewritten. The rows keep their order, and new ones come last.
std::string with_scenario_table(std::string_view pattern, const std::string& page);

}  // namespace orrery::reference
