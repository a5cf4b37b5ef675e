// The cells of a map of limits, read from the `limits` of a report.
#pragma once

#include <cstddef>
#include <string>

#include "screens/part.h"
#include "screens/report.h"

namespace orrery::screens {

// The report need not have the cell, or even its map, yet.
struct LimitCell {
  const Json& limits;
  std::size_t map, load, length;

  const Json& json() const;
  bool has_run() const;
  // It has the user's own load and fault.
  bool is_scripted() const;
  // "At 150/s, pause of 4 s", or "Load shedding at 150/s, pause of 4 s". `remedy` is empty for the design.
  std::string name(const std::string& remedy) const;
  // Without an action. A cell without a result is blank until the report is final.
  Part part(const std::string& remedy, bool is_final) const;
};

// What the axes and the marks mean.
std::string limits_legend(const Json& limits);

}  // namespace orrery::screens
