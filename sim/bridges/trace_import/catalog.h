// Recognises trace files. Every program links this file, so it depends on none of the readers.
#pragma once

#include <string>
#include <string_view>

namespace orrery::trace_import {

// True if a file that begins with these bytes holds traces in a supported format. 4 kB are usually enough.
bool looks_like_traces(std::string_view first_bytes);
// Whether it is a regular file that begins like traces.
bool is_trace_file(const std::string& path);
// The path of a shipped recording such as `traces/hotrod`, unless a file has that name. Otherwise `name` itself.
std::string trace_file_path(const std::string& name);

}  // namespace orrery::trace_import
