// Writes JSON keys and SQL or CSV columns under their aliases too (patterns/aliases.h). Aliases come last, so that
// existing columns keep their positions.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "run_file/sqlite.h"

namespace orrery {

// `json` is one document, either on one line or indented by two spaces.
std::string with_key_aliases(std::string json);

// Adds the alias columns that the tables and views lack. They are computed and take no space.
void add_column_aliases(Database& database);

// Filters the text of one CSV file. Each call takes whole rows; the first row is the header.
class CsvAliases {
 public:
  explicit CsvAliases(std::string_view file) : file_(file) {}
  std::string operator()(std::string_view rows);

 private:
  std::string extra_fields(const std::vector<std::string_view>& fields);

  std::string file_;
  std::optional<std::vector<std::size_t>> repeated_;  // column positions; unset before the header
};

}  // namespace orrery
