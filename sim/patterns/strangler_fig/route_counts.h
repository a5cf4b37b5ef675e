// The requests of a facade, by where they went and how their responses compared. Metrics and pictures read them.
#pragma once

#include <cstdint>

#include "base/core/record.h"
#include "patterns/strangler_fig/strangler_events.h"

namespace orrery::strangler {

struct RouteCounts {
  std::uint32_t to_old = 0, to_new = 0;
  std::uint32_t wrong = 0;                   // responses that users got from the new service
  std::uint32_t failed = 0;                  // users' requests to it; only a reader that knows the stage counts them
  std::uint32_t compared = 0, differed = 0;  // differed <= compared
  std::uint32_t controls = 0, noisy = 0;     // the old system's responses against its own; noisy <= controls

  // Takes any event of a facade.
  void add(const Record& event) {
    if (kToOld.is(event)) {
      ++to_old;
    } else if (kToNew.is(event)) {
      ++to_new;
    } else if (kWronglyAnswered.is(event)) {
      ++wrong;
    } else if (const auto responses = kCompared.in(event)) {
      ++compared;
      differed += responses->is_different ? 1 : 0;
    } else if (const auto control = kNoiseCompared.in(event)) {
      ++controls;
      noisy += control->is_different ? 1 : 0;
    }
  }
  RouteCounts operator-(const RouteCounts& other) const {
    return {to_old - other.to_old,     to_new - other.to_new,     wrong - other.wrong,       failed - other.failed,
            compared - other.compared, differed - other.differed, controls - other.controls, noisy - other.noisy};
  }
  std::uint32_t requests() const { return to_old + to_new; }
  double new_share() const { return to_new == 0 ? 0 : static_cast<double>(to_new) / requests(); }
};

}  // namespace orrery::strangler
