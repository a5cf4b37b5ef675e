// Ranked search, used by `orrery list --search`, the suggestions of `orrery describe` and the gallery.
#pragma once

#include <string>
#include <string_view>

#include "scenario/reference/entry.h"

namespace orrery::reference {

struct SearchResult {
  Entries hits;           // best first; ties keep the order of the candidates
  Entries meanings;       // lookup() of the query
  std::string corrected;  // the query that was used instead of a misspelt one; otherwise empty
};

// A candidate matches if each word of the query begins one of its words, or if the glossary links the query to it:
// "DLQ" finds the scenarios that declare "dead-letter queue", and "Paxos" those that contain the nearest node kind.
// With `is_tolerant`, the query may also be misspelt, or a question in everyday words.
SearchResult search(std::string_view query, const Entries& candidates, bool is_tolerant = true);

// What the start screens show for a query.
struct ScenarioSearch {
  std::string heading;
  std::string definitions;  // a line for each meaning of the query in the glossary
  Entries hits;
  Entries terms;  // the nearest that have scenarios; never empty if there is no hit
};
ScenarioSearch search_scenarios(std::string_view query);
// Among these scenarios only.
ScenarioSearch search_scenarios(std::string_view query, const Entries& scenarios);

}  // namespace orrery::reference
