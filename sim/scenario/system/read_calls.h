// Whom a group calls, and with which policies: `calls:`.
#pragma once

#include <vector>

#include "scenario/language/fields.h"
#include "scenario/language/references.h"
#include "scenario/scenario.h"

namespace orrery {

// `fields` are the group's; `groups` are all that the scenario names, the group itself among them. A target must be of
// a kind that answers requests; one whose kind is not known is not held against the call.
void read_calls(LoadContext& load, const Fields& fields, const std::vector<const YamlEntry*>& groups, Group& group);
// Adds the derived calls (derived_settings.h) to a group without `calls`. Its settings must be valid.
void add_derived_calls(LoadContext& load, const YamlEntry& entry, const std::vector<const YamlEntry*>& groups,
                       Group& group);

// Reports each call whose balance is `own` where the two groups have different numbers of instances.
// Also checks the policies that name instances (host_settings.h).
void check_own(LoadContext& load, const std::vector<const YamlEntry*>& groups, const std::vector<KnownGroup>& known);

}  // namespace orrery
