// The harms and the untested faults of a result in JSON.
#pragma once

#include "run/result.h"

namespace orrery {

void add_harms_json(const RunResult& result, nlohmann::ordered_json& json);
// The rest of the result must have been read. It throws if the JSON is malformed.
void read_harms_json(const nlohmann::ordered_json& json, RunResult& result);

}  // namespace orrery
