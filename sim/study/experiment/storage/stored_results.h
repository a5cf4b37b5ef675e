// Reads a results database without the scenario's files and without writing to its folder.
#pragma once

#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include <tl/expected.hpp>

#include "study/experiment/experiment.h"
#include "study/experiment/storage/store.h"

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

// The experiment of open_results() with its scenarios loaded, ready to run. They read copies of their input files in
// `copies`. The error is one line.
tl::expected<Experiment, std::string> load_stored_experiment(const std::filesystem::path& results,
                                                             output::ScratchFolder& copies);

// A run as it was recorded, with all that is needed to run it again.
struct Recorded {
  std::string scenario, text;  // its name, and the whole file
  std::string variant;
  std::vector<std::pair<std::string, std::string>> settings;
  KeptRun run;
  std::string version = {};  // of the Orrery that recorded the run
  std::vector<InputFile> inputs = {};
};
// `level` names a level of the batch of open_results(), or else any stored level; it may be empty if that batch has
// only one. The error is one line.
tl::expected<Recorded, std::string> find_recorded(const std::filesystem::path& results, const std::string& level,
                                                  std::uint64_t seed);

}  // namespace orrery::experiment
