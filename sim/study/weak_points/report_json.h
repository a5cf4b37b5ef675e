// A report as JSON, which the window and the page also draw. docs/repair/remedies.md describes the keys.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "study/weak_points/report.h"

namespace orrery::weak_points {

nlohmann::ordered_json report_json(const Report& report);

// The positions of the cells in each row of the matrix. A zone or a surge has one cell, which spans the columns.
std::vector<std::vector<std::size_t>> rows_of(const Report& report);

}  // namespace orrery::weak_points
