// Which handler a health probe runs, and which ones it may run.
#pragma once

#include <string>
#include <string_view>

#include "base/core/name.h"

namespace orrery {

class ParameterValues;
struct GroupSpec;

// The handler that is named `GET PATH`, PATH, or else like the path's last segment; empty if the group has none.
Name handler_of_path(const GroupSpec& server, std::string_view path);

// For a proxy with these values: the group that its health checks ask, and the handler that they run, if any.
const GroupSpec& checked_group(const ParameterValues& values);
Name operation_of_checks(const ParameterValues& values);

// Why a probe of the group cannot run the operation; empty if it can. A probe is in no history, so it must not write.
std::string probe_operation_error(const GroupSpec& server, Name operation);

}  // namespace orrery
