// How the start screen introduces each pattern: a question and a small picture.
#pragma once

#include <string_view>
#include <vector>

#include "view/picture.h"

namespace orrery::picture {

struct Emblem {
  std::string_view pattern, question;
  Diagram picture;
};

// In the order of the start screen.
const std::vector<Emblem>& emblems();
// nullptr if the pattern has none.
const Emblem* emblem_of(std::string_view pattern);

}  // namespace orrery::picture
