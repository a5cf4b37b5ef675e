#include "study/experiment/storage/older_results.h"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/text/replace.h"
#include "base/text/words.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/migration/migration.h"
#include "scenario/migration/stored_names.h"
#include "study/experiment/planning/values.h"
#include "study/experiment/storage/experiment_json.h"
#include "study/experiment/storage/results_database.h"
#include "study/experiment/storage/stored_batch.h"
#include "study/experiment/storage/stored_levels.h"

namespace orrery::experiment {

namespace {

using migration::Override;

// The first column of each row. The rows are read first, so that the caller can change them.
std::vector<std::string> texts_of(const Database& database, const std::string& query) {
  std::vector<std::string> texts;
  for (Statement rows(database, query); rows.step();) texts.emplace_back(rows.text(0));
  return texts;
}

template <class Migrate>
void migrate_column(Database& database, std::string_view table, std::string_view column, const Migrate& migrate) {
  if (!has_table(database, table)) return;
  Statement update(database, fmt::format("UPDATE OR IGNORE {0} SET {1} = ? WHERE {1} = ?", table, column));
  for (const std::string& text : texts_of(database, fmt::format("SELECT DISTINCT {} FROM {}", column, table)))
    if (const std::string migrated = migrate(text); migrated != text) update.bind(1, migrated).bind(2, text).run();
}

// The end of `current` that has as many keys as `name`, which was the end of the same path.
std::string short_name_in(const std::string& current, const std::string& name) {
  const std::vector<std::string_view> keys = parts_between(current, ".");
  const std::size_t count = std::min(keys.size(), parts_between(name, ".").size());
  return fmt::format("{}", fmt::join(std::span(keys).last(count), "."));
}

class NameMigration {
 public:
  explicit NameMigration(Database& database) : database_(database) {}

  void run() {
    migrate_batch();
    std::vector<std::int64_t> levels;
    for (Statement rows(database_, "SELECT level FROM levels"); rows.step();) levels.push_back(rows.number(0));
    for (const std::int64_t level : levels) {
      migrate_settings(level);
      if (has_table(database_, "level_factors")) migrate_factors(level);
    }
    const std::vector<std::string> measures = texts_of(database_, "SELECT name FROM measures");
    migrate_column(database_, "measures", "name", migration::migrated_words);
    if (has_table(database_, "histogram_runs"))
      migrate_column(database_, "measures", "histogram_label", [&](const std::string& label) {
        const bool is_text = std::ranges::count(measures, std::string(kHistogramPrefix) + label) > 0;
        return is_text ? migration::migrated_words(label) : label;
      });
    migrate_column(database_, "runs", "why",
                   [](const std::string& why) { return migration::migrated_sentence(migration::migrated_words(why)); });
    migrate_column(database_, "diagnoses", "kind",
                   [](const std::string& kind) { return migration::current_name(migration::NameKind::metric, kind); });
    migrate_column(database_, "diagnoses", "subject", [&](const std::string& subject) {
      if (groups_.contains(subject)) return subject;
      return std::ranges::count(measures, subject) > 0 ? migration::migrated_words(subject)
                                                       : migration::migrated_sentence(subject);
    });
    if (has_table(database_, "diagnoses")) merge_invariants();
  }

 private:
  // Several old invariants have one name now. A run keeps the worst of their states, with the sum of its counts.
  void merge_invariants() {
    constexpr std::string_view kRank =
        "instr(',not_exercised,held,not_checked,expected_violations,violations,', ',' || {}.kind || ',')";
    const std::string own = fmt::format(kRank, "diagnoses"), other = fmt::format(kRank, "other");
    const std::string old_rows = fmt::format("FROM diagnoses WHERE subject = ?1 AND {} > 0", own);
    Statement add(database_, fmt::format("INSERT INTO diagnoses SELECT level, seed, kind, ?2, value {} "
                                         "ON CONFLICT DO UPDATE SET value = value + excluded.value",
                                         old_rows));
    Statement remove(database_, "DELETE " + old_rows);
    for (const migration::Rename& rename : migration::renames()) {
      if (rename.kind != migration::NameKind::invariant) continue;
      add.bind(1, rename.old_name).bind(2, rename.name).run();
      remove.bind(1, rename.old_name).run();
    }
    Statement(database_, fmt::format("DELETE FROM diagnoses WHERE {0} > 0 AND EXISTS (SELECT 1 FROM diagnoses AS other "
                                     "WHERE (other.level, other.seed, other.subject) = (diagnoses.level, "
                                     "diagnoses.seed, diagnoses.subject) AND {1} > {0})",
                                     own, other))
        .run();
  }

  // The tree of a level's scenario, as it was stored.
  const YamlNode& scenario_at(std::int64_t level) {
    const std::int64_t number = database_.number(fmt::format("SELECT scenario FROM levels WHERE level = {}", level));
    const auto [known, is_new] = scenarios_.try_emplace(number);
    if (!is_new) return known->second;
    const std::string text = database_.text(fmt::format("SELECT text FROM scenarios WHERE scenario = {}", number));
    known->second = parse_map(text).value_or(empty_map());
    if (const YamlNode* system = child(known->second, "system"))
      for (const YamlEntry& group : system->entries) groups_.insert(group.key);
    return known->second;
  }

  void migrate_settings(std::int64_t level) {
    const std::string variant = database_.text(fmt::format("SELECT variant FROM levels WHERE level = {}", level));
    const std::vector<Override> stored = read_overrides(database_, level);
    const std::vector<Override> migrated = migration::migrated_overrides(scenario_at(level), stored, variant);
    if (migrated != stored) write_overrides(database_, level, migrated);
  }

  void migrate_factors(std::int64_t level) {
    std::vector<Override> factors;
    Statement rows(database_, "SELECT path, value FROM level_factors WHERE level = ?");
    for (rows.bind(1, level); rows.step();) factors.emplace_back(rows.text(0), rows.text(1));
    for (const Override& stored : factors) {
      const auto [path, value] = migration::migrated_override(scenario_at(level), stored);
      if (path == stored.first && value == stored.second) continue;
      Statement update(
          database_,
          "UPDATE OR REPLACE level_factors SET path = ?, value = ?, number = ? WHERE level = ? AND path = ?");
      update.bind(1, path).bind(2, value).bind(4, level).bind(5, stored.first);
      if (const auto base = base_value(value, path)) update.bind(3, base->number);
      update.run();
      if (path != stored.first && paths_.insert(stored.first).second) rename_columns(stored.first, path);
    }
  }

  // A view has up to two columns for each factor: "PATH" and "PATH [UNIT]".
  void rename_columns(const std::string& from, const std::string& to) {
    for (const char* view : {"results", "histograms"})
      for (const auto& [open, close] : {std::pair{"'", "'"}, {"\"", "\""}, {"\"", " ["}})
        edit_view(database_, view, open + from + close, open + to + close);
  }

  void migrate_batch() {
    auto batch = read_batch(database_);
    if (!batch) return;
    Experiment& experiment = batch->experiment;
    std::string& command = batch->invocation.command;
    for (std::size_t i = 0; i < experiment.paths.size(); ++i) migrate_varied(*batch, i);
    for (const Override& stored : read_overrides(database_, batch->levels.front())) {
      const auto [path, value] = migration::migrated_override(scenario_at(batch->levels.front()), stored);
      command = value == stored.second
                    ? replaced_all(command, fmt::format("{}=", stored.first), fmt::format("{}=", path))
                    : replaced_all(command, fmt::format("--set {}={}", stored.first, stored.second),
                                   fmt::format("--set {}={}", path, value));
    }
    for (Measure& measure : experiment.measures) {
      if (std::string(kHistogramPrefix) + measure.histogram_label == measure.text)
        measure.histogram_label = migration::migrated_words(measure.histogram_label);
      command = replaced_all(command, measure.text, migration::migrated_words(measure.text));
      migrate_measure(measure.text, measure.name);
    }
    for (Objective& objective : experiment.tuning.objectives)
      if (objective.measure) migrate_measure(objective.text, objective.name);
    for (Condition& condition : experiment.target)
      condition.invariants = migration::current_name(migration::NameKind::invariant, condition.invariants);
    for (TriedLevel& tried : experiment.tuning.tried) tried.error = migration::migrated_sentence(tried.error);
    const std::string json = experiment_json(experiment), migrated = migration::migrated_sentence(command);
    Statement(database_, "UPDATE batch SET experiment = ?, command = ?").bind(1, json).bind(2, migrated).run();
  }

  // Unless the user has chosen the name, it is the text with spaces.
  static void migrate_measure(std::string& text, std::string& name) {
    const std::string migrated = migration::migrated_words(text);
    if (name == replaced_all(text, "_", " ")) name = replaced_all(migrated, "_", " ");
    text = migrated;
  }

  void migrate_varied(StoredBatch& batch, std::size_t position) {
    Experiment& experiment = batch.experiment;
    const std::string stored = experiment.paths[position];
    std::string& path = experiment.paths[position];
    const auto migrate_value = [&](std::int64_t level, std::string& value) {
      std::tie(path, value) = migration::migrated_override(scenario_at(level), {stored, value});
    };
    for (std::size_t i = 0; i < batch.levels.size(); ++i)
      migrate_value(batch.levels[i], experiment.levels[i].values[position]);
    for (Dimension& factor : experiment.factors) {
      if (factor.path != stored) continue;
      const std::string option = fmt::format("{}={}", stored, fmt::join(factor.values, ","));
      for (std::string& value : factor.values) migrate_value(batch.levels.front(), value);
      factor.path = path;
      if (!factor.is_named) factor.name = short_name_in(path, factor.name);
      batch.invocation.command =
          replaced_all(batch.invocation.command, option, fmt::format("{}={}", path, fmt::join(factor.values, ",")));
    }
    if (std::vector<std::string>& names = experiment.tuning.names; !names.empty() && stored.ends_with(names[position]))
      names[position] = short_name_in(path, names[position]);
  }

  Database& database_;
  std::map<std::int64_t, YamlNode> scenarios_;  // by their number
  std::set<std::string> groups_;                // of those scenarios
  std::set<std::string> paths_;                 // whose columns are renamed
};

}  // namespace

void migrate_names(Database& database) { NameMigration(database).run(); }

}  // namespace orrery::experiment
