// A partition in plain words, for the headline.
#pragma once

#include <string>

#include "presentation/cards/generic_content.h"

namespace orrery::scene {

// The fault cuts both ways between two different sides.
std::string partition_sentence(const CardInput& input, const gui::FaultSpan& fault);

}  // namespace orrery::scene
