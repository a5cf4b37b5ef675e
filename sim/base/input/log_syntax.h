// Turns logs that are not CSV into tables: access logs, JSON lines, JMeter's XML and printed percentiles.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/input/table.h"

namespace orrery {

enum class LogSyntax : std::uint8_t { table, access_log, haproxy_log, json_lines, xml, percentiles };

struct ConvertedLog {
  LogSyntax syntax = LogSyntax::table;
  Table table;
  std::vector<int> skipped_lines = {};  // that are not entries of the log
};

// Nothing if the text has none of these syntaxes. `name` is the file's name in errors.
Read<std::optional<ConvertedLog>> convert_log(const std::string& name, std::string_view text);

}  // namespace orrery
