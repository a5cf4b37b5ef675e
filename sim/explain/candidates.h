// The changes that may reduce a harm, from the safer values that settings declare (core/setting_effects.h).
#pragma once

#include "explain/inquiry.h"

namespace orrery::explain {

struct Candidate {
  enum class Promise : std::uint8_t { blamed, at_focus, before_focus, elsewhere };
  Promise promise;
  Overrides overrides;
  std::string text;            // "workers 32 at api"
  bool is_adjustment = false;  // of a number or duration that the group already has
};

// The most promising first.
std::vector<Candidate> candidates_for(const Inquiry& inquiry, const Reruns& reruns);

}  // namespace orrery::explain
