// The width of text in the font Inter, so that pictures can be laid out without a renderer.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace orrery::picture {

inline constexpr double kTextSizeMin = 12;  // pixels

struct Font {
  double size = kTextSizeMin;
  bool is_bold = false;
};

// In pixels, unhinted and without kerning. Outside ASCII it is an upper estimate.
double text_width(std::string_view text, Font font = {});
// The text without as many of its last clauses as necessary; a clause begins at ", ", "; " or " (". Empty if not even
// the first clause fits.
std::string clauses_within(std::string_view text, double width, Font font = {});
// For names that users choose: with an ellipsis in the middle if it is too wide.
std::string elided(std::string_view text, double width, Font font = {});
// The same, but the ellipsis moves so that the result fits none of the other `names`. Empty if that is impossible.
std::string elided_among(std::string_view text, const std::vector<std::string>& names, double width, Font font = {});
// Breaks at spaces. A word that is too wide is elided.
std::vector<std::string> wrapped_lines(std::string_view text, double width, Font font = {});

}  // namespace orrery::picture
