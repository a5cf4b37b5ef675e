// The colours of the light and the dark theme. The window, pages and SVG files all take them from here.
#pragma once

#include <cstdint>
#include <span>

#include "base/core/observed.h"
#include "view/picture.h"

namespace orrery::picture {

using Rgb = std::uint32_t;  // 0xRRGGBB

// One colour, or the cycle that Colour::index selects from.
std::span<const Rgb> hues_of(Ink ink, bool is_dark);
// Of a fill or a stroke, without its opacity.
Rgb rgb_of(Colour colour, bool is_dark);
// A colour from light (0) to dark (1), for a quantity. The ramp follows the plain hue in the cycle of Ink::ground.
Colour ramp_colour(double share);
// The lengths of a dash and of a gap in a dashed stroke, in pixels. A series can set the length of its dashes as
// `size`.
std::pair<double, double> dashes_of(const Shape& shape);
// A surface with a little of the hue.
Rgb tint_of(Rgb hue, bool is_dark);
// The hue, darkened or lightened until text in it has a contrast of 4.5 to 1 on the ground and on a tint of itself.
Rgb readable(Rgb hue, bool is_dark);
// Dark or white, whichever has more contrast on the fill.
Rgb text_on(Rgb fill);
// The colour of a shape's text.
Rgb text_rgb_of(const Shape& shape, bool is_dark);

Ink ink_of(Standing standing);
Ink ink_of(Tone tone);

}  // namespace orrery::picture
