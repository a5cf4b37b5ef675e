// Users' text (titles, names, paths, the content of stored files), escaped for the place where it is written.
#pragma once

#include <string>
#include <string_view>

namespace orrery {

// For a terminal. Line feeds and tabs stay. Other control characters and bidirectional overrides become visible
// escapes such as \u001b, and bytes that are not UTF-8 become U+FFFD. JSON keeps its meaning. Idempotent.
std::string terminal_text(std::string_view text);

// The same on one line, with \n and \t: for a comment in a configuration file, a table cell or a name in a message.
std::string single_line(std::string_view text);

// For the content of an XML, SVG or HTML element, or an attribute in double quotes.
std::string xml_text(std::string_view text);

// One CSV field (RFC 4180). Text that a spreadsheet would evaluate as a formula gets a leading apostrophe; a signed
// number, with or without a unit, does not.
std::string csv_cell(std::string_view text);

}  // namespace orrery
