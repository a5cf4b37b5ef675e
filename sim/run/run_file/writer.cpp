#include "run/run_file/writer.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <optional>
#include <set>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/core/life_cycle.h"
#include "base/input/installation.h"
#include "base/input/operating_system.h"
#include "base/text/json.h"
#include "run/run_file/background.h"
#include "run/run_file/format.h"
#include "run/run_file/journal_mode.h"
#include "run/run_file/json_text.h"
#include "run/run_file/portion_rows.h"
#include "run/run_file/run_rows.h"
#include "run/run_file/sqlite.h"
#include "run/run_file/target_file.h"
#include "run/story.h"

namespace orrery::run_file {

namespace {

// How old what a reader sees may be. The first commits come sooner, so that the window can open the run.
constexpr std::chrono::milliseconds kFirstCommit(10), kCommitEvery(100);

}  // namespace

class Writer::Impl {
 public:
  Impl(const std::string& path, TargetFile target, const Scenario& scenario, std::uint64_t seed, EventForm form)
      : path_(path),
        target_(std::move(target)),
        database_(target_.path(), Database::Mode::create),
        scenario_(scenario),
        form_(form) {
    // Each table takes at least one page, so larger pages would inflate the file of a short run.
    constexpr int kPageSize = 8192;
    // From its first page on the file says what it is. The journal begins only when there is something to read.
    database_.execute(
        fmt::format("PRAGMA page_size = {}; PRAGMA synchronous = OFF; PRAGMA application_id = {}; BEGIN;",
                    kPageSize, kApplicationId) +
        schema_sql(form));
    meta_.emplace(database_, "INSERT OR REPLACE INTO meta VALUES (?,?)");
    write_scenario(seed);
    database_.execute("COMMIT");
    if (!choose_journal_mode(database_)) wait_for_readers(database_);
    database_.execute("BEGIN");
  }

  void start(const RunInfo& info) {
    target_.keep();
    guarded([&] {
      info_ = &info;
      story_.on_start(info);
      write_actors(database_, info);
      write_meta("planned_end", info.end.nanoseconds());
      write_meta("end", std::int64_t{0});
      write_meta("records", std::int64_t{0});
      rows_.emplace(database_, info.nodes.size(), form_);
      commit();
      thread_.emplace([this](const Portion& portion) {
        rows_->write(portion);
        if (!os::has_concurrency() || std::chrono::steady_clock::now() - committed_ < commit_after_) return;
        commit();
        commit_after_ = std::min(2 * commit_after_, kCommitEvery);
      });
    });
  }

  void take(const RecordBatch& batch) {
    guarded([&] {
      story_.on_batch(batch);
      thread_->give(portion_of(batch));
    });
  }

  void finish(Instant end) {
    is_run_over_ = true;
    guarded([&] {
      story_.on_finish(end);
      thread_->give(portion_of({}));
      thread_->wait();
      rows_->finish(end);
      commit();
    });
  }

  bool conclude(const RunResult& result) {
    guarded([&] {
      write_result(database_, result);
      write_meta("fingerprint", std::string_view(result.fingerprint));
      write_meta("result", std::string_view(dump_json(to_json(result))));
      close_as(kComplete);
      { const Database closed = std::move(database_); }
      if (const auto published = target_.publish(); !published) error_ = published.error();
    });
    return error_.empty();
  }

  void break_off(const std::string& why) {
    if (info_ == nullptr) return;
    guarded([&] {
      thread_->wait();
      commit();
      write_meta("why", std::string_view(why));
      close_as(kBrokenOff);
    });
  }

  const std::string& error() const { return error_; }
  bool has_cut_run() const { return has_cut_run_; }

 private:
  using Json = nlohmann::ordered_json;

  // An error of SQLite's is remembered once, and the run ended.
  template <class Body>
  void guarded(Body body) {
    if (!error_.empty()) return;
    try {
      body();
    } catch (const SqliteError& error) {
      error_ = fmt::format("{}: {}; {}", path_, error.what(),
                           target_.is_replacement() ? "the earlier recording was kept"
                                                    : "the file contains the run up to " + to_text(committed_time_));
      give_up();
      if (info_ == nullptr || is_run_over_) return;
      has_cut_run_ = true;
      if (info_->stop) info_->stop();
    }
  }

  // Says why in the file where there is room for that; where there is not, the missing end says as much.
  void give_up() {
    try {
      database_.execute("ROLLBACK");
      const std::string why = error_;
      database_.execute("BEGIN");
      write_meta("why", std::string_view(why));
      write_meta("state", kBrokenOff);
      database_.execute("COMMIT");
    } catch (const SqliteError&) {
    }
  }

  template <class Value>
  void write_meta(std::string_view key, Value value) {
    meta_->bind(1, key).bind(2, value).run();
  }

  void write_scenario(std::uint64_t seed) {
    write_meta("scenario", std::string_view(scenario_.name));
    write_meta("path", std::string_view(scenario_.path));
    write_meta("title", std::string_view(scenario_.title));
    write_meta("story", std::string_view(scenario_.story));
    write_meta("source", std::string_view(scenario_.source));
    write_meta("variant", std::string_view(scenario_.variant));
    write_meta("seed", static_cast<std::int64_t>(seed));
    Json overrides = Json::array();
    for (const auto& [path, value] : scenario_.overrides) overrides.push_back({path, value});
    write_meta("overrides", std::string_view(dump_json(overrides)));
    write_meta("patterns", std::string_view(dump_json(scenario_.patterns)));
    write_meta("version", program_version());
    write_meta("state", kRecording);
    write_platform(database_, scenario_);
  }

  void learn(NameId name, Portion& portion) {
    NameId& recent = recent_names_[static_cast<std::size_t>(name) % recent_names_.size()];
    if (name == recent || name == kNoName) return;
    recent = name;
    if (names_.insert(name).second) portion.names.emplace_back(name, info_->names->text(name));
  }

  // Of a Record of this kind, the numbers that are names.
  void learn_names(const Record& record, Portion& portion) {
    learn(record.name, portion);
    switch (record.kind) {
      case RecordKind::event:
        if (const auto saturated = life_cycle::kLinkSaturated.in(record)) learn(saturated->link, portion);
        return;
      case RecordKind::dropped: return learn(record.as<records::Dropped>().reason, portion);
      case RecordKind::fault_began:
      case RecordKind::fault_ended: return learn(record.as<records::Fault>().verb, portion);
      case RecordKind::state:
        if (const auto state = record.as<records::State>(); state.type == ValueType::name)
          for (const std::int64_t value : {state.value, state.previous}) learn(static_cast<NameId>(value), portion);
        return;
      default: return;
    }
  }

  // With what the story has told since the last one.
  Portion portion_of(const RecordBatch& batch) {
    Portion portion;
    portion.records.assign(batch.records.begin(), batch.records.end());
    portion.timers.assign(batch.timers.begin(), batch.timers.end());
    portion.notes.swap(told_);
    portion.details.reserve(batch.descriptions.size());
    for (const RecordBatch::Described& described : batch.descriptions) {
      const std::size_t begin = portion.text.size();
      append_json(portion.text, described.description);
      portion.details.push_back({described.record, begin, portion.text.size() - begin});
    }
    for (const Record& record : portion.records) learn_names(record, portion);
    for (const TimerChange& change : portion.timers) learn(change.name, portion);
    portion.spans.reserve(batch.spans.size());
    for (const SpanNode* span : batch.spans) {
      portion.spans.push_back(*span);
      for (const NameId name : {span->name, span->topic, span->reason}) learn(name, portion);
    }
    return portion;
  }

  void commit() {
    write_meta("end", rows_->now().nanoseconds());
    write_meta("records", static_cast<std::int64_t>(rows_->reached()));
    database_.execute("COMMIT");
    committed_ = std::chrono::steady_clock::now();
    committed_time_ = rows_->now();
    database_.execute("BEGIN");
  }

  // Everything stands in the one file, and on the disk, before the file says so.
  void close_as(std::string_view state) {
    database_.execute("COMMIT; PRAGMA synchronous = FULL; PRAGMA wal_checkpoint(TRUNCATE); BEGIN");
    write_meta("state", state);
    database_.execute("COMMIT");
    rows_.reset();
    meta_.reset();
    database_.execute("PRAGMA wal_checkpoint(TRUNCATE)");
    try {
      database_.execute("PRAGMA journal_mode = DELETE");
    } catch (const SqliteError&) {
      // Somebody reads the file at this moment: see TargetFile::publish().
    }
  }

  const std::string path_;
  TargetFile target_;  // longer than the database: SQLite removes its journal by name
  Database database_;
  const Scenario& scenario_;
  const EventForm form_;
  std::optional<Statement> meta_;
  std::optional<PortionRows> rows_;

  const RunInfo* info_ = nullptr;
  std::vector<StoryLine> told_;
  Story story_{Weight::story, [this](const StoryLine& line) { told_.push_back(line); }};
  std::set<NameId> names_;
  std::array<NameId, 256> recent_names_{};  // most names are asked for again and again

  std::chrono::steady_clock::time_point committed_;
  std::chrono::milliseconds commit_after_ = kFirstCommit;
  Instant committed_time_;
  std::string error_;
  bool is_run_over_ = false;
  bool has_cut_run_ = false;
  // Writes the run while it goes on: until it has nothing more to do, the database is its own. Last, so that it is over
  // before anything else is.
  std::optional<Background<Portion>> thread_;
};

Writer::Writer(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Writer::~Writer() = default;

tl::expected<std::unique_ptr<Writer>, std::string> Writer::create(const std::string& path, const Scenario& scenario,
                                                                  std::uint64_t seed, EventForm form) {
  auto target = TargetFile::claim(path);
  if (!target) return tl::unexpected(std::move(target.error()));
  try {
    return std::unique_ptr<Writer>(new Writer(std::make_unique<Impl>(path, *std::move(target), scenario, seed, form)));
  } catch (const SqliteError& error) {
    return tl::unexpected(fmt::format("{}: {}", path, error.what()));
  }
}

void Writer::on_start(const RunInfo& info) { impl_->start(info); }
void Writer::on_batch(const RecordBatch& batch) { impl_->take(batch); }
void Writer::on_finish(Instant end) { impl_->finish(end); }
const std::string& Writer::error() const { return impl_->error(); }
bool Writer::has_cut_run() const { return impl_->has_cut_run(); }
bool Writer::conclude(const RunResult& result) { return impl_->conclude(result); }
void Writer::break_off(const std::string& why) { impl_->break_off(why); }

tl::expected<RunResult, std::string> run_traced(const Scenario& scenario, RunRequest request, const std::string& trace,
                                                EventForm form) {
  if (trace.empty()) return run_scenario(scenario, request);
  auto writer = Writer::create(trace, scenario, request.seed, form);
  if (!writer) return tl::unexpected(fmt::format("orrery run: {}\n", writer.error()));
  request.sinks.push_back(writer->get());
  auto result = run_scenario(scenario, request);
  if (!result)
    (*writer)->break_off(result.error());
  else if ((*writer)->has_cut_run())
    return tl::unexpected(fmt::format("orrery run: {}\n", (*writer)->error()));
  else if (!(*writer)->conclude(*result))
    result->run_file_error = (*writer)->error();
  return result;
}

}  // namespace orrery::run_file
