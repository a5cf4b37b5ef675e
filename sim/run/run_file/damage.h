// Detects damage in a run file that SQLite itself reads without complaint. Everything here throws SqliteError.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "base/core/recoverable_checks.h"
#include "run/run_file/sqlite.h"

namespace orrery::run_file {

// The integer in a column, which must lie in [least, most]. `what` names it in the error: "the time of a note".
std::int64_t integer_within(const Statement& row, int column, std::int64_t least, std::int64_t most,
                            std::string_view what);

// Reports an integer that is absent, or not in [least, most].
[[noreturn]] void throw_outside(std::optional<std::int64_t> value, std::int64_t least, std::int64_t most,
                                std::string_view what);

// The name of a node, group or kind. Exporters write such names unquoted, so they consist of letters, digits
// and "-_" only.
std::string_view identifier_from(const Statement& row, int column);

// Whether the text is valid JSON and shallow enough for functions that recurse into it.
bool is_sound_json(std::string_view text);

[[noreturn]] void throw_inconsistent(const FailedCheck& failed);

// Runs code that relies on the events being those of a real run, such as the metrics or the narration.
template <class Body>
auto interpreting(Body body) {
  const RecoverableChecks recoverable;
  try {
    return body();
  } catch (const FailedCheck& failed) {
    throw_inconsistent(failed);
  }
}

}  // namespace orrery::run_file
