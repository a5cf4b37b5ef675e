// Finds catalog entries by name, and follows the links between them. Names match as defined in words.h.
#pragma once

#include <string>
#include <string_view>

#include "scenario/reference/entry.h"

namespace orrery::reference {

// The entries with this name or synonym. A member also matches as OWNER.PATH and by the end of its path.
Entries named(std::string_view name);

// The meanings of what a user typed. In addition to named(), it accepts qualifiers ("metric:lag",
// "sharding:term:rebalance"), a product's name in front ("Kafka consumer group"), a generic word at the end
// ("saga pattern"), a value ("acks=all"), and a product setting with a longer or shorter prefix.
Entries lookup(std::string_view query);

// A query for which lookup() selects this entry: its name, qualified as far as necessary.
std::string qualified_name(const Entry& entry);

// The entry that a name in the `see` list of `from` refers to; nullptr for a scenario id or an unknown name.
const Entry* resolve(const Entry& from, std::string_view name);

// The glossary entries that a term means in a scenario: those of the scenario's patterns, if they define it.
Entries term_meanings(const Entry& scenario, std::string_view term);

// The library's scenarios that declare the term or are listed in its `see`. Those about this term come first.
Entries scenarios_of(const Entry& term);

}  // namespace orrery::reference
