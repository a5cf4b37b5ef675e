// Ways to split cases in time, and tests of whether they suit. Each case must have a call.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "bridges/trace_import/model/cases.h"

namespace orrery::trace_import::model {

Cases single_calls_of(const Case& one);

// A new round begins with each stage that returns to the first callee.
Cases rounds_of(const Case& one);
// Whether rounds repeat, and mostly call the same callees.
bool is_loop(const Cases& cases);
// Splits each case before its first callee that only last rounds have. Empty if few cases have such a rest.
std::vector<Cases> loops_and_rests_of(const Cases& cases);

// The leading stages that call the same callees, and the rest.
Cases head_and_rest_of(const Case& one);
bool have_common_head(const std::vector<Cases>& pieces_by_case);

// A label that occurs once in each case, and often separates two calls of another callee.
std::optional<std::int64_t> landmark_of(const Cases& cases, const Labels& labels);
// The stages before the first one with the label, that stage, and the rest.
Cases pieces_around(const Case& one, std::int64_t label);

// Whether the cases with several calls mostly have a call open from their first to their last.
bool are_concurrent(const Cases& cases);

}  // namespace orrery::trace_import::model
