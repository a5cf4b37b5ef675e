// What the roles promise. A broken promise is harm, whether or not a client is there to see it.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "parts/kit/node_kind.h"

namespace orrery {

enum class Promise : std::uint8_t { answer, one_leader, finished_work, effect_once, job_runs };

std::string_view promise_name(Promise promise);  // "one_leader"
std::string_view promise_text(Promise promise);  // "A group with a leader has exactly one"
// They follow from the kind's roles.
std::vector<Promise> promises_of(const NodeKind& kind);

}  // namespace orrery
