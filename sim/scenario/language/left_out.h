// Settings of a product or a manifest that could affect a result, but are not modelled. A scenario is refused unless
// the group lists them in `left_out`, and its runs then name them in a caveat.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "scenario/language/fields.h"

namespace orrery {

struct Caveat;

inline constexpr std::string_view kLeftOut = "left_out";

struct LeftOut {
  std::vector<Caveat> caveats;
  // The place of each name in a `left_out`, with an error if no setting needs it. Another variant may need it.
  std::vector<std::pair<Place, std::string>> names;
};

// Refuses or accepts each of LoadContext::unmodelled. Call it after all changes, which can also set `left_out`.
LeftOut check_left_out(LoadContext& load, const YamlNode& root);

}  // namespace orrery
