#include "run/run_file/cut_copy.h"

#include <filesystem>

#include <fmt/format.h>

#include "run/run_file/format.h"
#include "run/run_file/sqlite.h"

namespace orrery::run_file {

tl::expected<RunFile, std::string> cut_copy(const RunFile& file, RecordId last, Instant time, const std::string& path) {
  std::error_code error;
  std::filesystem::copy_file(file.path(), path, std::filesystem::copy_options::overwrite_existing, error);
  if (error) return tl::unexpected(fmt::format("{} cannot be written: {}", path, error.message()));
  Database copy(path, Database::Mode::create);
  const auto event = static_cast<std::uint64_t>(last);
  copy.execute("PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; BEGIN");
  copy.execute(copy.number("PRAGMA user_version") == kPackedVersion
                   ? fmt::format("UPDATE blocks SET last = {0} WHERE last > {0}", event)
                   : fmt::format("DELETE FROM events WHERE id > {0}; DELETE FROM timers WHERE event > {0}", event));
  copy.execute(fmt::format(R"(
        DELETE FROM operations WHERE invoked > {0};
        UPDATE operations SET ended = NULL, took = NULL, outcome = 'open', result = NULL WHERE ended > {0};
        DELETE FROM notes WHERE event > {0};
        DELETE FROM keyframes WHERE event > {0};
        DELETE FROM keyframe_messages WHERE event > {0};
        DELETE FROM violations WHERE event > {0};
        DELETE FROM metrics; DELETE FROM expectations; DELETE FROM invariants;
        DELETE FROM meta WHERE key IN ('result', 'fingerprint');
        REPLACE INTO meta VALUES ('records', {0}), ('end', {1}), ('state', '{2}');
        COMMIT)",
                           event, time.nanoseconds(), kBrokenOff));
  return RunFile::open(path);
}

}  // namespace orrery::run_file
