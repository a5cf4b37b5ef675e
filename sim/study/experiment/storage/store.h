// The results of an experiment: one SQLite database, with a row for each run and one for each figure of it. Whatever a
// batch has finished is in it at once, so that a batch that was ended anyhow goes on where it was. A database that is
// concluded depends on what it holds alone, never on the order in which that came.
#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "study/experiment/experiment.h"
#include "study/experiment/storage/results_database.h"
#include "study/experiment/storage/stored_batch.h"

namespace orrery::experiment {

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

// What became of the runs of a part.
struct Merged {
  std::uint64_t taken = 0;
  std::uint64_t known = 0;             // already stored
  std::uint64_t other_seeds = 0;       // stored, but not among the experiment's seeds
  std::uint64_t incomplete = 0;        // stored, but without one of the experiment's measures
  std::uint64_t aborted = 0;           // left out, to be run again
  std::uint64_t unusable = 0;          // of other levels, inputs or versions
  std::set<std::string> reasons = {};  // why those are unusable, as clauses
  std::size_t parts = 1;               // N of its --part K/N
};

// Members other than open() throw SqliteError.
class Store {
 public:
  // For the results of an experiment in a folder, which is made where there is none; results of earlier batches stay.
  // Nobody else can write there meanwhile. The error is one line.
  static tl::expected<Store, std::string> open(const std::filesystem::path& folder, const Experiment& experiment,
                                               const Invocation& invocation = {});
  // A store that can only be read.
  Store(ResultsReader reader, const StoredBatch& batch);
  Store(Store&&) noexcept;
  Store& operator=(Store&&) = delete;
  ~Store();

  // By position in `seeds`: whether the run is stored with all its data, or was aborted since the store was opened.
  // A run that an earlier batch aborted, for lack of memory for example, is not finished. Nor is one whose outage
  // was judged with another target.
  std::vector<bool> finished(std::size_t level, const Seeds& seeds) const;
  // Of a run that is kept already, its figures are put in place.
  void add(const Trial& trial);
  // Copies the runs of the same levels from another folder, which is only read. The error names the folder.
  Merged merge(const std::filesystem::path& folder, const Experiment& experiment, bool takes_aborted = false);
  // Records that the folder's report now shows this experiment, so that its level names lead to its runs.
  void mark_reported(const Experiment& experiment, const nlohmann::ordered_json& answers);
  // Puts everything in order. Afterwards nothing can be added.
  void conclude();

  // Why stored runs with the same settings are not reused.
  std::vector<std::string> notes() const;

  // Of all runs of a level within the seeds, by seed.
  std::vector<KeptRun> runs(std::size_t level, const Seeds& seeds) const;
  // Of those that gave one.
  std::vector<SeedFigure> figures(std::size_t level, std::size_t measure, const Seeds& seeds) const;
  // The samples of all these runs, each at the middle of its bucket.
  Histogram histogram(std::size_t level, std::size_t measure, const Seeds& seeds) const;
  // Of all these runs together. Results of earlier releases have none.
  std::vector<Diagnosis> diagnoses(std::size_t level, const Seeds& seeds) const;

 private:
  class Impl;
  explicit Store(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace orrery::experiment
