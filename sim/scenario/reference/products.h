// What `describe` and the manual say of the real products that a model follows.
#pragma once

#include <string>

#include <fmt/format.h>

#include "parts/kit/node_kind.h"

namespace orrery::reference {

inline std::string scope_of(const FollowedProduct& product) {
  return fmt::format("{}Checked against: {}. Not modelled: {}",
                     product.setting.empty() ? "" : fmt::format("With `{}`. ", product.setting), product.checked,
                     product.not_modelled);
}

}  // namespace orrery::reference
