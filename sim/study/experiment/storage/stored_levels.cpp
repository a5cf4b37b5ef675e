#include "study/experiment/storage/stored_levels.h"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/input/installation.h"
#include "base/output/digest.h"
#include "scenario/loader.h"
#include "study/experiment/storage/results_database.h"
#include "study/experiment/storage/stored_batch.h"

namespace orrery::experiment {

namespace {

// Length prefixes keep the concatenation unambiguous.
void append_field(std::string& text, std::string_view field) { text += fmt::format("{}:{}", field.size(), field); }

std::string settings_digest(std::string_view variant, const Overrides& overrides) {
  std::string text;
  append_field(text, variant);
  for (const auto& [path, value] : overrides) {
    append_field(text, path);
    append_field(text, value);
  }
  return output::digest_of(text);
}

}  // namespace

const std::string& program_identity() {
  static const std::string identity = [] {
    std::string version(program_version());
    if (!version.ends_with("-dirty)") && !version.ends_with("(unknown commit)")) return version;
    return fmt::format("{} build {}", version, output::file_digest(own_executable()).value_or("unknown").substr(0, 12));
  }();
  return identity;
}

std::vector<LevelKey> level_keys(const Experiment& experiment) {
  std::map<std::string_view, std::string> definitions;  // by scenario text
  std::vector<LevelKey> keys;
  keys.reserve(experiment.levels.size());
  for (const Level& level : experiment.levels) {
    const Scenario& scenario = level.scenario;
    const auto [definition, is_new] = definitions.try_emplace(scenario.source);
    if (is_new) definition->second = output::digest_of(ParsedScenario({scenario.source, {}, {}, {}}).definition());
    LevelKey key{{}, definition->second, settings_digest(scenario.variant, scenario.overrides), experiment.is_judged};
    std::string text = fmt::format("{} {} {} ", key.definition, key.settings, key.is_judged);
    append_field(text, program_identity());
    for (const InputFile& input : level.inputs)
      for (const std::string* field : {&input.platform, &input.name, &input.digest}) append_field(text, *field);
    key.digest = output::digest_of(text);
    keys.push_back(std::move(key));
  }
  return keys;
}

StoredLevels::StoredLevels(Database& database) : database_(database) {
  Statement rows(database,
                 "SELECT level, levels.name, variant, scenarios.name, key, definition, program, is_judged, "
                 "(SELECT seed FROM runs WHERE runs.level = levels.level LIMIT 1) "
                 "FROM levels JOIN scenarios USING (scenario) LEFT JOIN level_keys USING (level) ORDER BY level DESC");
  while (rows.step()) {
    const std::int64_t number = rows.number(0);
    names_.emplace(rows.text(1));
    if (!rows.is_null(4)) by_key_.emplace(rows.text(4), number);
    if (rows.is_null(8)) continue;
    const std::string program = rows.is_null(4)
                                    ? recorded_version(database, number, static_cast<std::uint64_t>(rows.number(8)))
                                    : std::string(rows.text(6));
    by_settings_.emplace(
        settings_digest(rows.text(2), read_overrides(database, number)),
        Row{number, std::string(rows.text(3)), std::string(rows.text(5)), program, rows.number(7) != 0});
  }
}

std::optional<std::int64_t> StoredLevels::find(const LevelKey& key) const {
  const auto found = by_key_.find(key.digest);
  return found == by_key_.end() ? std::nullopt : std::optional(found->second);
}

std::string StoredLevels::mismatch(const Level& level, const LevelKey& key) const {
  const auto file_name = [](const std::string& name) { return std::filesystem::path(name).filename(); };
  const auto [begin, end] = by_settings_.equal_range(key.settings);
  const auto found = std::find_if(begin, end, [&](const auto& entry) {
    return entry.second.definition == key.definition ||
           file_name(entry.second.scenario) == file_name(level.scenario.name);
  });
  if (found == end) return {};
  const Row& row = found->second;
  if (row.program != program_identity())
    return fmt::format("they were recorded by Orrery {}, and this is Orrery '{}'", in_quotes(row.program),
                       program_identity());
  if (row.definition.empty()) return "their input files were not recorded";
  if (row.definition != key.definition)
    return fmt::format("the settings or expectations of {} have changed", level.scenario.name);
  if (row.is_judged != key.is_judged) return fmt::format("they were run with `judged: {}`", row.is_judged);
  return changed_input(level, row.number);
}

std::string StoredLevels::changed_input(const Level& level, std::int64_t number) const {
  Statement same(database_, "SELECT 1 FROM inputs WHERE level = ? AND platform = ? AND name = ? AND digest = ?");
  for (const InputFile& input : level.inputs) {
    if (!same.bind(1, number).bind(2, input.platform).bind(3, input.name).bind(4, input.digest).step())
      return fmt::format("{} has changed", input.name);
    same.reset();
  }
  return "a file that they read is missing";
}

std::int64_t StoredLevels::scenario_number(const Scenario& scenario) {
  const auto [known, is_new] = scenarios_.try_emplace({scenario.name, scenario.source});
  if (!is_new) return known->second;
  Statement stored(database_, "SELECT scenario FROM scenarios WHERE name = ? AND text = ?");
  if (stored.bind(1, scenario.name).bind(2, scenario.source).step()) return known->second = stored.number(0);
  Statement(database_, "INSERT INTO scenarios (name, text) VALUES (?,?)")
      .bind(1, scenario.name)
      .bind(2, scenario.source)
      .run();
  return known->second = database_.number("SELECT last_insert_rowid()");
}

std::int64_t StoredLevels::add(const Level& level, const LevelKey& key) {
  const std::int64_t scenario = scenario_number(level.scenario);
  const std::int64_t number = database_.number("SELECT ifnull(max(level), 0) + 1 FROM levels");
  // A user who deletes a level by hand may leave its rows behind; the new level must not inherit them.
  for (const char* table : {"runs", "versions", "level_keys", "inputs"})
    database_.execute(fmt::format("DELETE FROM {} WHERE level = {}", table, number));
  database_.execute(
      fmt::format("DELETE FROM figures WHERE measure IN (SELECT measure FROM measures) AND level = {}", number));
  const std::string name = names_.insert(level.name).second ? level.name : suffixed_name(level.name, number);
  Statement row(database_, "INSERT INTO levels VALUES (?,?,?,?)");
  row.bind(1, number).bind(2, scenario).bind(3, level.scenario.variant).bind(4, name).run();
  Statement key_row(database_, "INSERT INTO level_keys VALUES (?,?,?,?,?)");
  key_row.bind(1, number).bind(2, key.digest).bind(3, key.definition).bind(4, program_identity());
  key_row.bind(5, std::int64_t{key.is_judged}).run();
  write_overrides(database_, number, level.scenario.overrides);
  Statement has_file(database_, "SELECT 1 FROM files WHERE digest = ?");
  Statement file(database_, "INSERT INTO files VALUES (?, CAST(? AS BLOB))");
  Statement use(database_, "INSERT INTO inputs VALUES (?,?,?,?)");
  for (const InputFile& input : level.inputs) {
    if (has_file.bind(1, input.digest).step())
      has_file.reset();
    else
      file.bind(1, input.digest).bind(2, *input.content).run();
    use.bind(1, number).bind(2, input.platform).bind(3, input.name).bind(4, input.digest).run();
  }
  by_key_.emplace(key.digest, number);
  return number;
}

void StoredLevels::update_scenario(std::int64_t number, const Scenario& scenario) {
  const std::int64_t row = scenario_number(scenario);
  Statement(database_, "UPDATE levels SET scenario = ? WHERE level = ?").bind(1, row).bind(2, number).run();
}

Overrides read_overrides(const Database& database, std::int64_t level) {
  Statement rows(database, "SELECT path, value FROM settings WHERE level = ? ORDER BY position");
  rows.bind(1, level);
  Overrides overrides;
  while (rows.step()) overrides.emplace_back(rows.text(0), rows.text(1));
  return overrides;
}

void write_overrides(Database& database, std::int64_t level, const Overrides& overrides) {
  database.execute(fmt::format("DELETE FROM settings WHERE level = {}", level));
  Statement setting(database, "INSERT INTO settings VALUES (?,?,?,?)");
  std::int64_t position = 0;
  for (const auto& [path, value] : overrides)
    setting.bind(1, level).bind(2, ++position).bind(3, path).bind(4, value).run();
}

void read_scenario(const Database& database, std::int64_t level, Scenario& scenario) {
  Statement row(database,
                "SELECT scenarios.name, text, variant FROM levels JOIN scenarios USING (scenario) WHERE level = ?");
  if (!row.bind(1, level).step()) throw SqliteError::damage("a level of the batch is missing");
  scenario.name = row.text(0);
  scenario.source = row.text(1);
  scenario.variant = row.text(2);
  scenario.overrides = read_overrides(database, level);
}

std::vector<InputFile> read_inputs(const Database& database, std::int64_t level, InputContents& contents) {
  Statement rows(database, "SELECT name, platform, digest FROM inputs WHERE level = ? ORDER BY platform, name");
  rows.bind(1, level);
  std::vector<InputFile> inputs;
  while (rows.step()) {
    InputFile input{std::string(rows.text(0)), std::string(rows.text(1)), std::string(rows.text(2))};
    auto& content = contents[input.digest];
    if (!content) {
      Statement file(database, "SELECT content FROM files WHERE digest = ?");
      if (!file.bind(1, input.digest).step() || output::digest_of(file.text(0)) != input.digest)
        throw SqliteError::damage(fmt::format("the copy of {} is missing or was altered", in_quotes(input.name)));
      content = std::make_shared<const std::string>(file.text(0));
    }
    input.content = content;
    inputs.push_back(std::move(input));
  }
  return inputs;
}

}  // namespace orrery::experiment
