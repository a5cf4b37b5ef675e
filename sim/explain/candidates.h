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
  bool is_defect = false;      // it sets a share of failures to 0%, and so tests a cause instead of a remedy
  double bar = 1;              // the share of the harm that it must beat: for a pair, what its first half leaves
};

// The most promising first.
std::vector<Candidate> candidates_for(const Inquiry& inquiry, const Reruns& reruns);

}  // namespace orrery::explain
