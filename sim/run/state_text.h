// The value of a field of a node's state, as a reader wants it.
#pragma once

#include <cstdint>
#include <string>

#include "base/core/field_values.h"
#include "base/core/sink.h"

namespace orrery {

// "leader", "server-2", "nobody", "3". `info.names` must be set.
std::string state_text(const RunInfo& info, std::int64_t value, ValueType type);
// The new value in a Record of kind `state`.
std::string state_text(const RunInfo& info, const Record& change);
std::string field_text(const RunInfo& info, const FieldValue& field);

// "900 B", "64 KiB", "256 MiB", "1.5 GiB"
std::string memory_text(std::int64_t bytes);

}  // namespace orrery
