#include "study/experiment/storage/stored_histograms.h"

#include "study/experiment/storage/results_database.h"

namespace orrery::experiment {

namespace {

Statement keyed_statement(const Database& database, const HistogramKey& key, std::string_view sql) {
  Statement statement(database, sql);
  statement.bind(1, key.measure).bind(2, key.level).bind(3, static_cast<std::int64_t>(key.seed));
  return statement;
}

}  // namespace

void write_histogram(Database& database, const HistogramKey& key, const std::vector<HistogramBucket>& buckets) {
  keyed_statement(database, key, "INSERT OR IGNORE INTO histogram_runs VALUES (?,?,?)").run();
  keyed_statement(database, key, "DELETE FROM histogram_buckets WHERE (measure, level, seed) = (?,?,?)").run();
  Statement insert = keyed_statement(database, key, "INSERT INTO histogram_buckets VALUES (?,?,?,?,?,?)");
  for (const auto& [low, high, count] : buckets)
    insert.bind(4, low).bind(5, high).bind(6, static_cast<std::int64_t>(count)).run();
}

std::optional<std::vector<HistogramBucket>> read_histogram(const Database& database, const HistogramKey& key) {
  constexpr std::int64_t kCountMax = std::int64_t{1} << 36;  // far more than a run can reach; keeps sums in range
  if (!has_table(database, "histogram_runs") ||
      !keyed_statement(database, key, "SELECT 1 FROM histogram_runs WHERE (measure, level, seed) = (?,?,?)").step())
    return std::nullopt;
  Statement rows = keyed_statement(
      database, key, "SELECT low, high, count FROM histogram_buckets WHERE (measure, level, seed) = (?,?,?)");
  std::vector<HistogramBucket> buckets;
  while (rows.step()) {
    const std::int64_t low = rows.number(0), high = rows.number(1), count = rows.number(2);
    if (low < 0 || high < low || count < 1 || count > kCountMax) throw SqliteError::damage("a histogram is invalid");
    buckets.push_back({low, high, static_cast<std::uint64_t>(count)});
  }
  return buckets;
}

}  // namespace orrery::experiment
