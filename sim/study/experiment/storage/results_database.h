// The format of results.sqlite: its schema, the migration of older formats, and the checks of a file before it is used.
// Everything here throws SqliteError.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>

#include "run/run_file/sqlite.h"
#include "study/experiment/catalog.h"
#include "study/experiment/experiment.h"
#include "study/experiment/inputs.h"

namespace orrery::experiment {

// The version of the format, which is SQLite's user_version.
inline constexpr std::int32_t kVersion = 3;

// Creates the schema in an empty database; checks and migrates any other.
void prepare_results(Database& database, const std::filesystem::path& folder);
// Adds the tables, columns and views that files of this format from earlier releases lack.
void extend_schema(Database& database);
bool has_table(const Database& database, std::string_view name);
// Replaces a part of the view's definition, wherever it has that part.
void edit_view(Database& database, std::string_view view, std::string_view part, std::string_view replacement);

// A checked database in the current format. The file is not changed: an older format is migrated in a copy.
struct ResultsReader {
  // `results` is the database or its folder.
  explicit ResultsReader(const std::filesystem::path& results);

  output::ScratchFolder scratch;
  Database database;
};

// Copies all pages, including those still in the write-ahead log, to a new file.
void copy_database(const Database& from, const std::filesystem::path& to);

Trial::Outcome outcome_from(std::string_view text);
// The version of Orrery that recorded a run.
std::string recorded_version(const Database& database, std::int64_t level, std::uint64_t seed);
// One line that names the file.
std::string results_error(const std::filesystem::path& results, const SqliteError& error);

}  // namespace orrery::experiment
