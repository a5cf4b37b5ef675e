// Unpacks gzip files, such as rotated logs.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include <tl/expected.hpp>

namespace orrery {

inline bool is_gzip(std::string_view bytes) { return bytes.starts_with("\x1F\x8B"); }

// The content of all members, if it has at most `limit` bytes. Errors are reasons.
tl::expected<std::string, std::string> gunzip(std::string_view bytes, std::size_t limit);

}  // namespace orrery
