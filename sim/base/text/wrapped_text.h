// The width of a text, and its lines at a given width.
#pragma once

#include <string>
#include <string_view>

namespace orrery {

// How many columns UTF-8 text takes, one a code point.
std::size_t columns(std::string_view text);
// `text` with its white space folded, in lines of at most `width` characters that each begin with `indent`.
std::string wrapped(std::string_view text, std::size_t width, std::string_view indent);

}  // namespace orrery
