// The scenario's claim: the one figure that it is about, over the time of a run.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "core/time.h"

namespace orrery::scene {

struct Claim {
  std::string name = {};  // of its line: the variant's title. A comparison replaces it by the run's name
  Instant end = {};
  std::vector<std::optional<double>> values = {};
};

// Reads a whole run by a connection of its own, so any thread can call it. `like`: measures the figure of this claim,
// for another variant or branch. `goes_on` can end it. The error is one line.
tl::expected<Claim, std::string> read_claim(const std::string& run_file, const Claim* like = nullptr,
                                            const std::function<bool()>& goes_on = {});

}  // namespace orrery::scene
