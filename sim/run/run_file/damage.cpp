#include "run/run_file/damage.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/json.h"

namespace orrery::run_file {

std::int64_t integer_within(const Statement& row, int column, std::int64_t least, std::int64_t most,
                            std::string_view what) {
  if (!row.is_integer(column)) {
    if (row.is_null(column)) throw_outside(std::nullopt, least, most, what);
    throw SqliteError::damage(fmt::format("{} is {}, not an integer", what, in_quotes(row.text(column))));
  }
  const std::int64_t value = row.number(column);
  if (value < least || value > most) throw_outside(value, least, most, what);
  return value;
}

void throw_outside(std::optional<std::int64_t> value, std::int64_t least, std::int64_t most, std::string_view what) {
  throw SqliteError::damage(value ? fmt::format("{} is {}, outside the range {} to {}", what, *value, least, most)
                                  : fmt::format("{} is missing", what));
}

std::string_view identifier_from(const Statement& row, int column) {
  const std::string_view text = row.text(column);
  const auto is_allowed = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' || c == '_';
  };
  if (text.empty() || !std::ranges::all_of(text, is_allowed))
    throw SqliteError::damage(fmt::format("{} is not a valid name", in_quotes(text)));
  return text;
}

bool is_sound_json(std::string_view text) {
  constexpr int kMaxDepth = 32;
  int depth = 0;
  bool in_string = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (c == '\0') return false;  // the parser would stop here and accept the rest
    if (c == '\\') ++at;
    if (c == '"') in_string = !in_string;
    if (in_string) continue;
    if (c == '[' || c == '{') ++depth;
    if (c == ']' || c == '}') --depth;
    if (depth > kMaxDepth) return false;
  }
  return is_json(text);
}

void throw_inconsistent(const FailedCheck& failed) {
  throw SqliteError::damage(fmt::format("its contents are inconsistent (expected {})", failed.what()));
}

}  // namespace orrery::run_file
