#include "study/experiment/storage/stored_factors.h"

#include <fmt/format.h>

#include "study/experiment/planning/numeric_factors.h"
#include "study/experiment/planning/values.h"
#include "study/experiment/storage/results_database.h"

namespace orrery::experiment {

namespace {

constexpr const char* kFactorsSchema = R"(
CREATE TABLE IF NOT EXISTS level_factors ( -- the value of each varied setting at each level
  level INTEGER NOT NULL REFERENCES levels,
  path TEXT NOT NULL,              -- 'system.user.arrivals.rate'
  value TEXT NOT NULL,             -- '120/min'
  number REAL,                     -- 2; NULL unless the value is a quantity
  unit TEXT,                       -- ns, bytes, fraction, per second, bytes per second, number
  PRIMARY KEY (level, path)
) WITHOUT ROWID
)";

// An SQL string or identifier. A view cannot have bound parameters.
std::string sql_quoted(std::string_view text, char quote) {
  std::string out(1, quote);
  for (const char c : text) out.append(c == quote ? 2 : 1, c);
  return out + quote;
}

void insert_factor(Statement& insert, std::int64_t level, std::string_view path, std::string_view value) {
  insert.bind(1, level).bind(2, path).bind(3, value).bind_null(4).bind_null(5);
  if (const auto base = base_value(value, path)) insert.bind(4, base->number).bind(5, base->unit);
  insert.run();
}

// Appends a column to the views that lack it. It shows `field` of the row of level_factors that meets `condition`.
void add_factor_column(Database& database, const std::string& name, std::string_view field,
                       const std::string& condition) {
  constexpr const char* kHasColumn = "SELECT 1 FROM pragma_table_info(?) WHERE name = ? COLLATE NOCASE";
  for (const auto& [view, from] : {std::pair<std::string_view, std::string_view>{"results", "\n  FROM figures JOIN"},
                                   {"histograms", "\n  FROM histogram_buckets JOIN"}}) {
    if (Statement(database, kHasColumn).bind(1, view).bind(2, name).step()) continue;
    edit_view(database, view, from,
              fmt::format(",\n    (SELECT {} FROM level_factors WHERE level = levels.level AND {}) AS {}{}", field,
                          condition, sql_quoted(name, '"'), from));
  }
}

}  // namespace

void write_factors(Database& database, const Experiment& experiment, const std::vector<std::int64_t>& levels) {
  database.execute(kFactorsSchema);
  for (std::size_t i = 0; i < experiment.paths.size(); ++i) {
    const std::string& path = experiment.paths[i];
    Statement insert(database, "INSERT OR REPLACE INTO level_factors VALUES (?,?,?,?,?)");
    // These include levels that the report omits, such as those of a search or of an earlier batch.
    Statement settings(database,
                       "SELECT level, value, position FROM settings WHERE path = ?1 UNION ALL "
                       "SELECT level, variant, 0 FROM levels WHERE ?1 = 'variant' AND variant != '' ORDER BY position");
    for (settings.bind(1, path); settings.step();) insert_factor(insert, settings.number(0), path, settings.text(1));
    for (std::size_t level = 0; level < levels.size(); ++level)
      insert_factor(insert, levels[level], path, experiment.levels[level].values[i]);
    add_factor_column(database, path, "value", "path = " + sql_quoted(path, '\''));
  }
  for (const NumericFactor& factor : numeric_factors(experiment))
    add_factor_column(database, factor.column(), "number",
                      fmt::format("path = {} AND unit = '{}'", sql_quoted(factor.path, '\''), factor.unit));
}

}  // namespace orrery::experiment
