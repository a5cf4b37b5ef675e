// The results of an experiment: one SQLite database, with a row for each run and one for each figure of it. Whatever a
// batch has finished is in it at once, so that a batch that was ended anyhow goes on where it was. A database that is
// concluded depends on what it holds alone, never on the order in which that came.
#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <tl/expected.hpp>

#include "experiment/experiment.h"
#include "run_file/sqlite.h"

namespace orrery::experiment {

// SQLite's application_id: "Orrx". Its user_version is the version of the format.
inline constexpr std::int32_t kApplicationId = 0x4f727278;
inline constexpr std::int32_t kVersion = 1;
inline constexpr std::string_view kResultsFile = "results.sqlite";

// What is kept of a run apart from its figures.
struct KeptRun {
  std::uint64_t seed = 0;
  Trial::Outcome outcome = Trial::Outcome::held;
  std::string why, fingerprint;
};
struct SeedFigure {
  std::uint64_t seed = 0;
  double figure = 0;  // infinite: what was waited for never came
};

class Store {
 public:
  // For the results of an experiment in a folder, which is made where there is none; results of earlier batches stay.
  // Nobody else can write there meanwhile. The error is one line.
  static tl::expected<Store, std::string> open(const std::filesystem::path& folder, const Experiment& experiment);
  Store(Store&&) noexcept;
  Store& operator=(Store&&) = delete;
  ~Store();

  // Whether a run of the seed is kept with all measures, or as one that broke off; by position in `seeds`.
  std::vector<bool> finished(std::size_t level, const Seeds& seeds) const;
  // Of a run that is kept already, its figures are put in place.
  void add(const Trial& trial);
  // Takes over the runs of the same experiment that lie in another folder. Throws SqliteError, also where none do.
  void merge(const std::filesystem::path& folder, const Experiment& experiment);
  // Puts everything in order. Afterwards nothing can be added.
  void conclude();

  // What the user should know about stored runs: those that are not reused, and those from other versions of Orrery.
  std::vector<std::string> notes() const;

  // Of all runs of a level within the seeds, by seed.
  std::vector<KeptRun> runs(std::size_t level, const Seeds& seeds) const;
  // Of those that gave one.
  std::vector<SeedFigure> figures(std::size_t level, std::size_t measure, const Seeds& seeds) const;

 private:
  class Impl;
  explicit Store(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

// A run as it was recorded, with all that is needed to run it again.
struct Recorded {
  std::string scenario, text;  // its name, and the whole file
  std::string variant;
  std::vector<std::pair<std::string, std::string>> settings;
  KeptRun run;
  std::string version = {};  // of the Orrery that recorded the run
};
// From the results in a folder; `level` may be empty where there is only one. The error is one line.
tl::expected<Recorded, std::string> find_recorded(const std::filesystem::path& folder, const std::string& level,
                                                  std::uint64_t seed);

}  // namespace orrery::experiment
