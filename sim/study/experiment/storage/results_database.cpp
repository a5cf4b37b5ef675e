#include "study/experiment/storage/results_database.h"

#include <fmt/format.h>
#include <sqlite3.h>

#include "base/text/replace.h"
#include "run/run_file/versions.h"
#include "study/experiment/storage/older_results.h"
#include "study/experiment/storage/stored_batch.h"

namespace orrery::experiment {

namespace fs = std::filesystem;

namespace {

constexpr std::string_view kFormat1Schema = R"(
CREATE TABLE scenarios (
  scenario INTEGER PRIMARY KEY,
  name TEXT NOT NULL,              -- 'leader-election/leader-crash'
  text TEXT NOT NULL               -- the whole file, as it was run
);
CREATE TABLE levels (
  level INTEGER PRIMARY KEY,
  scenario INTEGER NOT NULL REFERENCES scenarios,
  variant TEXT NOT NULL,           -- '' where there is none
  name TEXT NOT NULL               -- '75ms..150ms'; '75ms..150ms (#3)' if another level has taken the name
);
CREATE TABLE settings (            -- overrides of each level, in command-line order
  level INTEGER NOT NULL REFERENCES levels,
  position INTEGER NOT NULL,
  path TEXT NOT NULL,              -- 'system.server.count'
  value TEXT NOT NULL,             -- '7'
  PRIMARY KEY (level, position)
) WITHOUT ROWID;
CREATE TABLE measures (
  measure INTEGER PRIMARY KEY,
  name TEXT NOT NULL UNIQUE,       -- 'p99 latency of client during 3s..10s'
  unit TEXT NOT NULL               -- ns, bytes, count, fraction, ratio, per second
);
CREATE TABLE runs (
  level INTEGER NOT NULL REFERENCES levels,
  seed INTEGER NOT NULL,
  outcome TEXT NOT NULL,           -- held, failed, undecided, unchecked; for an aborted run: refused, stopped, died
  why TEXT NOT NULL,               -- the failed check, or the reason for the abort
  fingerprint TEXT NOT NULL,       -- hash of all events; '' for an aborted run
  records INTEGER NOT NULL,        -- number of events
  PRIMARY KEY (level, seed)
) WITHOUT ROWID;
CREATE TABLE figures (
  measure INTEGER NOT NULL REFERENCES measures,
  level INTEGER NOT NULL REFERENCES levels,
  seed INTEGER NOT NULL,
  figure REAL,                     -- NULL: nothing was measured; infinite: the awaited event never occurred
  PRIMARY KEY (measure, level, seed)
) WITHOUT ROWID;
CREATE VIEW results AS             -- one row for each run and measure, with names resolved
  SELECT levels.name AS level, seed, measures.name AS measure, figure, unit, outcome, fingerprint
  FROM figures JOIN measures USING (measure) JOIN levels USING (level) JOIN runs USING (level, seed);
)";

// Format 2 only adds tables. Some files of format 1 already have `versions`.
constexpr std::string_view kFormat2Schema = R"(
CREATE TABLE IF NOT EXISTS versions (
  level INTEGER NOT NULL REFERENCES levels,
  seed INTEGER NOT NULL,
  version TEXT NOT NULL,           -- version of Orrery that recorded the run; no row: 0.1.0 (f0f4e28)
  PRIMARY KEY (level, seed)
) WITHOUT ROWID;
CREATE TABLE level_keys (          -- what the runs of a level depend on; no row for a level from format 1
  level INTEGER PRIMARY KEY REFERENCES levels,
  key TEXT NOT NULL,               -- digest of the columns below, the variant, the settings and the inputs
  definition TEXT NOT NULL,        -- digest of the scenario without its prose
  program TEXT NOT NULL,           -- version of Orrery
  is_judged INTEGER NOT NULL       -- whether expectations and invariants were checked
);
CREATE TABLE files (
  digest TEXT PRIMARY KEY,         -- XXH3-128 of the content
  content BLOB NOT NULL
);
CREATE TABLE inputs (              -- the files that each level reads
  level INTEGER NOT NULL REFERENCES levels,
  platform TEXT NOT NULL,          -- the platform file that names the file; '' if the scenario does
  name TEXT NOT NULL,              -- 'delays.csv'
  digest TEXT NOT NULL REFERENCES files,
  PRIMARY KEY (level, platform, name)
) WITHOUT ROWID;
CREATE TABLE batch (               -- one row: the batch of the report or, without a report, the latest batch
  batch INTEGER PRIMARY KEY,
  subject TEXT NOT NULL,           -- the scenario or experiment file
  command TEXT NOT NULL,
  parts INTEGER NOT NULL,          -- N of --part K/N
  is_reported INTEGER NOT NULL,
  experiment TEXT NOT NULL         -- JSON: title, factors, measures, seeds and published values
);
CREATE TABLE batch_levels (        -- the levels of that batch, in its order
  position INTEGER PRIMARY KEY,
  level INTEGER NOT NULL REFERENCES levels,
  name TEXT NOT NULL
);
)";

// Optional: a file gets these when a batch adds runs.
constexpr std::string_view kOptionalSchema = R"(
CREATE TABLE IF NOT EXISTS diagnoses ( -- what qualifies the figures of a run
  level INTEGER NOT NULL REFERENCES levels,
  seed INTEGER NOT NULL,
  kind TEXT NOT NULL,              -- utilization of a group, link_utilization, queue_growth per second, or left_out
  subject TEXT NOT NULL,           -- a group; of left_out, the measure that omits this share of failed requests
  value REAL NOT NULL,
  PRIMARY KEY (level, seed, kind, subject)
) WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS histogram_runs ( -- the runs that kept a histogram, which may be empty
  measure INTEGER NOT NULL REFERENCES measures, -- the p99 of the same samples
  level INTEGER NOT NULL REFERENCES levels,
  seed INTEGER NOT NULL,
  PRIMARY KEY (measure, level, seed)
) WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS histogram_buckets (
  measure INTEGER NOT NULL REFERENCES measures,
  level INTEGER NOT NULL REFERENCES levels,
  seed INTEGER NOT NULL,
  low INTEGER NOT NULL,            -- both bounds are included, and are the same in every run
  high INTEGER NOT NULL,
  count INTEGER NOT NULL,
  PRIMARY KEY (measure, level, seed, low)
) WITHOUT ROWID;
CREATE VIEW IF NOT EXISTS histograms AS -- one row for each run and bucket, with names resolved
  SELECT levels.name AS level, seed, substr(measures.name, instr(measures.name, ' ') + 1) AS histogram,
    histogram_label AS label, unit, low, high, count
  FROM histogram_buckets JOIN figures USING (measure, level, seed) JOIN measures USING (measure)
    JOIN levels USING (level);
)";

// The file's format.
std::int64_t check_format(Database& database) {
  if (database.number("PRAGMA application_id") != kApplicationId)
    throw SqliteError("not a results database; the file was not changed", 0);
  const std::int64_t format = database.number("PRAGMA user_version");
  if (format < 1 || format > kVersion)
    throw SqliteError(
        fmt::format("the results have format {}; this version of Orrery reads up to {}", format, kVersion), 0);
  return format;
}

// Afterwards readers can rely on the order of keys, the types of values and the references between tables.
void check_contents(Database& database, std::int64_t format) {
  const auto require_table = [&](const char* table) {
    if (!has_table(database, table)) throw SqliteError::damage(fmt::format("the table {} is missing", table));
  };
  for (const char* table : {"scenarios", "levels", "settings", "measures", "runs", "figures"}) require_table(table);
  if (format > 1)
    for (const char* table : {"versions", "level_keys", "files", "inputs", "batch", "batch_levels"})
      require_table(table);
  if (const std::string found = database.text("PRAGMA integrity_check(1)"); found != "ok")
    throw SqliteError::damage(found.substr(found.rfind('\n') + 1));
  for (const auto& [rows, problem] :
       {std::pair{"levels WHERE scenario NOT IN (SELECT scenario FROM scenarios)", "a level has no scenario"},
        {"runs WHERE typeof(seed) != 'integer' OR "
         "outcome NOT IN ('held', 'failed', 'undecided', 'unchecked', 'refused', 'stopped', 'died')",
         "a run has an invalid seed or outcome"},
        {"figures WHERE typeof(seed) != 'integer' OR typeof(figure) NOT IN ('real', 'null') OR figure = -9e999",
         "a figure is not a number"}})
    if (database.number(fmt::format("SELECT 1 FROM {}", rows)) != 0) throw SqliteError::damage(problem);
}

// Format 3 has the tables of format 2.
void migrate(Database& database, std::int64_t format, const fs::path& folder) {
  database.execute(fmt::format("BEGIN; PRAGMA user_version = {}", kVersion));
  if (format == 1) {
    database.execute(std::string(kFormat2Schema));
    infer_batch(database, folder);
  }
  migrate_names(database);
  database.execute("COMMIT");
}

fs::path results_file(const fs::path& results) {
  std::error_code ignored;
  return fs::is_directory(results, ignored) ? results / kResultsFile : results;
}

Database open_existing(const fs::path& results) {
  if (std::error_code ignored; !fs::is_regular_file(results_file(results), ignored))
    throw SqliteError("no such file", SQLITE_CANTOPEN);
  return {results_file(results), Database::Mode::read};
}

}  // namespace

bool has_table(const Database& database, std::string_view name) {
  return Statement(database, "SELECT 1 FROM sqlite_master WHERE type = 'table' AND name = ?").bind(1, name).step();
}

void edit_view(Database& database, std::string_view view, std::string_view part, std::string_view replacement) {
  const std::string sql =
      database.text(fmt::format("SELECT sql FROM sqlite_master WHERE type = 'view' AND name = '{}'", view));
  if (sql.contains(part)) database.execute(fmt::format("DROP VIEW {}; {}", view, replaced_all(sql, part, replacement)));
}

void extend_schema(Database& database) {
  if (database.number("SELECT 1 FROM pragma_table_info('measures') WHERE name = 'histogram_label'") == 0) {
    database.execute("ALTER TABLE measures ADD given_name TEXT; ALTER TABLE measures ADD histogram_label TEXT");
    edit_view(database, "results", "outcome, fingerprint",
              "outcome, fingerprint,\n    coalesce(given_name, measures.name) AS label");
  }
  database.execute(std::string(kOptionalSchema));
}

void prepare_results(Database& database, const fs::path& folder) {
  if (database.number("PRAGMA application_id") == 0 && database.number("SELECT count(*) FROM sqlite_master") == 0) {
    database.execute(fmt::format("BEGIN; PRAGMA application_id = {}; PRAGMA user_version = {};{}{}COMMIT;",
                                 kApplicationId, kVersion, kFormat1Schema, kFormat2Schema));
    return;
  }
  const std::int64_t format = check_format(database);
  check_contents(database, format);
  if (format < kVersion) migrate(database, format, folder);
}

ResultsReader::ResultsReader(const fs::path& results) : database(open_existing(results)) {
  const std::int64_t format = check_format(database);
  check_contents(database, format);
  if (format == kVersion) return;
  const auto copy = scratch.file(std::string(kResultsFile));
  if (!copy) throw SqliteError(copy.error(), 0);
  copy_database(database, *copy);
  database = Database(*copy, Database::Mode::create);
  migrate(database, format, results_file(results).parent_path());
}

void copy_database(const Database& from, const fs::path& to) {
  Database copy(to, Database::Mode::create);
  sqlite3_backup* const backup = sqlite3_backup_init(copy.handle(), "main", from.handle(), "main");
  const int result = backup == nullptr ? SQLITE_ERROR : sqlite3_backup_step(backup, -1);
  sqlite3_backup_finish(backup);
  if (result != SQLITE_DONE)
    throw SqliteError(fmt::format("cannot copy it to {}: {}", to.string(), sqlite3_errstr(result)), result);
  copy.execute("PRAGMA journal_mode = DELETE");
}

Trial::Outcome outcome_from(std::string_view text) {
  for (const auto outcome :
       {Trial::Outcome::held, Trial::Outcome::failed, Trial::Outcome::undecided, Trial::Outcome::unchecked,
        Trial::Outcome::refused, Trial::Outcome::stopped, Trial::Outcome::died})
    if (text == outcome_text(outcome)) return outcome;
  throw SqliteError::damage("a run has an invalid outcome");
}

std::string recorded_version(const Database& database, std::int64_t level, std::uint64_t seed) {
  Statement row(database, "SELECT version FROM versions WHERE level = ? AND seed = ?");
  row.bind(1, level).bind(2, static_cast<std::int64_t>(seed));
  return std::string(row.step() ? row.text(0) : run_file::kSecondRelease);
}

std::string results_error(const fs::path& results, const SqliteError& error) {
  const fs::path file = results_file(results);
  if (std::error_code ignored; !fs::exists(file, ignored) && std::string_view(error.what()) == "no such file")
    return fmt::format("there are no results in {}", results.string());
  if (error.is_damage())
    return fmt::format("{} is damaged or is not a results database: {}", file.string(), error.what());
  return fmt::format("{}: {}", file.string(), error.what());
}

}  // namespace orrery::experiment
