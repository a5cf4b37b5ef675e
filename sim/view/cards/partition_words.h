// A partition in plain words, for the headline.
#pragma once

#include <string>

#include "view/cards/generic_content.h"

namespace orrery::scene {

// The fault cuts both ways between two different sides.
std::string partition_sentence(const CardInput& input, const view::FaultSpan& fault);

}  // namespace orrery::scene
