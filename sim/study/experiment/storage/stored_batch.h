// The batch that a results database describes: the one that its report shows or, without a report, the latest.
// Everything here throws SqliteError.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "run/run_file/sqlite.h"
#include "study/experiment/experiment.h"

namespace orrery::experiment {

// How a batch was started.
struct Invocation {
  std::string subject = {};  // see subject_of()
  std::string command = {};
  std::size_t parts = 1;  // N of --part K/N
};

struct StoredBatch {
  // Its levels are not loaded: their scenarios have only a name, source, variant and overrides, and they have no
  // inputs.
  Experiment experiment;
  std::vector<std::int64_t> levels;  // their numbers in the database
  Invocation invocation;
};

// Also gives the levels their names in the table `levels`; other levels with those names get a suffix, unless
// they differ only in the version of Orrery.
void write_batch(Database& database, const Experiment& experiment, const std::vector<std::int64_t>& levels,
                 const Invocation& invocation, bool is_reported);
// Replaces the table batch_NAME for each table of answer_tables(); one without rows is removed.
void write_answers(Database& database, const nlohmann::ordered_json& answers);
// Nothing if no batch was stored.
std::optional<StoredBatch> read_batch(Database& database);
// Format 1 has no record of a batch. Takes the levels and seeds of the runs in the folder's runs.csv or, without that,
// of all runs; of two levels with one name, the later.
void infer_batch(Database& database, const std::filesystem::path& folder);

// The name of a level whose own name another level has.
std::string suffixed_name(const std::string& name, std::int64_t level);

}  // namespace orrery::experiment
