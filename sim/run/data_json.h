// The ledger's report in a result's JSON.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "parts/metrics/data_report.h"

namespace orrery {

nlohmann::ordered_json data_json(const DataReport& report);
// Throws as nlohmann::json does.
DataReport data_from(const nlohmann::ordered_json& json);

}  // namespace orrery
