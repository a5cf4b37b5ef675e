// What `describe` and the manual say of a preset.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "patterns/presets.h"

namespace orrery::reference {

using NamedTexts = std::vector<std::pair<std::string, std::string>>;

// "on kind etcd"
std::string preset_place(const Preset& preset);
// Its help, its units and what it does not model.
std::string preset_help(const Preset& preset);
// The product's settings, with their defaults and what they set.
NamedTexts product_setting_rows(const Preset& preset);
// The values of the kind's settings that no single product setting stands for.
NamedTexts preset_value_rows(const Preset& preset);

inline constexpr std::string_view kWithoutPreset =
    "Without a preset, the defaults are simplified and many timers are shortened for teaching, so a run does not "
    "predict the real product.";

}  // namespace orrery::reference
