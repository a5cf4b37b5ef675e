#include "view/page/theme_style.h"

#include <fmt/format.h>

#include "view/theme.h"

namespace orrery::page {
namespace {

constexpr std::string_view kInkNames[] = {"none",    "text",      "quiet",     "hairline", "surface",
                                          "serving", "in-charge", "undecided", "refusing", "down",
                                          "slow",    "term",      "owner",     "good",     "ground"};
static_assert(std::size(kInkNames) == static_cast<std::size_t>(picture::Ink::ground) + 1);

std::string ink_variables(bool is_dark) {
  std::string css;
  for (std::size_t i = 0; i < std::size(kInkNames); ++i) {
    std::string hues, texts, texts_on;
    picture::Colour colour{static_cast<picture::Ink>(i)};
    for (const picture::Rgb hue : picture::hues_of(colour.ink, is_dark)) {
      hues += fmt::format(" #{:06x}", hue);
      texts += fmt::format(" #{:06x}", picture::text_rgb_of({.text_colour = colour}, is_dark));
      texts_on += fmt::format(" #{:06x}", picture::text_on(hue));
      ++colour.index;
    }
    // Style sheets use the first hue, and scripts the whole cycle.
    css += fmt::format("--{0}: #{1:06x}; --{0}-hues:{2}; --{0}-text:{3}; --on-{0}:{4};\n", kInkNames[i],
                       picture::rgb_of({colour.ink}, is_dark), hues, texts, texts_on);
  }
  return css;
}

}  // namespace

std::string themed(std::string_view html) {
  constexpr std::string_view kPlace = "/*THEME*/";
  const std::string css = fmt::format(
      ":root {{\n--inks: {};\n{}}}\n@media screen and (prefers-color-scheme: dark) {{ :root:not(.paper) {{\n{}}} }}",
      fmt::join(kInkNames, " "), ink_variables(false), ink_variables(true));
  return std::string(html).replace(html.find(kPlace), kPlace.size(), css);
}

}  // namespace orrery::page
