// The places where a block or a connection fits, and the edit for each. Groups and faults are offered like patterns.
#pragma once

#include "study/builder/pattern_blocks.h"

namespace orrery::builder {

// A choice without a group is for the free stage. A fault is in force at about the time `shown`.
PatternChoices placementsOf(const SystemBuilder& system, const Block& block, Instant shown = {});
// To `target`, or to any group if that is empty. The group of each choice is the other end.
PatternChoices connectionsFrom(const SystemBuilder& system, const std::string& group, const std::string& target);
// Removes the part. If it is a group with a single call, its callers call that target instead, where this is valid.
EditedText withPartTakenOut(const SystemBuilder& system, const ScenarioPart& part);

}  // namespace orrery::builder
