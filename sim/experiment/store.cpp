#include "experiment/store.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <chrono>
#include <cstring>
#include <map>
#include <optional>
#include <set>
#include <thread>
#include <utility>

#include <fmt/format.h>

#include "core/check.h"
#include "core/installation.h"
#include "core/value_text.h"
#include "run_file/output_aliases.h"
#include "run_file/versions.h"
#include "scenario/diagnostics.h"
#include "scenario/loader.h"

namespace orrery::experiment {

namespace fs = std::filesystem;

namespace {

// Texts with the same name and the same ParsedScenario::definition() share one row of `scenarios`.
constexpr std::string_view kSchema = R"(
CREATE TABLE scenarios (
  scenario INTEGER PRIMARY KEY,
  name TEXT NOT NULL,              -- 'leader-election/leader-crash'
  text TEXT NOT NULL               -- the whole file, as it was run
);
CREATE TABLE levels (
  level INTEGER PRIMARY KEY,
  scenario INTEGER NOT NULL REFERENCES scenarios,
  variant TEXT NOT NULL,           -- '' where there is none
  name TEXT NOT NULL               -- label of the level: '75ms..150ms'
);
CREATE TABLE settings (            -- overrides of each level, in command-line order
  level INTEGER NOT NULL REFERENCES levels,
  position INTEGER NOT NULL,
  path TEXT NOT NULL,              -- 'system.server.count'
  value TEXT NOT NULL,             -- '7'
  PRIMARY KEY (level, position)
) WITHOUT ROWID;
CREATE TABLE measures (
  measure INTEGER PRIMARY KEY,
  name TEXT NOT NULL UNIQUE,       -- 'p99 latency of client during 3s..10s'
  unit TEXT NOT NULL               -- ns, bytes, count, fraction, ratio, per second
);
CREATE TABLE runs (
  level INTEGER NOT NULL REFERENCES levels,
  seed INTEGER NOT NULL,
  outcome TEXT NOT NULL,           -- held, failed, undecided; for an aborted run: refused, stopped, died
  why TEXT NOT NULL,               -- the failed check, or the reason for the abort
  fingerprint TEXT NOT NULL,       -- hash of all events; '' for an aborted run
  records INTEGER NOT NULL,        -- number of events
  PRIMARY KEY (level, seed)
) WITHOUT ROWID;
CREATE TABLE figures (
  measure INTEGER NOT NULL REFERENCES measures,
  level INTEGER NOT NULL REFERENCES levels,
  seed INTEGER NOT NULL,
  figure REAL,                     -- NULL: nothing was measured; infinite: the awaited event never occurred
  PRIMARY KEY (measure, level, seed)
) WITHOUT ROWID;
CREATE VIEW results AS             -- one row for each run and measure, with names resolved
  SELECT levels.name AS level, seed, measures.name AS measure, figure, unit, outcome, fingerprint
  FROM figures JOIN measures USING (measure) JOIN levels USING (level) JOIN runs USING (level, seed);
)";

// Optional in format 1: a run without a row was recorded by run_file::kSecondRelease.
constexpr const char* kVersionsSchema = R"(
CREATE TABLE IF NOT EXISTS versions (
  level INTEGER NOT NULL REFERENCES levels,
  seed INTEGER NOT NULL,
  version TEXT NOT NULL,           -- version of Orrery that recorded the run
  PRIMARY KEY (level, seed)
) WITHOUT ROWID;
)";
constexpr std::string_view kTables[] = {"scenarios", "levels", "settings", "measures", "runs", "figures", "versions"};

bool has_versions(Database& database) {
  return database.number("SELECT count(*) FROM sqlite_master WHERE name = 'versions'") != 0;
}

// Held for as long as the folder's results may be written.
class FolderLock {
 public:
  static std::optional<FolderLock> take(const fs::path& folder) {
    FolderLock lock(::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (lock.descriptor_ < 0) return std::nullopt;
    // The runs of a batch that was killed end with it, and may take a moment.
    for (int attempt = 0; attempt < 100; ++attempt) {
      if (::flock(lock.descriptor_, LOCK_EX | LOCK_NB) == 0) return lock;
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    return std::nullopt;
  }
  FolderLock(FolderLock&& other) noexcept : descriptor_(std::exchange(other.descriptor_, -1)) {}
  FolderLock& operator=(FolderLock&&) = delete;
  ~FolderLock() {
    if (descriptor_ >= 0) ::close(descriptor_);
  }

 private:
  explicit FolderLock(int descriptor) : descriptor_(descriptor) {}
  int descriptor_;
};

std::string in_sql_quotes(const std::string& text) {
  std::string quoted = "'";
  for (const char c : text) quoted += c == '\'' ? std::string("''") : std::string(1, c);
  return quoted + "'";
}

std::string make_sql() {
  return fmt::format("PRAGMA application_id = {}; PRAGMA user_version = {}; BEGIN;{}{}COMMIT;", kApplicationId,
                     kVersion, kSchema, kVersionsSchema);
}

Trial::Outcome outcome_from(std::string_view text) {
  for (const auto outcome : {Trial::Outcome::held, Trial::Outcome::failed, Trial::Outcome::undecided,
                             Trial::Outcome::refused, Trial::Outcome::stopped, Trial::Outcome::died})
    if (text == outcome_text(outcome)) return outcome;
  throw SqliteError::damage(fmt::format("unknown outcome: {}", text));
}

}  // namespace

class Store::Impl {
 public:
  Impl(fs::path path, FolderLock lock, const Experiment& experiment)
      : lock_(std::move(lock)), path_(std::move(path)), database_(std::in_place, path_, Database::Mode::create) {
    const bool is_new =
        database_->number("PRAGMA application_id") == 0 && database_->number("SELECT count(*) FROM sqlite_master") == 0;
    if (is_new) database_->execute(make_sql());
    check_format(*database_);
    database_->execute("PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; BEGIN");
    database_->execute(kVersionsSchema);
    add_column_aliases(*database_);
    for (const Level& level : experiment.levels) levels_.push_back(number_of(level));
    for (const Measure& measure : experiment.measures) measures_.push_back(number_of(measure));
    database_->execute("COMMIT");
    add_run_.emplace(*database_, "INSERT OR REPLACE INTO runs VALUES (?,?,?,?,?,?)");
    add_version_.emplace(*database_, "INSERT OR REPLACE INTO versions VALUES (?,?,?)");
    add_figure_.emplace(*database_, "INSERT OR REPLACE INTO figures VALUES (?,?,?,?)");
  }

  std::vector<bool> finished(std::size_t level, const Seeds& seeds) {
    std::vector<std::uint32_t> figures(seeds.count());
    for (const std::int64_t measure : measures_) {
      Statement known(*database_, "SELECT seed FROM figures WHERE measure = ? AND level = ? AND seed BETWEEN ? AND ?");
      known.bind(1, measure).bind(2, levels_[level]);
      for_each_row(known, 3, seeds, [&] { ++figures[position(known.number(0), seeds)]; });
    }
    std::vector<bool> finished(seeds.count());
    for (std::size_t i = 0; i < finished.size(); ++i) finished[i] = figures[i] == measures_.size();
    Statement broken(*database_, "SELECT seed FROM runs WHERE level = ? AND seed BETWEEN ? AND ? AND fingerprint = ''");
    broken.bind(1, levels_[level]);
    for_each_row(broken, 2, seeds, [&] { finished[position(broken.number(0), seeds)] = true; });
    return finished;
  }

  void add(const Trial& trial) {
    const std::int64_t level = levels_[trial.level];
    const auto seed = static_cast<std::int64_t>(trial.seed);
    database_->execute("BEGIN");
    try {
      add_run_->bind(1, level).bind(2, seed).bind(3, outcome_text(trial.outcome)).bind(4, trial.why);
      add_run_->bind(5, trial.fingerprint).bind(6, static_cast<std::int64_t>(trial.records)).run();
      add_version_->bind(1, level).bind(2, seed).bind(3, program_version()).run();
      for (std::size_t i = 0; i < trial.figures.size(); ++i) {
        add_figure_->bind(1, measures_[i]).bind(2, level).bind(3, seed);
        if (trial.figures[i])
          add_figure_->bind(4, *trial.figures[i]).run();
        else
          add_figure_->bind_null(4).run();
      }
      database_->execute("COMMIT");
    } catch (const SqliteError&) {
      // What could not be kept whole is not kept in part.
      if (database_->is_in_transaction()) database_->execute("ROLLBACK");
      throw;
    }
  }

  // The part is only read: it may be an archive, or still grow.
  void merge(const fs::path& path, const Experiment& experiment) {
    Database part(path, Database::Mode::read);
    check_format(part);
    database_->execute(fmt::format("ATTACH {} AS part; BEGIN", in_sql_quotes(path.string())));
    for (std::size_t level = 0; level < levels_.size(); ++level) {
      const auto its_level = find(part, experiment.levels[level]);
      if (!its_level) {
        notes_.insert(fmt::format("{} lacks some levels of this experiment, or has them for a different scenario",
                                  path.string()));
        continue;
      }
      database_->execute(
          fmt::format("DELETE FROM versions WHERE level = {} AND seed IN (SELECT seed FROM part.runs WHERE level = {})",
                      levels_[level], *its_level));
      if (has_versions(part))
        database_->execute(
            fmt::format("INSERT OR REPLACE INTO versions SELECT {}, seed, version FROM part.versions WHERE level = {}",
                        levels_[level], *its_level));
      database_->execute(
          fmt::format("INSERT OR REPLACE INTO runs SELECT {}, seed, outcome, why, fingerprint, records "
                      "FROM part.runs WHERE level = {}",
                      levels_[level], *its_level));
      for (std::size_t measure = 0; measure < measures_.size(); ++measure)
        if (const auto its_measure = find(part, experiment.measures[measure]))
          database_->execute(
              fmt::format("INSERT OR REPLACE INTO figures SELECT {}, {}, seed, figure FROM part.figures "
                          "WHERE measure = {} AND level = {}",
                          measures_[measure], levels_[level], *its_measure, *its_level));
    }
    database_->execute("COMMIT; DETACH part");
  }

  // The rows once more, in the order of their keys, into a file that takes the place of the old one.
  void conclude() {
    const fs::path ordered = fs::path(path_) += ".new";
    add_run_.reset();
    add_figure_.reset();
    add_version_.reset();
    database_.reset();
    fs::remove(ordered);
    try {
      Database copy(ordered, Database::Mode::create);
      copy.execute(make_sql());
      copy.execute(fmt::format("ATTACH {} AS old; BEGIN", in_sql_quotes(path_.string())));
      for (const std::string_view table : kTables) {
        // Not `*`: the old file may have computed alias columns.
        const std::string columns =
            copy.text(fmt::format("SELECT group_concat(name) FROM pragma_table_info('{}', 'main')", table));
        copy.execute(fmt::format("INSERT INTO main.{0} SELECT {1} FROM old.{0}", table, columns));
      }
      copy.execute("COMMIT; DETACH old");
      add_column_aliases(copy);
    } catch (const SqliteError&) {
      fs::remove(ordered);
      throw;
    }
    fs::rename(ordered, path_);
    database_.emplace(path_, Database::Mode::read);
  }

  std::vector<std::string> notes() {
    for (const std::int64_t level : levels_) {
      Statement versions(
          *database_,
          "SELECT DISTINCT ifnull(version, ?) FROM runs LEFT JOIN versions USING (level, seed) WHERE level = ?");
      versions.bind(1, run_file::kSecondRelease).bind(2, level);
      while (versions.step())
        if (versions.text(0) != program_version())
          notes_.insert(fmt::format("reusing runs recorded by Orrery {}; this is Orrery '{}'",
                                    in_quotes(versions.text(0)), program_version()));
    }
    return {notes_.begin(), notes_.end()};
  }

  std::vector<KeptRun> runs(std::size_t level, const Seeds& seeds) {
    Statement rows(*database_,
                   "SELECT seed, outcome, why, fingerprint FROM runs WHERE level = ? AND seed BETWEEN ? AND ? "
                   "ORDER BY seed");
    rows.bind(1, levels_[level]);
    std::vector<KeptRun> runs;
    for_each_row(rows, 2, seeds, [&] {
      runs.push_back({static_cast<std::uint64_t>(rows.number(0)), outcome_from(rows.text(1)), std::string(rows.text(2)),
                      std::string(rows.text(3))});
    });
    return runs;
  }

  std::vector<SeedFigure> figures(std::size_t level, std::size_t measure, const Seeds& seeds) {
    Statement rows(*database_,
                   "SELECT seed, figure FROM figures WHERE measure = ? AND level = ? AND seed BETWEEN ? AND ? "
                   "AND figure IS NOT NULL ORDER BY seed");
    rows.bind(1, measures_[measure]).bind(2, levels_[level]);
    std::vector<SeedFigure> figures;
    for_each_row(rows, 3, seeds,
                 [&] { figures.push_back({static_cast<std::uint64_t>(rows.number(0)), rows.real(1)}); });
    return figures;
  }

 private:
  // Runs a query for each range of seeds, whose ends are its parameters `at` and `at + 1`.
  template <class Take>
  static void for_each_row(Statement& statement, int at, const Seeds& seeds, const Take& take) {
    for (const SeedRange& range : seeds.ranges()) {
      statement.bind(at, static_cast<std::int64_t>(range.first)).bind(at + 1, static_cast<std::int64_t>(range.last));
      while (statement.step()) take();
    }
  }
  static std::size_t position(std::int64_t seed, const Seeds& seeds) {
    return seeds.position_of(static_cast<std::uint64_t>(seed)).value_or(0);
  }

  std::int64_t last_row() { return database_->number("SELECT last_insert_rowid()"); }

  static void check_format(Database& database) {
    if (database.number("PRAGMA application_id") != kApplicationId)
      throw SqliteError("not a results database; the file was not changed", 0);
    if (database.number("PRAGMA user_version") != kVersion)
      throw SqliteError("this results database has a format that this version of Orrery cannot read", 0);
  }

  const std::string& definition_of(const std::string& text) {
    const auto [known, is_new] = definitions_.try_emplace(text);
    if (is_new) known->second = ParsedScenario({text, {}, {}, {}}).definition();
    return known->second;
  }

  // The number that a file has for an equivalent scenario, for a level or a measure; nothing where it has none.
  std::optional<std::int64_t> find(const Database& database, const Scenario& scenario) {
    Statement known(database,
                    "SELECT scenario, text FROM scenarios WHERE name = ? ORDER BY text = ? DESC, scenario DESC");
    known.bind(1, scenario.name).bind(2, scenario.source);
    if (!known.step()) return std::nullopt;
    do {
      const std::string text(known.text(1));
      if (text == scenario.source || definition_of(text) == definition_of(scenario.source)) return known.number(0);
    } while (known.step());
    notes_.insert(fmt::format(
        "the settings or expectations of {} have changed; its earlier runs are kept but not reused", scenario.name));
    return std::nullopt;
  }
  std::optional<std::int64_t> find(const Database& database, const Level& level) {
    const auto scenario = find(database, level.scenario);
    if (!scenario) return std::nullopt;
    Statement candidates(database, "SELECT level FROM levels WHERE scenario = ? AND variant = ?");
    candidates.bind(1, *scenario).bind(2, level.scenario.variant);
    while (candidates.step())
      if (settings_of(database, candidates.number(0)) == level.scenario.overrides) return candidates.number(0);
    return std::nullopt;
  }
  static std::optional<std::int64_t> find(const Database& database, const Measure& measure) {
    Statement known(database, "SELECT measure FROM measures WHERE name = ?");
    known.bind(1, measure.text);
    return known.step() ? std::optional(known.number(0)) : std::nullopt;
  }

  // The same, and what is not there yet is added.
  template <class Named>
  std::int64_t number_of(const Named& named) {
    if (const auto known = find(*database_, named)) return *known;
    add_name(named);
    return database_->number("SELECT last_insert_rowid()");
  }
  void add_name(const Scenario& scenario) {
    Statement(*database_, "INSERT INTO scenarios (name, text) VALUES (?,?)")
        .bind(1, scenario.name)
        .bind(2, scenario.source)
        .run();
  }
  void add_name(const Level& level) {
    const std::int64_t scenario = number_of(level.scenario);
    const std::int64_t number = database_->number("SELECT ifnull(max(level), 0) + 1 FROM levels");
    Statement add(*database_, "INSERT INTO settings VALUES (?,?,?,?)");
    std::int64_t position = 0;
    for (const auto& [path, value] : level.scenario.overrides)
      add.bind(1, number).bind(2, ++position).bind(3, path).bind(4, value).run();
    Statement(*database_, "INSERT INTO levels VALUES (?,?,?,?)")
        .bind(1, number)
        .bind(2, scenario)
        .bind(3, level.scenario.variant)
        .bind(4, level.name)
        .run();
  }
  void add_name(const Measure& measure) {
    Statement(*database_, "INSERT INTO measures (name, unit) VALUES (?,?)")
        .bind(1, measure.text)
        .bind(2, base_unit_text(measure.unit))
        .run();
  }

  static std::vector<std::pair<std::string, std::string>> settings_of(const Database& database, std::int64_t level) {
    Statement rows(database, "SELECT path, value FROM settings WHERE level = ? ORDER BY position");
    rows.bind(1, level);
    std::vector<std::pair<std::string, std::string>> settings;
    while (rows.step()) settings.emplace_back(rows.text(0), rows.text(1));
    return settings;
  }

  FolderLock lock_;
  fs::path path_;
  std::optional<Database> database_;
  std::optional<Statement> add_run_, add_figure_, add_version_;
  std::map<std::string, std::string> definitions_;  // by scenario text
  std::set<std::string> notes_;
  std::vector<std::int64_t> levels_, measures_;  // their numbers in the file, by position in the experiment
};

tl::expected<Store, std::string> Store::open(const fs::path& folder, const Experiment& experiment) try {
  std::error_code error;
  fs::create_directories(folder, error);
  if (!fs::is_directory(folder)) return tl::unexpected(fmt::format("cannot create the folder {}", folder.string()));
  auto lock = FolderLock::take(folder);
  if (!lock) return tl::unexpected(fmt::format("another batch is writing to {}", folder.string()));
  return Store(std::make_unique<Impl>(folder / kResultsFile, *std::move(lock), experiment));
} catch (const SqliteError& error) {
  return tl::unexpected(fmt::format("{}: {}", (folder / kResultsFile).string(), error.what()));
}

Store::Store(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Store::Store(Store&&) noexcept = default;
Store::~Store() = default;

std::vector<bool> Store::finished(std::size_t level, const Seeds& seeds) const { return impl_->finished(level, seeds); }
void Store::add(const Trial& trial) { impl_->add(trial); }
void Store::merge(const fs::path& folder, const Experiment& experiment) {
  if (!fs::is_regular_file(folder / kResultsFile))
    throw SqliteError(fmt::format("there are no results in {}", folder.string()), 0);
  impl_->merge(folder / kResultsFile, experiment);
}
void Store::conclude() { impl_->conclude(); }
std::vector<std::string> Store::notes() const { return impl_->notes(); }
std::vector<KeptRun> Store::runs(std::size_t level, const Seeds& seeds) const { return impl_->runs(level, seeds); }
std::vector<SeedFigure> Store::figures(std::size_t level, std::size_t measure, const Seeds& seeds) const {
  return impl_->figures(level, measure, seeds);
}

tl::expected<Recorded, std::string> find_recorded(const fs::path& folder, const std::string& level,
                                                  std::uint64_t seed) try {
  const fs::path path = fs::is_directory(folder) ? folder / kResultsFile : folder;
  if (!fs::is_regular_file(path)) return tl::unexpected(fmt::format("there are no results in {}", folder.string()));
  Database database(path, Database::Mode::read);
  if (database.number("PRAGMA application_id") != kApplicationId)
    return tl::unexpected(fmt::format("{} is not a results database", path.string()));
  Statement levels(
      database,
      "SELECT level, levels.name, scenarios.name, text, variant FROM levels JOIN scenarios USING (scenario) "
      "ORDER BY level DESC");
  std::vector<std::string> names;
  std::optional<Recorded> found;
  std::int64_t number = 0;
  while (levels.step()) {
    names.emplace_back(levels.text(1));
    // Of two with one name, the later: the scenario was changed in between.
    if (found || (!level.empty() && names.back() != level)) continue;
    number = levels.number(0);
    found = Recorded{std::string(levels.text(2)), std::string(levels.text(3)), std::string(levels.text(4)), {}, {}};
  }
  const std::vector<std::string_view> known(names.rbegin(), names.rend());
  if (!found)
    return tl::unexpected(fmt::format("there is no level {}; levels are: {}", in_quotes(level), one_of(known)));
  if (level.empty() && names.size() > 1)
    return tl::unexpected(fmt::format("choose a level with --level: {}", one_of(known)));
  Statement settings(database, "SELECT path, value FROM settings WHERE level = ? ORDER BY position");
  settings.bind(1, number);
  while (settings.step()) found->settings.emplace_back(settings.text(0), settings.text(1));
  Statement run(database, "SELECT outcome, why, fingerprint FROM runs WHERE level = ? AND seed = ?");
  run.bind(1, number).bind(2, static_cast<std::int64_t>(seed));
  if (!run.step()) return tl::unexpected(fmt::format("these results contain no run with seed {}", seed));
  found->run = {seed, outcome_from(run.text(0)), std::string(run.text(1)), std::string(run.text(2))};
  if (has_versions(database))
    found->version = database.text(fmt::format("SELECT version FROM versions WHERE level = {} AND seed = {}", number,
                                               static_cast<std::int64_t>(seed)));
  if (found->version.empty()) found->version = run_file::kSecondRelease;
  return *std::move(found);
} catch (const SqliteError& error) {
  return tl::unexpected(fmt::format("{}: {}", folder.string(), error.what()));
}

}  // namespace orrery::experiment
