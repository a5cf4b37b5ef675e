// The admin commands that a scenario's nodes accept, from the offers in the registry, and its rolling updates.
#pragma once

#include <vector>

#include "engine/faults/command_offers.h"
#include "study/fuzz/draft.h"

namespace orrery::fuzz {

struct Command {
  Fault fault = {};  // validated, with all its options; it needs an id and a time
  CommandRisk risk = CommandRisk::none;
};

// `scenario` is the loaded draft.
std::vector<Command> commands_of(const Draft& draft, const Scenario& scenario);

}  // namespace orrery::fuzz
