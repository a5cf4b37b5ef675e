// Travelling back: what an entity was after each of its events, and what it would have been had one of them been
// another. The state is made by the function that command handlers use, and by no other.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "parts/data/commit_history.h"

namespace orrery {

// One event of the past, as it was not.
struct Alteration {
  std::int64_t version = 0;
  std::optional<std::int64_t> value = {};  // what it says instead; nothing: it never happened
};

struct TravelStep {
  Commit commit;
  std::string state;          // after it: "balance 40"
  std::string fault;          // what no entity may come to, and this one did; mostly empty
  std::string altered_state;  // after it with the alteration; empty where there is none
};

// The steps of one stream, from the first event on. `log` is what was recorded up to the moment travelled to.
std::vector<TravelStep> travel(std::span<const Commit> log, std::int64_t key,
                               const std::optional<Alteration>& alteration = {});

}  // namespace orrery
