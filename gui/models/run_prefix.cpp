#include "models/run_prefix.h"

#include <cstdint>
#include <filesystem>

#include <fmt/format.h>

#include "run_file/sqlite.h"

namespace orrery::gui {

void writeRunPrefix(const std::string& source, const std::string& target, RecordId last, Instant end) {
  std::error_code error;
  std::filesystem::copy_file(source, target, error);
  if (error) throw SqliteError::damage(fmt::format("it cannot be copied: {}", error.message()));
  Database(target, Database::Mode::create)
      .execute(fmt::format(R"(PRAGMA journal_mode = OFF;
PRAGMA synchronous = OFF;
BEGIN;
DELETE FROM events WHERE id > {0};
DELETE FROM operations WHERE invoked > {0};
UPDATE operations SET ended = NULL, took = NULL, outcome = 'open', result = NULL WHERE ended > {0};
DELETE FROM notes WHERE event > {0};
DELETE FROM timers WHERE event > {0};
DELETE FROM violations WHERE event > {0};
DELETE FROM keyframes WHERE event > {0};
DELETE FROM keyframe_messages WHERE event > {0};
DELETE FROM metrics;
DELETE FROM expectations;
DELETE FROM meta WHERE key IN ('result', 'fingerprint');
REPLACE INTO meta VALUES ('state', 'recording'), ('records', {0}), ('end', {1});
COMMIT;)",
                           static_cast<std::uint64_t>(last), end.nanoseconds()));
}

}  // namespace orrery::gui
