// When a group can have more instances, and what must grow with it.
#pragma once

#include "study/moves/draft.h"

namespace orrery::moves {

// The faults that hit a machine, and not the software that all instances share.
inline constexpr std::string_view kMachineFaults[] = {"crash", "kill", "pause", "isolate"};

// The group is an unreplicated table, so each instance is a separate store.
bool has_separate_stores(const GroupSpec& group);
// Another instance of the target, if there were one, could serve the same request.
bool may_go_elsewhere(const Link& call);
// The call is balanced over several such instances.
bool has_equal_endpoints(const Link& call);
// Sets the count of the group, and of the groups that are paired with it, such as sidecars. False if one cannot grow.
[[nodiscard]] bool set_count(Draft& draft, const Site& site, const GroupSpec& group, std::int64_t count);
// `crash: db` means one machine while db has one instance. If the change adds instances, it keeps that meaning.
void pin_machine_faults(const Site& site, Change& change);

}  // namespace orrery::moves
