#include "view/theme.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace orrery::picture {

namespace {

// Okabe and Ito, "Color Universal Design", 2008. The yellow is darker, so that a thin line shows on white.
// Their vermilion is replaced by a red that is used only for failure.
constexpr Rgb kOrange = 0xE69F00, kSkyBlue = 0x56B4E9, kGreen = 0x009E73, kYellow = 0xC9B800, kBlue = 0x0072B2,
              kBrown = 0x9C755F, kPurple = 0xCC79A7, kGrey = 0x8A919C, kNearBlack = 0x1F2430, kWhite = 0xFFFFFF;
constexpr Rgb kDimOrange = 0xCC963A, kDimYellow = 0xB3AC48;  // on a dark ground, the others would outshine the red

template <Rgb... kHues>
constexpr std::array<Rgb, sizeof...(kHues)> kCycle = {kHues...};

Rgb mixed(Rgb from, Rgb to, double share) {
  Rgb mix = 0;
  for (const int shift : {0, 8, 16})
    mix |= static_cast<Rgb>(std::lround(std::lerp(from >> shift & 255, to >> shift & 255, share))) << shift;
  return mix;
}

constexpr std::size_t kRampSteps = 40;

std::array<Rgb, 1 + kRampSteps> with_ramp(Rgb ground) {
  constexpr std::array<Rgb, 4> kStops{0xF4F8DE, 0x8CCDBC, 0x2480B4, 0x122664};
  std::array<Rgb, 1 + kRampSteps> hues{ground};
  for (std::size_t step = 0; step < kRampSteps; ++step) {
    const double at = static_cast<double>(step * (kStops.size() - 1)) / (kRampSteps - 1);
    const std::size_t stop = std::min(static_cast<std::size_t>(at), kStops.size() - 2);
    hues[1 + step] = mixed(kStops[stop], kStops[stop + 1], at - static_cast<double>(stop));
  }
  return hues;
}

// As WCAG 2 defines it.
double contrast(Rgb one, Rgb other) {
  const auto luminance = [](Rgb colour) {
    const auto linear = [&](int shift) {
      const double value = (colour >> shift & 255) / 255.0;
      return value <= 0.04045 ? value / 12.92 : std::pow((value + 0.055) / 1.055, 2.4);
    };
    return 0.2126 * linear(16) + 0.7152 * linear(8) + 0.0722 * linear(0);
  };
  const double ratio = (luminance(one) + 0.05) / (luminance(other) + 0.05);
  return std::max(ratio, 1 / ratio);
}

}  // namespace

std::span<const Rgb> hues_of(Ink ink, bool is_dark) {
  switch (ink) {
    case Ink::text: return is_dark ? kCycle<0xE6E8EB> : kCycle<kNearBlack>;
    case Ink::quiet: return is_dark ? kCycle<0x9AA3AF> : kCycle<0x6B7280>;
    case Ink::hairline: return is_dark ? kCycle<0x2B313A> : kCycle<0xE3E5E8>;
    case Ink::surface: return is_dark ? kCycle<0x1B1F26> : kCycle<kWhite>;
    case Ink::serving: return kCycle<kSkyBlue>;
    case Ink::in_charge: return is_dark ? kCycle<kDimOrange> : kCycle<kOrange>;
    case Ink::undecided: return is_dark ? kCycle<kDimYellow> : kCycle<kYellow>;
    case Ink::refusing: return is_dark ? kCycle<0xFF4B36> : kCycle<0xE32D14>;
    case Ink::down: return kCycle<kGrey>;
    case Ink::slow: return kCycle<kPurple>;
    case Ink::good: return kCycle<kGreen>;
    case Ink::term:
      return is_dark ? kCycle<kSkyBlue, kDimOrange, kGreen, kPurple, kDimYellow, kBlue, kBrown>
                     : kCycle<kSkyBlue, kOrange, kGreen, kPurple, kYellow, kBlue, kBrown>;
    case Ink::owner:
      return kCycle<0x4E79A7, 0xF1B04C, 0x76B7B2, 0xB07AA1, 0x8CD17D, kBrown, 0xA0CBE8, 0xD4A6C8, 0x499894, 0xC9B458,
                    0x7B6FD0, 0x2F4B7C>;
    case Ink::none:
    case Ink::ground: break;
  }
  static const std::array grounds{with_ramp(0xFAFAF8), with_ramp(0x14171C)};
  return std::span(grounds[is_dark ? 1 : 0]).first(ink == Ink::ground ? 1 + kRampSteps : 1);
}

Rgb rgb_of(Colour colour, bool is_dark) {
  const std::span<const Rgb> hues = hues_of(colour.ink, is_dark);
  return hues[static_cast<std::uint64_t>(colour.index) % hues.size()];
}

Colour ramp_colour(double share) {
  return {Ink::ground, 1 + std::lround(std::clamp(share, 0.0, 1.0) * (kRampSteps - 1))};
}

std::pair<double, double> dashes_of(const Shape& shape) {
  if (shape.form == Form::series && shape.size > 0) return {shape.size, 3};
  // A wide band needs short dashes to be recognised as dashed.
  const double unit = std::min(shape.stroke_width, 2.5);
  return {4 * unit, 3 * unit};
}

Rgb tint_of(Rgb hue, bool is_dark) { return mixed(rgb_of({Ink::surface}, is_dark), hue, 0.2); }

Rgb readable(Rgb hue, bool is_dark) {
  const Rgb tint = tint_of(hue, is_dark);
  while (contrast(hue, tint) < 4.5) hue = mixed(hue, is_dark ? kWhite : 0, 0.08);
  return hue;
}

Rgb text_on(Rgb fill) { return contrast(fill, kNearBlack) > contrast(fill, kWhite) ? kNearBlack : kWhite; }

Rgb text_rgb_of(const Shape& shape, bool is_dark) {
  const bool is_on_fill =
      shape.form != Form::label && shape.fill.ink != Ink::none && shape.fill.opacity > 0.6 && !shape.is_hatched;
  const Ink ink = shape.text_colour.ink;
  if (is_on_fill && ink == Ink::text) return text_on(rgb_of(shape.fill, is_dark));
  const Rgb hue = rgb_of(shape.text_colour, is_dark);
  return ink == Ink::text || ink == Ink::surface || ink == Ink::ground ? hue : readable(hue, is_dark);
}

Ink ink_of(Standing standing) {
  switch (standing) {
    case Standing::serving: return Ink::serving;
    case Standing::in_charge: return Ink::in_charge;
    case Standing::undecided: return Ink::undecided;
    case Standing::refusing: return Ink::refusing;
    case Standing::down: break;
  }
  return Ink::down;
}

Ink ink_of(Tone tone) {
  switch (tone) {
    case Tone::plain: return Ink::quiet;
    case Tone::in_charge: return Ink::in_charge;
    case Tone::serving: return Ink::serving;
    case Tone::undecided: return Ink::undecided;
    case Tone::failing:
    case Tone::fault: return Ink::refusing;
    case Tone::slow: return Ink::slow;
    case Tone::down:
    case Tone::paused: break;
  }
  return Ink::down;
}

}  // namespace orrery::picture
