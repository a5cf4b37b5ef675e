// Everything that has a name in Orrery, collected from the glossary and from the declarations.
#pragma once

#include <string_view>
#include <vector>

#include "base/core/form.h"
#include "parts/kit/node_kind.h"
#include "scenario/library.h"
#include "scenario/reference/entry.h"

namespace orrery::reference {

// The owner of the call policies, as in `call.retry.backoff`.
inline constexpr std::string_view kCallOwner = "call";

// The entries compiled into the program, by category. Scenarios and experiments are files and are not included.
const std::vector<Entry>& catalog();
Entries entries_of(Category category);
Entries entries_of(Category category, std::string_view owner);
// The pattern whose folder declares the entry; nullptr for general entries.
const Entry* pattern_of(const Entry& entry);

struct KindSettings {
  Entries main, other;
};
KindSettings settings_of(const NodeKind& kind);

// The value type with this name, such as `arrivals`; nullptr if there is none.
const Forms* find_forms(std::string_view name);

Entry scenario_entry(const LibraryEntry& scenario);
// Reads the scenario library on the first call.
const std::vector<Entry>& library_scenarios();

}  // namespace orrery::reference
