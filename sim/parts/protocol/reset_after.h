// The settings of kinds whose products close a silent connection sooner than the kernel does.
#pragma once

#include <string_view>

#include "base/core/parameters.h"

namespace orrery {

constexpr Parameter reset_after_setting(std::string_view default_text) {
  return {"reset_after", ParameterType::duration, default_text, "1ms..24h",
          "Time without a successful delivery after which any connection of an instance is closed, as by a heartbeat. "
          "The network's reset_after applies if it is shorter"};
}

inline constexpr Parameter kPeerResetAfter{
    "peer_reset_after", ParameterType::duration, "none", "1ms..24h",
    "Time without a successful delivery after which a connection within the group is closed. The network's "
    "reset_after applies if it is shorter"};

}  // namespace orrery
