#include "study/experiment/storage/stored_batch.h"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/output/digest.h"
#include "scenario/library.h"
#include "scenario/loader.h"
#include "study/experiment/storage/experiment_json.h"
#include "study/experiment/storage/results_database.h"
#include "study/experiment/storage/stored_levels.h"

namespace orrery::experiment {

namespace {

// The latest first.
std::vector<std::pair<std::int64_t, std::string>> level_names(const Database& database) {
  std::vector<std::pair<std::int64_t, std::string>> names;
  for (Statement rows(database, "SELECT level, name FROM levels ORDER BY level DESC"); rows.step();)
    names.emplace_back(rows.number(0), rows.text(1));
  return names;
}

// Whether two levels are one configuration, recorded by two versions of Orrery. A shipped scenario is part of the
// version, so its text may differ. Format 1 has no record of the version or of the input files.
bool differ_in_version_only(Database& database, std::int64_t earlier, std::int64_t later) {
  const auto program = [&](std::int64_t level) {
    return database.text(fmt::format("SELECT program FROM level_keys WHERE level = {}", level));
  };
  if (program(earlier) == program(later)) return false;
  const auto inputs = [&](std::int64_t level) {
    return database.text(fmt::format(
        "SELECT group_concat(digest) FROM (SELECT digest FROM inputs WHERE level = {} ORDER BY platform, name)",
        level));
  };
  Scenario a, b;
  read_scenario(database, earlier, a);
  read_scenario(database, later, b);
  if (a.variant != b.variant || a.overrides != b.overrides) return false;
  std::error_code ignored;
  if (a.name == b.name && !std::filesystem::exists(a.name, ignored) && find_scenario(a.name)) return true;
  const auto definition = [](const Scenario& one) { return ParsedScenario({one.source, {}, {}, {}}).definition(); };
  return (a.source == b.source || definition(a) == definition(b)) &&
         (program(earlier).empty() || inputs(earlier) == inputs(later));
}

// The view `results` keeps one row for each name, seed and measure: a run that a later level of the same name has
// repeated is shown under the name with a suffix.
void mark_repeated_runs(Database& database) {
  for (const char* view : {"results", "histograms"})
    edit_view(database, view, "levels.name AS level", R"(levels.name || CASE WHEN EXISTS (
    SELECT 1 FROM levels AS later JOIN runs AS again USING (level)
    WHERE later.name = levels.name AND later.level > levels.level AND again.seed = figures.seed
  ) THEN ' (#' || levels.level || ')' ELSE '' END AS level)");
}

// A later level keeps its name against an earlier one, and a level of the batch against both. Levels that differ only
// in the version of Orrery share their name.
void rename_levels(Database& database, const std::map<std::int64_t, std::string>& of_batch) {
  std::map<std::string, std::int64_t> holders;
  for (const auto& [level, name] : of_batch) holders.emplace(name, level);
  bool is_any_shared = false;
  Statement rename(database, "UPDATE levels SET name = ? WHERE level = ?");
  for (const auto& [level, name] : level_names(database)) {
    std::string renamed = name;
    if (const auto own = of_batch.find(level); own != of_batch.end())
      renamed = own->second;
    else if (const auto [holder, is_free] = holders.emplace(name, level); is_free)
      continue;
    else if (differ_in_version_only(database, level, holder->second))
      is_any_shared = true;
    else
      renamed = suffixed_name(name, level);
    if (renamed != name) rename.bind(1, renamed).bind(2, level).run();
  }
  if (is_any_shared) mark_repeated_runs(database);
}

std::vector<Measure> stored_measures(const Database& database, std::int64_t level) {
  Statement rows(database,
                 "SELECT name, unit FROM measures WHERE "
                 "EXISTS (SELECT 1 FROM figures WHERE figures.measure = measures.measure AND level = ?1) OR "
                 "NOT EXISTS (SELECT 1 FROM figures WHERE level = ?1) ORDER BY measure");
  rows.bind(1, level);
  std::vector<Measure> measures;
  while (rows.step()) {
    Measure& measure = measures.emplace_back();
    measure.text = measure.name = rows.text(0);
    std::ranges::replace(measure.name, '_', ' ');
    measure.unit = unit_from(rows.text(1));
    measure.is_quotient = measure.text.find(" per ") != std::string::npos;
  }
  return measures;
}

struct RunSet {
  std::set<std::int64_t> levels;
  std::set<std::uint64_t> seeds;
};

// The runs whose fingerprint is in the table; all runs if there are none.
RunSet listed_runs(const Database& database, std::string_view table) {
  constexpr std::size_t kFingerprintDigits = 32;
  std::set<std::string_view> fields;
  for (std::size_t begin = 0, end = 0; begin < table.size(); begin = end + 1) {
    end = std::min(table.find_first_of(",\n", begin), table.size());
    if (end - begin == kFingerprintDigits) fields.insert(table.substr(begin, kFingerprintDigits));
  }
  RunSet listed, all;
  for (Statement rows(database, "SELECT level, seed, fingerprint FROM runs"); rows.step();) {
    RunSet& runs = fields.contains(rows.text(2)) ? listed : all;
    runs.levels.insert(rows.number(0));
    if (runs.seeds.size() < kMaxSeeds) runs.seeds.insert(static_cast<std::uint64_t>(rows.number(1)));
  }
  return listed.levels.empty() ? all : listed;
}

}  // namespace

std::string suffixed_name(const std::string& name, std::int64_t level) { return fmt::format("{} (#{})", name, level); }

void write_batch(Database& database, const Experiment& experiment, const std::vector<std::int64_t>& levels,
                 const Invocation& invocation, bool is_reported) {
  database.execute("DELETE FROM batch; DELETE FROM batch_levels");
  const std::string json = experiment_json(experiment);
  Statement row(database, "INSERT INTO batch VALUES (1,?,?,?,?,?)");
  row.bind(1, invocation.subject).bind(2, invocation.command).bind(3, static_cast<std::int64_t>(invocation.parts));
  row.bind(4, std::int64_t{is_reported}).bind(5, json).run();
  Statement add(database, "INSERT INTO batch_levels VALUES (?,?,?)");
  std::map<std::int64_t, std::string> names;
  for (std::size_t i = 0; i < levels.size(); ++i) {
    add.bind(1, static_cast<std::int64_t>(i + 1)).bind(2, levels[i]).bind(3, experiment.levels[i].name).run();
    names.emplace(levels[i], experiment.levels[i].name);
  }
  rename_levels(database, names);
}

void write_answers(Database& database, const nlohmann::ordered_json& answers) {
  for (const auto& table : answers.items()) {
    database.execute("DROP TABLE IF EXISTS batch_" + table.key());
    if (table.value().empty()) continue;
    std::vector<std::string> columns;
    for (const auto& cell : table.value().front().items()) columns.push_back(cell.key());
    database.execute(fmt::format("CREATE TABLE batch_{} ({})", table.key(), fmt::join(columns, ", ")));
    Statement insert(database,
                     fmt::format("INSERT INTO batch_{} VALUES (:{})", table.key(), fmt::join(columns, ", :")));
    for (const auto& row : table.value()) {
      int column = 0;
      for (const auto& cell : row) {
        insert.bind_null(++column);
        if (cell.is_string()) insert.bind(column, cell.get_ref<const std::string&>());
        if (cell.is_boolean()) insert.bind(column, std::int64_t{cell.get<bool>()});
        if (cell.is_number()) insert.bind(column, cell.get<double>());
      }
      insert.run();
    }
  }
}

std::optional<StoredBatch> read_batch(Database& database) {
  Statement row(database, "SELECT subject, command, parts, experiment FROM batch");
  if (!row.step()) return std::nullopt;
  auto experiment = experiment_from_json(row.text(3));
  if (!experiment) throw SqliteError::damage("the description of the batch is invalid");
  StoredBatch batch{*std::move(experiment), {}, {std::string(row.text(0)), std::string(row.text(1))}};
  batch.invocation.parts = static_cast<std::size_t>(std::max<std::int64_t>(row.number(2), 1));
  Statement levels(database, "SELECT level, name FROM batch_levels ORDER BY position");
  for (Level& level : batch.experiment.levels) {
    if (!levels.step()) throw SqliteError::damage("a level of the batch is missing");
    batch.levels.push_back(levels.number(0));
    level.name = levels.text(1);
    read_scenario(database, levels.number(0), level.scenario);
  }
  return batch;
}

void infer_batch(Database& database, const std::filesystem::path& folder) {
  const RunSet runs = listed_runs(database, output::file_content(folder / "runs.csv").value_or(""));
  Experiment experiment;
  std::vector<std::int64_t> levels;
  std::set<std::string> names;
  for (const auto& [level, name] : level_names(database)) {
    if (!runs.levels.contains(level) || !names.insert(name).second) continue;
    levels.push_back(level);
    experiment.levels.push_back({name, {name}, {}});
  }
  if (levels.empty()) return;
  std::ranges::reverse(levels);
  std::ranges::reverse(experiment.levels);
  std::vector<SeedRange> seeds;
  seeds.reserve(runs.seeds.size());
  for (const std::uint64_t seed : runs.seeds) seeds.push_back({seed, seed});
  experiment.seeds = Seeds(seeds);
  experiment.measures = stored_measures(database, levels.back());
  if (experiment.measures.empty()) throw SqliteError::damage("the runs have no measures");
  Level& last = experiment.levels.back();
  read_scenario(database, levels.back(), last.scenario);
  experiment.title = last.scenario.name;
  experiment.name = std::filesystem::path(last.scenario.name).stem().string();
  const auto& settings = last.scenario.overrides;
  if (levels.size() == 1 && last.name == kDefaultLevel)
    last.values.clear();
  else if (!settings.empty() && settings.back().second == last.name)
    experiment.paths = {settings.back().first};
  else
    experiment.paths = {last.name == last.scenario.variant ? "variant" : "setting"};
  write_batch(database, experiment, levels, {}, true);
}

}  // namespace orrery::experiment
