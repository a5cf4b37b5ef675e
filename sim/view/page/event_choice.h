// Chooses the events that a page stores, so that its size does not grow with the length of the run.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "view/page/source.h"

namespace orrery::page {

// Ranges of positions that are stored whole, from the first to after the last.
using Passages = std::map<std::int64_t, std::int64_t>;

// In a run of more than `most_events`, they lie around narrated events and at even intervals.
Passages passages_of(const Source& source);

// The narrated events and their causal chains.
std::set<RecordId> narrated_causes(const Source& source);

// By position: the passages, the changes that make the nodes' state exact in them, faults and the `required` events.
std::vector<bool> choose_events(const Source& source, const std::set<RecordId>& required);

}  // namespace orrery::page
