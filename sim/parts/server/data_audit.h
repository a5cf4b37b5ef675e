// The setting `data_audit` of a service: it records what it stores, so that a checker can compare values.
#pragma once

#include "base/core/parameters.h"

namespace orrery {

inline bool is_audited(const ParameterValues& values) {
  return values.has("data_audit") && values.boolean("data_audit");
}

}  // namespace orrery
