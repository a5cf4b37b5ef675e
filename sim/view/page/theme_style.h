// Gives a page the colours of view/theme.h, as CSS variables.
#pragma once

#include <string>
#include <string_view>

namespace orrery::page {

// `--INK` is an ink's first hue. `--INK-hues` has all its hues, `--INK-text` their readable forms, and `--on-INK` the
// colours of text on them. `--inks` lists the inks in order. They replace the placeholder in player/shared.css.
std::string themed(std::string_view html);

}  // namespace orrery::page
