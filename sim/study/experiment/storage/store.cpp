#include "study/experiment/storage/store.h"

#include <numeric>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "base/input/installation.h"
#include "base/output/interrupt.h"
#include "run/run_file/journal_mode.h"
#include "scenario/checks/group_checks.h"
#include "scenario/migration/old_names.h"
#include "study/experiment/allowance.h"
#include "study/experiment/scoped_invariants.h"
#include "study/experiment/storage/results_folder.h"
#include "study/experiment/storage/stored_factors.h"
#include "study/experiment/storage/stored_histograms.h"
#include "study/experiment/storage/stored_levels.h"

namespace orrery::experiment {

namespace fs = std::filesystem;

namespace {

// 0 if the database lacks the measure.
std::int64_t measure_number(const Database& database, const Measure& measure) {
  Statement row(database, "SELECT measure FROM measures WHERE name = ?");
  return row.bind(1, measure.text).step() ? row.number(0) : 0;
}

// Rolls back unless the body returns.
template <class Body>
void in_transaction(Database& database, const Body& body) {
  database.execute("BEGIN");
  try {
    body();
    database.execute("COMMIT");
  } catch (const SqliteError&) {
    if (database.is_in_transaction()) database.execute("ROLLBACK");
    throw;
  }
}

// Visits the rows of a query whose parameters 1 and 2 bound the seed, in the order of the seeds.
template <class Visit>
void for_each_row(Statement& rows, const Seeds& seeds, const Visit& visit) {
  for (const SeedRange& range : seeds.ranges()) {
    rows.bind(1, static_cast<std::int64_t>(range.first)).bind(2, static_cast<std::int64_t>(range.last));
    while (rows.step()) visit(static_cast<std::uint64_t>(rows.number(0)));
  }
}

std::vector<Diagnosis> read_diagnoses(const Database& database, std::int64_t level, const Seeds& seeds) {
  std::vector<Diagnosis> diagnoses;
  if (!has_table(database, "diagnoses")) return diagnoses;
  Statement rows(database, "SELECT seed, kind, subject, value FROM diagnoses WHERE seed BETWEEN ? AND ? AND level = ?");
  for_each_row(rows.bind(3, level), seeds, [&](std::uint64_t seed) {
    diagnoses.push_back({migration::current_name(migration::NameKind::metric, rows.text(1)), std::string(rows.text(2)),
                         rows.real(3), seed});
  });
  return diagnoses;
}

}  // namespace

class Store::Impl {
 public:
  Impl(const fs::path& folder, FolderLock lock, const Experiment& experiment, Invocation invocation)
      : lock_(std::move(lock)),
        path_(folder / kResultsFile),
        database_(std::in_place, path_, Database::Mode::create),
        invocation_(std::move(invocation)),
        keys_(level_keys(experiment)),
        allowance_(allowance_text(experiment)),
        scoped_invariants_(scoped_invariants(experiment)) {
    run_file::wait_for_readers(database(), output::is_interrupted);
    prepare_results(database(), folder);
    run_file::choose_journal_mode(database());
    database().execute("PRAGMA synchronous = NORMAL");
    in_transaction(database(), [&] {
      extend_schema(database());
      register_levels(experiment);
      for (const Measure& measure : experiment.measures) {
        if (measure.has_histogram()) histograms_.push_back(measures_.size());
        measures_.push_back(register_measure(measure));
      }
      if (database().number("SELECT is_reported FROM batch") == 0) describe_batch(experiment, false);
    });
  }

  Impl(ResultsReader reader, const StoredBatch& batch)
      : scratch_(std::move(reader.scratch)), database_(std::move(reader.database)), levels_(batch.levels) {
    measures_.reserve(batch.experiment.measures.size());
    for (const Measure& measure : batch.experiment.measures) measures_.push_back(measure_number(database(), measure));
  }

  std::vector<bool> finished(std::size_t level, const Seeds& seeds) {
    std::vector<std::size_t> figures(seeds.count());
    const auto position = [&](std::uint64_t seed) { return seeds.position_of(seed).value_or(0); };
    Statement rows(database(), "SELECT seed FROM figures WHERE seed BETWEEN ? AND ? AND level = ? AND measure = ?");
    for (const std::int64_t measure : measures_)
      for_each_row(rows.bind(3, levels_[level]).bind(4, measure), seeds,
                   [&](std::uint64_t seed) { ++figures[position(seed)]; });
    for (const std::size_t measure : histograms_) {
      Statement kept(database(),
                     "SELECT seed FROM histogram_runs WHERE seed BETWEEN ? AND ? AND level = ? AND measure = ?");
      for_each_row(kept.bind(3, levels_[level]).bind(4, measures_[measure]), seeds,
                   [&](std::uint64_t seed) { ++figures[position(seed)]; });
    }
    std::vector<bool> finished(seeds.count());
    Statement runs(database(), "SELECT seed, outcome FROM runs WHERE seed BETWEEN ? AND ? AND level = ?");
    for_each_row(runs.bind(3, levels_[level]), seeds, [&](std::uint64_t seed) {
      finished[position(seed)] = has_ended(outcome_from(runs.text(1)))
                                     ? figures[position(seed)] == measures_.size() + histograms_.size()
                                     : aborted_.contains({levels_[level], seed});
    });
    for (const std::uint64_t seed : misjudged(level))
      if (const auto at = seeds.position_of(seed)) finished[*at] = false;
    return finished;
  }

  void add(const Trial& trial) {
    in_transaction(database(), [&] {
      insert_run(trial);
      for (std::size_t i = 0; i < trial.figures.size(); ++i) insert_figure(trial, i, trial.figures[i]);
      insert_diagnoses(trial, trial.diagnoses);
      for (const auto& [measure, buckets] : trial.histograms)
        write_histogram(database(), {measures_[measure], levels_[trial.level], trial.seed}, buckets);
    });
  }

  Merged merge(const fs::path& folder, const Experiment& experiment, bool takes_aborted) {
    ResultsReader reader(folder);
    Database& part = reader.database;
    // One snapshot, because the part may still grow. Our own file is read without one, which would block the commit.
    if (std::error_code ignored; !fs::equivalent(folder, path_.parent_path(), ignored)) part.execute("BEGIN");
    const StoredLevels its_levels(part);
    std::vector<std::int64_t> its_measures;
    its_measures.reserve(measures_.size());
    for (const Measure& measure : experiment.measures) its_measures.push_back(measure_number(part, measure));
    Merged merged;
    merged.parts = static_cast<std::size_t>(std::max<std::int64_t>(part.number("SELECT parts FROM batch"), 1));
    in_transaction(database(), [&] {
      std::set<std::int64_t> seen;
      for (std::size_t level = 0; level < levels_.size(); ++level) {
        if (const auto its_level = its_levels.find(keys_[level])) {
          if (seen.insert(*its_level).second)
            merge_level({part, *its_level, its_measures, takes_aborted}, level, experiment.seeds, merged);
        } else if (std::string why = its_levels.mismatch(experiment.levels[level], keys_[level]); !why.empty()) {
          merged.reasons.insert(std::move(why));
        }
      }
    });
    merged.unusable = static_cast<std::uint64_t>(part.number("SELECT count(*) FROM runs")) - merged.taken -
                      merged.known - merged.other_seeds - merged.incomplete - merged.aborted;
    if (merged.unusable > 0 && merged.reasons.empty())
      merged.reasons.insert("they belong to another scenario, variant or settings");
    return merged;
  }

  void mark_reported(const Experiment& experiment, const nlohmann::ordered_json& answers) {
    in_transaction(database(), [&] {
      describe_batch(experiment, true);
      write_factors(database(), experiment, levels_);
      write_answers(database(), answers);
    });
  }

  // VACUUM writes the rows in the order of their keys, and keeps tables and views that the user has added.
  void conclude() {
    const fs::path ordered = path_.parent_path() / ".orrery-new-results";
    std::error_code error;
    inserts_.reset();
    fs::remove(ordered, error);
    try {
      const std::string name = fs::absolute(ordered).string();
      Statement(database(), "VACUUM INTO ?").bind(1, name).run();
      // This counter of schema changes is the only trace of the file's history.
      Database(ordered, Database::Mode::create).execute("PRAGMA schema_version = 1");
    } catch (const SqliteError&) {
      fs::remove(ordered, error);
      throw;
    }
    database().execute("PRAGMA busy_timeout = 1000; PRAGMA wal_checkpoint(TRUNCATE)");
    database_.reset();
    // A reader of the old file keeps its log alive, which must not be applied to the new one.
    for (const char* suffix : {"-wal", "-shm"}) fs::remove(fs::path(path_) += suffix, error);
    fs::rename(ordered, path_, error);
    database_.emplace(path_, Database::Mode::read);
    if (error) throw SqliteError(fmt::format("{} cannot be replaced: {}", path_.string(), error.message()), 0);
  }

  std::vector<std::string> notes() const { return {notes_.begin(), notes_.end()}; }

  std::vector<KeptRun> runs(std::size_t level, const Seeds& seeds) {
    Statement rows(database(),
                   "SELECT seed, outcome, why, fingerprint FROM runs WHERE seed BETWEEN ? AND ? AND level = ? "
                   "ORDER BY seed");
    std::vector<KeptRun> runs;
    for_each_row(rows.bind(3, levels_[level]), seeds, [&](std::uint64_t seed) {
      KeptRun& run = runs.emplace_back(
          KeptRun{seed, outcome_from(rows.text(1)), std::string(rows.text(2)), std::string(rows.text(3))});
      if (!has_ended(run.outcome)) run.why = abort_reason(run.why);  // earlier releases stored the whole error
    });
    return runs;
  }

  std::vector<SeedFigure> figures(std::size_t level, std::size_t measure, const Seeds& seeds) {
    Statement rows(database(),
                   "SELECT seed, figure FROM figures WHERE seed BETWEEN ? AND ? AND level = ? AND measure = ? "
                   "AND figure IS NOT NULL ORDER BY seed");
    std::vector<SeedFigure> figures;
    for_each_row(rows.bind(3, levels_[level]).bind(4, measures_[measure]), seeds,
                 [&](std::uint64_t seed) { figures.push_back({seed, rows.real(1)}); });
    return figures;
  }

  Histogram histogram(std::size_t level, std::size_t measure, const Seeds& seeds) {
    Histogram pooled;
    for (const SeedFigure& run : figures(level, measure, seeds))
      if (const auto buckets = read_histogram(database(), {measures_[measure], levels_[level], run.seed}))
        for (const auto& [low, high, count] : *buckets) pooled.add(std::midpoint(high, low), count);
    return pooled;
  }

  std::vector<Diagnosis> diagnoses(std::size_t level, const Seeds& seeds) {
    return read_diagnoses(database(), levels_[level], seeds);
  }

 private:
  struct RunInserts {
    explicit RunInserts(const Database& database)
        : run(database, "INSERT OR REPLACE INTO runs VALUES (?,?,?,?,?,?)"),
          version(database, "INSERT OR REPLACE INTO versions VALUES (?,?,?)"),
          figure(database, "INSERT OR REPLACE INTO figures VALUES (?,?,?,?)"),
          diagnosis(database, "INSERT OR REPLACE INTO diagnoses VALUES (?,?,?,?,?)"),
          no_figure(database, "DELETE FROM figures WHERE measure = ? AND level = ? AND seed = ?"),
          no_diagnosis(database, "DELETE FROM diagnoses WHERE level = ? AND seed = ? AND kind = ?") {}

    Statement run, version, figure, diagnosis, no_figure, no_diagnosis;
  };

  // A level of a part, by the part's own numbers.
  struct PartLevel {
    const Database& database;
    std::int64_t level;
    const std::vector<std::int64_t>& measures;
    bool takes_aborted;
  };

  Database& database() {
    if (!database_) throw SqliteError(fmt::format("{} is closed", path_.string()), 0);
    return *database_;
  }
  RunInserts& inserts() { return inserts_ ? *inserts_ : inserts_.emplace(database()); }

  // The seeds whose outage was judged with other bounds than those of this target, or that lack one of its scopes.
  // Every judged run that has ended has a state of `no damage`.
  std::set<std::uint64_t> misjudged(std::size_t level) {
    std::set<std::uint64_t> seeds;
    if (!allowance_) return seeds;
    Statement rows(database(), "SELECT seed FROM diagnoses WHERE level = ? AND kind = ? AND subject != ?");
    for (rows.bind(1, levels_[level]).bind(2, Diagnosis::kAllowance).bind(3, *allowance_); rows.step();)
      seeds.insert(static_cast<std::uint64_t>(rows.number(0)));
    for (const std::string& name : scoped_invariants_) {
      Statement lacking(database(), "SELECT seed FROM diagnoses WHERE level = ?1 AND subject = ?2 "
                                    "EXCEPT SELECT seed FROM diagnoses WHERE level = ?1 AND subject = ?3");
      for (lacking.bind(1, levels_[level]).bind(2, kNoDamage).bind(3, name); lacking.step();)
        seeds.insert(static_cast<std::uint64_t>(lacking.number(0)));
    }
    return seeds;
  }

  void register_levels(const Experiment& experiment) {
    StoredLevels stored(database());
    for (std::size_t i = 0; i < keys_.size(); ++i) {
      if (const auto known = stored.find(keys_[i])) {
        levels_.push_back(*known);
        continue;
      }
      if (const std::string why = stored.mismatch(experiment.levels[i], keys_[i]); !why.empty())
        notes_.insert("earlier runs are kept but not reused: " + why);
      levels_.push_back(stored.add(experiment.levels[i], keys_[i]));
    }
  }

  std::int64_t register_measure(const Measure& measure) {
    Statement(database(), "INSERT OR IGNORE INTO measures (name, unit) VALUES (?,?)")
        .bind(1, measure.text)
        .bind(2, base_unit_text(measure.unit))
        .run();
    Statement label(database(),
                    "UPDATE measures SET given_name = coalesce(nullif(?, ''), given_name), "
                    "histogram_label = coalesce(nullif(?, ''), histogram_label) WHERE name = ?");
    label.bind(1, measure.given_name).bind(2, measure.histogram_label).bind(3, measure.text).run();
    return measure_number(database(), measure);
  }

  void describe_batch(const Experiment& experiment, bool is_reported) {
    StoredLevels stored(database());
    for (std::size_t i = 0; i < levels_.size(); ++i) stored.update_scenario(levels_[i], experiment.levels[i].scenario);
    write_batch(database(), experiment, levels_, invocation_, is_reported);
  }

  void insert_run(const Trial& trial) {
    const std::int64_t level = levels_[trial.level];
    const auto seed = static_cast<std::int64_t>(trial.seed);
    RunInserts& insert = inserts();
    insert.run.bind(1, level).bind(2, seed).bind(3, outcome_text(trial.outcome)).bind(4, trial.why);
    insert.run.bind(5, trial.fingerprint).bind(6, static_cast<std::int64_t>(trial.records)).run();
    insert.version.bind(1, level).bind(2, seed).bind(3, program_version()).run();
    for (const std::string_view kind :
         {Diagnosis::kUnaccepted, Diagnosis::kAccepted, Diagnosis::kAllowance, Diagnosis::kEquivalentAccept})
      insert.no_diagnosis.bind(1, level).bind(2, seed).bind(3, kind).run();
    if (has_ended(trial.outcome)) return;
    aborted_.emplace(level, trial.seed);
    for (const std::int64_t measure : measures_) insert.no_figure.bind(1, measure).bind(2, level).bind(3, seed).run();
  }

  void insert_figure(const Trial& trial, std::size_t measure, std::optional<double> figure) {
    Statement& insert = inserts().figure;
    insert.bind(1, measures_[measure]).bind(2, levels_[trial.level]).bind(3, static_cast<std::int64_t>(trial.seed));
    (figure ? insert.bind(4, *figure) : insert.bind_null(4)).run();
  }

  void insert_diagnoses(const Trial& trial, const std::vector<Diagnosis>& diagnoses) {
    for (const Diagnosis& one : diagnoses)
      inserts()
          .diagnosis.bind(1, levels_[trial.level])
          .bind(2, static_cast<std::int64_t>(trial.seed))
          .bind(3, one.kind)
          .bind(4, one.subject)
          .bind(5, one.value)
          .run();
  }

  // The fingerprint of a stored run; empty if it is missing or was aborted.
  static std::string fingerprint_of(Statement& query, std::uint64_t seed) {
    std::string fingerprint(query.bind(2, static_cast<std::int64_t>(seed)).step() ? query.text(0) : "");
    query.reset();
    return fingerprint;
  }

  void merge_level(const PartLevel& part, std::size_t level, const Seeds& seeds, Merged& merged) {
    Statement runs(part.database, "SELECT seed, outcome, why, fingerprint, records FROM runs WHERE level = ?");
    constexpr std::string_view kFigure = "SELECT figure FROM figures WHERE level = ? AND seed = ? AND measure = ?";
    Statement its_figure(part.database, kFigure), own_figure(database(), kFigure);
    Statement own_run(database(), "SELECT fingerprint FROM runs WHERE level = ? AND seed = ?");
    own_run.bind(1, levels_[level]);
    const std::set<std::uint64_t> outdated = misjudged(level);
    for (runs.bind(1, part.level); runs.step();) {
      const std::int64_t seed = runs.number(0);
      const Trial trial{level,
                        static_cast<std::uint64_t>(seed),
                        outcome_from(runs.text(1)),
                        std::string(runs.text(2)),
                        std::string(runs.text(3)),
                        static_cast<std::uint64_t>(runs.number(4)),
                        {}};
      const std::string fingerprint = fingerprint_of(own_run, trial.seed);
      if (!has_ended(trial.outcome)) {
        if (part.takes_aborted) insert_run(trial);
        ++(part.takes_aborted ? merged.taken : merged.aborted);
        continue;
      }
      if (!fingerprint.empty() && fingerprint != trial.fingerprint)
        throw SqliteError(fmt::format("its run with seed {} has another fingerprint than the stored one", trial.seed),
                          0);
      bool is_new = fingerprint.empty() || outdated.contains(trial.seed), is_complete = true;
      for (std::size_t i = 0; i < measures_.size(); ++i) {
        if (own_figure.bind(1, levels_[level]).bind(2, seed).bind(3, measures_[i]).step()) {
          own_figure.reset();
        } else if (its_figure.bind(1, part.level).bind(2, seed).bind(3, part.measures[i]).step()) {
          insert_figure(trial, i, its_figure.is_null(0) ? std::nullopt : std::optional(its_figure.real(0)));
          its_figure.reset();
          is_new = true;
        } else {
          is_complete = false;
        }
      }
      for (const std::size_t i : histograms_) {
        const HistogramKey own{measures_[i], levels_[level], trial.seed};
        if (read_histogram(database(), own)) continue;
        const auto buckets = read_histogram(part.database, {part.measures[i], part.level, trial.seed});
        if (buckets) write_histogram(database(), own, *buckets);
        is_new = is_new || buckets;
        is_complete = is_complete && buckets;
      }
      if (is_new) insert_run(trial);
      if (is_new) insert_diagnoses(trial, read_diagnoses(part.database, part.level, {trial.seed, trial.seed}));
      ++(!seeds.position_of(trial.seed) ? merged.other_seeds
         : !is_complete                 ? merged.incomplete
         : is_new                       ? merged.taken
                                        : merged.known);
    }
  }

  std::optional<FolderLock> lock_;
  output::ScratchFolder scratch_;
  fs::path path_;
  std::optional<Database> database_;
  std::optional<RunInserts> inserts_;
  Invocation invocation_;
  std::vector<LevelKey> keys_;
  std::optional<std::string> allowance_;  // as allowance_text(); nothing if the store is only read
  std::vector<std::string> scoped_invariants_;  // of the target; empty if the store is only read
  std::set<std::string> notes_;
  std::set<std::pair<std::int64_t, std::uint64_t>> aborted_;  // level and seed, since the store was opened
  std::vector<std::int64_t> levels_, measures_;  // their numbers in the file, by position in the experiment
  std::vector<std::size_t> histograms_;          // positions of the measures that have one
};

tl::expected<Store, std::string> Store::open(const fs::path& folder, const Experiment& experiment,
                                             const Invocation& invocation) try {
  auto lock = FolderLock::take(folder);
  if (!lock) return tl::unexpected(lock.error());
  return Store(std::make_unique<Impl>(folder, *std::move(lock), experiment, invocation));
} catch (const SqliteError& error) {
  return tl::unexpected(results_error(folder, error));
}

Store::Store(ResultsReader reader, const StoredBatch& batch)
    : impl_(std::make_unique<Impl>(std::move(reader), batch)) {}
Store::Store(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Store::Store(Store&&) noexcept = default;
Store::~Store() = default;

std::vector<bool> Store::finished(std::size_t level, const Seeds& seeds) const { return impl_->finished(level, seeds); }
void Store::add(const Trial& trial) { impl_->add(trial); }
Merged Store::merge(const fs::path& folder, const Experiment& experiment, bool takes_aborted) try {
  return impl_->merge(folder, experiment, takes_aborted);
} catch (const SqliteError& error) {
  if (error.is_disk_full()) throw;
  throw SqliteError(results_error(folder, error), 0);
}
void Store::mark_reported(const Experiment& experiment, const nlohmann::ordered_json& answers) {
  impl_->mark_reported(experiment, answers);
}
void Store::conclude() { impl_->conclude(); }
std::vector<std::string> Store::notes() const { return impl_->notes(); }
std::vector<KeptRun> Store::runs(std::size_t level, const Seeds& seeds) const { return impl_->runs(level, seeds); }
std::vector<Diagnosis> Store::diagnoses(std::size_t level, const Seeds& seeds) const {
  return impl_->diagnoses(level, seeds);
}
Histogram Store::histogram(std::size_t level, std::size_t measure, const Seeds& seeds) const {
  return impl_->histogram(level, measure, seeds);
}
std::vector<SeedFigure> Store::figures(std::size_t level, std::size_t measure, const Seeds& seeds) const {
  return impl_->figures(level, measure, seeds);
}

}  // namespace orrery::experiment
