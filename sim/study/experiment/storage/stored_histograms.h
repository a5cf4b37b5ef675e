// The histograms of runs in a results database. Everything here throws SqliteError.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "parts/kit/histogram.h"
#include "run/run_file/sqlite.h"

namespace orrery::experiment {

// The measure and the level are numbers of the database.
struct HistogramKey {
  std::int64_t measure = 0, level = 0;
  std::uint64_t seed = 0;
};

void write_histogram(Database& database, const HistogramKey& key, const std::vector<HistogramBucket>& buckets);
// Nothing if the run kept none.
std::optional<std::vector<HistogramBucket>> read_histogram(const Database& database, const HistogramKey& key);

}  // namespace orrery::experiment
