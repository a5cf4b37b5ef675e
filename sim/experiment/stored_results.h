// Reads a results database without the scenario's files and without writing to its folder.
#pragma once

#include <filesystem>
#include <string>

#include <tl/expected.hpp>

#include "experiment/experiment.h"
#include "experiment/store.h"

namespace orrery::experiment {

struct StoredResults {
  Experiment experiment;  // `orrery rerun --level` accepts its level names
  Store store;            // read-only
  std::string command;    // for write_report(); empty in a database of format 1
};

// The batch that the folder's report shows or, without a report, the batch that was started last. `results` is the
// folder or its database. The error is one line.
tl::expected<StoredResults, std::string> open_results(const std::filesystem::path& results);

// Copies the database into `folder`, which is created if necessary, and writes the report there. Refuses a folder that
// already holds results. The error is one line.
tl::expected<void, std::string> save_results(const std::filesystem::path& results, const std::filesystem::path& folder);

}  // namespace orrery::experiment
