#include "study/experiment/storage/stored_results.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "scenario/stored_text.h"
#include "study/experiment/analysis/answer_tables.h"
#include "study/experiment/analysis/summary.h"
#include "study/experiment/report/report.h"
#include "study/experiment/report/report_files.h"
#include "study/experiment/storage/results_folder.h"
#include "study/experiment/storage/stored_levels.h"

namespace orrery::experiment {

namespace fs = std::filesystem;

namespace {

StoredBatch required_batch(Database& database) {
  auto batch = read_batch(database);
  if (!batch) throw SqliteError("it contains no runs", 0);
  return *std::move(batch);
}

// A quotient needs both of its figures.
std::vector<std::string> asked_figures(const std::vector<Measure>& measures) {
  constexpr std::string_view kSeparator = " per ";
  std::vector<std::string> figures;
  for (const Measure& measure : measures) {
    const std::size_t per = measure.is_quotient ? measure.text.find(kSeparator) : std::string::npos;
    figures.push_back(measure.text.substr(0, per));
    if (per != std::string::npos) figures.push_back(measure.text.substr(per + kSeparator.size()));
  }
  return figures;
}

tl::expected<void, std::string> load_levels(const Database& database, StoredBatch& batch,
                                            output::ScratchFolder& copies) {
  const std::vector<std::string> figures = asked_figures(batch.experiment.measures);
  std::map<std::pair<std::string, std::string>, ParsedScenario> parsed;  // by name and text
  InputContents contents;
  for (std::size_t i = 0; i < batch.levels.size(); ++i) {
    Level& level = batch.experiment.levels[i];
    const Scenario& stored = level.scenario;
    level.inputs = read_inputs(database, batch.levels[i], contents);
    const auto paths = write_inputs(level.inputs, copies);
    if (!paths) return tl::unexpected(paths.error());
    const auto [text, is_new] =
        parsed.try_emplace({stored.name, stored.source}, ScenarioText{stored.source, stored.name, stored.name, {}});
    if (is_new) text->second.ask_for(figures);
    const InputHook redirection = redirect_inputs(*paths);
    auto scenario = text->second.load({stored.variant, stored.overrides});
    if (!scenario) return tl::unexpected(scenario.error().str());
    level.scenario = *std::move(scenario);
  }
  return {};
}

// Levels share a name if several versions of Orrery recorded them. The latest that has the seed is meant.
tl::expected<std::int64_t, std::string> find_stored_level(Database& database, const std::string& name,
                                                          std::uint64_t seed) {
  const StoredBatch batch = required_batch(database);
  const std::vector<Level>& levels = batch.experiment.levels;
  const auto of_batch = std::ranges::find_if(levels, [&](const Level& level) {
    return level.name == name || level.label() == name || (name.empty() && levels.size() == 1);
  });
  const bool is_of_batch = of_batch != levels.end();
  Statement named(database,
                  "SELECT level FROM levels WHERE ?1 IN (name, name || ' (#' || level || ')') OR level = ?2 ORDER BY "
                  "EXISTS (SELECT 1 FROM runs WHERE runs.level = levels.level AND seed = ?3) DESC, level = ?2 DESC, "
                  "level DESC");
  named.bind(1, is_of_batch ? of_batch->name : name).bind(3, static_cast<std::int64_t>(seed));
  named.bind(2, is_of_batch ? batch.levels[static_cast<std::size_t>(of_batch - levels.begin())] : std::int64_t{0});
  if (named.step()) return named.number(0);
  std::vector<std::string_view> names;
  names.reserve(levels.size());
  for (const Level& level : levels) names.push_back(level.name);
  if (name.empty()) return tl::unexpected(fmt::format("choose a level with --level: {}", one_of(names)));
  return tl::unexpected(fmt::format("there is no level {}; levels are: {}", in_quotes(name), one_of(names)));
}

}  // namespace

tl::expected<StoredResults, std::string> open_results(const fs::path& results) try {
  ResultsReader reader(results);
  StoredBatch batch = required_batch(reader.database);
  // The figures can be shown even if this version cannot load the scenario; only hints about its settings are lost.
  static_cast<void>(load_levels(reader.database, batch, reader.scratch));
  Statement run(reader.database, "SELECT level, seed FROM batch_levels JOIN runs USING (level) LIMIT 1");
  if (run.step())
    batch.experiment.recorded_by =
        recorded_version(reader.database, run.number(0), static_cast<std::uint64_t>(run.number(1)));
  run.reset();
  Store store(std::move(reader), batch);
  return StoredResults{std::move(batch.experiment), std::move(store), std::move(batch.invocation.command)};
} catch (const SqliteError& error) {
  return tl::unexpected(results_error(results, error));
}

tl::expected<void, std::string> save_results(const fs::path& results, const fs::path& folder) try {
  const auto stored = open_results(results);
  if (!stored) return tl::unexpected(stored.error());
  const auto lock = FolderLock::take(folder);
  if (!lock) return tl::unexpected(lock.error());
  std::error_code error;
  if (fs::exists(folder / kResultsFile, error))
    return tl::unexpected(fmt::format("{} already holds results; choose another folder", folder.string()));
  const Experiment& experiment = stored->experiment;
  const std::string command =
      stored->command.empty() ? "orrery batch " + shell_word(experiment.levels.front().scenario.name) : stored->command;
  const Summary summary = summarise(experiment, stored->store);
  if (auto written = write_report(folder, experiment, summary, stored->store, command); !written) return written;
  const fs::path staged = folder / ".orrery-new-results";
  fs::remove(staged, error);
  copy_database(ResultsReader(results).database, staged);
  {
    Database copy(staged, Database::Mode::create);
    copy.execute("BEGIN; UPDATE batch SET is_reported = 1");
    write_answers(copy, answer_tables(experiment, summary));
    copy.execute("COMMIT");
  }
  fs::rename(staged, folder / kResultsFile, error);
  if (error) return tl::unexpected(fmt::format("{} cannot be written", (folder / kResultsFile).string()));
  return {};
} catch (const SqliteError& error) {
  return tl::unexpected(results_error(results, error));
}

tl::expected<Experiment, std::string> load_stored_experiment(const fs::path& results,
                                                             output::ScratchFolder& copies) try {
  ResultsReader reader(results);
  StoredBatch batch = required_batch(reader.database);
  if (auto loaded = load_levels(reader.database, batch, copies); !loaded) return tl::unexpected(loaded.error());
  return std::move(batch.experiment);
} catch (const SqliteError& error) {
  return tl::unexpected(results_error(results, error));
}

tl::expected<Recorded, std::string> find_recorded(const fs::path& results, const std::string& level,
                                                  std::uint64_t seed) try {
  ResultsReader reader(results);
  Database& database = reader.database;
  const auto number = find_stored_level(database, level, seed);
  if (!number) return tl::unexpected(number.error());
  Statement run(database, "SELECT outcome, why, fingerprint FROM runs WHERE level = ? AND seed = ?");
  if (!run.bind(1, *number).bind(2, static_cast<std::int64_t>(seed)).step())
    return tl::unexpected(fmt::format("these results contain no run with seed {}", seed));
  Scenario scenario;
  read_scenario(database, *number, scenario);
  if (scenario.source.empty()) throw SqliteError::damage("the text of a scenario is missing");
  if (has_table(database, "diagnoses")) {
    Statement accept(database, "SELECT subject FROM diagnoses WHERE level = ? AND seed = ? AND kind = ?");
    if (accept.bind(1, *number).bind(2, static_cast<std::int64_t>(seed)).bind(3, Diagnosis::kEquivalentAccept).step())
      scenario.overrides.emplace_back("accept", accept.text(0));
  }
  InputContents contents;
  return Recorded{scenario.name,
                  stored_text(scenario.source, {scenario.variant, scenario.overrides}),
                  scenario.variant,
                  scenario.overrides,
                  {seed, outcome_from(run.text(0)), std::string(run.text(1)), std::string(run.text(2))},
                  recorded_version(database, *number, seed),
                  read_inputs(database, *number, contents)};
} catch (const SqliteError& error) {
  return tl::unexpected(results_error(results, error));
}

}  // namespace orrery::experiment
