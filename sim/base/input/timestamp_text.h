// Dates and times as logs and exports write them.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include <tl/expected.hpp>

namespace orrery {

struct LogTime {
  enum class Kind : std::uint8_t {
    elapsed,      // since the start of the recording
    time_of_day,  // since midnight
    local,        // since 1970 in an unknown time zone
    universal,    // since 1970 in UTC
  };
  Kind kind = Kind::elapsed;
  std::int64_t nanoseconds = 0;
};

// True if the text is meant as a date or a time of day rather than as a number.
bool looks_like_timestamp(std::string_view text);

// ISO 8601 and RFC 3339 (2024-03-01T12:00:00.5+01:00, also with a space or a decimal comma), the Common Log Format
// ([01/Mar/2024:12:00:00 +0100]), or a time of day (12:00:00.5). Errors are reasons.
tl::expected<LogTime, std::string> read_timestamp(std::string_view text);

}  // namespace orrery
