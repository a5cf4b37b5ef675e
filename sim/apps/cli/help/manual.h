// Opens the manual, and leads from a word to the section that explains it.
#pragma once

#include <string>
#include <string_view>

namespace orrery::cli {

// Prints where the manual is. For a user at a terminal with a display, it also opens the book in a browser.
void open_manual();

// "; the manual explains it in FILE#SECTION", for the shortest heading that contains the phrase. Empty without one.
std::string manual_hint(std::string_view phrase);

}  // namespace orrery::cli
