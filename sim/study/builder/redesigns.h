// Patterns that change what a system does, such as its operations or its kind of store. A move must not, so these are
// not in the catalogue and are never a remedy.
#pragma once

#include <span>
#include <string_view>

#include "study/builder/system_builder.h"

namespace orrery::builder {

struct Redesign {
  std::string_view id, name;
  std::string_view result;      // "three Raft servers"
  bool replacesTarget = false;  // so the target must use no other group
  // Entries of `system`; the first takes the call. TARGET is the called group, COPY its settings, CALL the policies of
  // a new call to it, and <name> a free name.
  std::string_view groups;
  std::string_view groupsWithData = {};             // if a target that holds data needs others
  std::string_view mix = "{ get: 50%, put: 50% }";  // for the clients whose operations no longer fit
};

std::span<const Redesign> redesigns();
// Fails if it would add an error to the scenario.
EditedText withRedesign(const SystemBuilder& system, const Redesign& redesign, const GroupLink& call);

}  // namespace orrery::builder
