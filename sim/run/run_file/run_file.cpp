#include "run/run_file/run_file.h"

#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <limits>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/core/value_text.h"
#include "base/input/installation.h"
#include "base/text/json.h"
#include "base/text/safe_text.h"
#include "run/run_file/damage.h"
#include "run/run_file/event_rows.h"
#include "run/run_file/file_lock.h"
#include "run/run_file/format.h"
#include "run/run_file/json_text.h"
#include "run/run_file/older_spans.h"
#include "run/run_file/span_rows.h"
#include "run/run_file/sqlite.h"
#include "run/run_file/statements.h"
#include "run/run_file/target_file.h"
#include "run/run_file/versions.h"
#include "run/story.h"
#include "run/tone_text.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/migration/stored_names.h"
#include "scenario/stored_text.h"

namespace orrery::run_file {

namespace {

namespace fs = std::filesystem;

constexpr std::string_view kTooYoung = "is still being created and cannot be read yet";
// In nanoseconds: more than a year, longer than any scenario may run.
constexpr std::int64_t kMaxRunLength = std::int64_t{1} << 55;
constexpr std::string_view kMeta = "SELECT value FROM meta WHERE key = ?";

std::string meta_text(Statements& statements, std::string_view key) {
  auto row = statements.lend(kMeta);
  return row->bind(1, key).step() ? std::string(row->text(0)) : std::string();
}

std::int64_t meta_number(Statements& statements, std::string_view key) {
  auto row = statements.lend(kMeta);
  return row->bind(1, key).step() ? row->number(0) : 0;
}

// 0 if the key is absent, as it is before the run has begun.
std::int64_t meta_within(Statements& statements, std::string_view key, std::int64_t most) {
  auto row = statements.lend(kMeta);
  return row->bind(1, key).step() ? integer_within(*row, 0, 0, most, fmt::format("'{}' in its metadata", key)) : 0;
}

// "null" if the key is absent.
std::string meta_json_text(Statements& statements, std::string_view key) {
  std::string text = meta_text(statements, key);
  if (text.empty()) return "null";
  if (!is_sound_json(text)) throw SqliteError::damage(fmt::format("'{}' in its metadata is not valid JSON", key));
  return text;
}

nlohmann::ordered_json meta_json(Statements& statements, std::string_view key) {
  return parse_json(meta_json_text(statements, key));
}

// What can be told of a file that is none, before SQLite says it in its own words; empty where nothing is wrong.
std::string find_fault(const std::string& path) {
  std::error_code ignored;
  const fs::file_status status = fs::status(path, ignored);
  if (!fs::exists(status)) return fmt::format("{}: no such file", path);
  if (!fs::is_regular_file(status)) return fmt::format("{} is not a file", path);
  const auto file = shared_descriptor(path);
  if (!file) return fmt::format("{} cannot be read", path);
  constexpr std::string_view kMagic("SQLite format 3\0", 16);
  std::string magic(kMagic.size(), '\0');
  const auto size = ::pread(*file, magic.data(), magic.size(), 0);
  if (size == std::ssize(kMagic) && magic == kMagic) return {};
  const bool is_young = size == 0 && is_being_written(*file);
  return fmt::format("{} {}", path, is_young ? kTooYoung : "is not a run file");
}

// A file that ends before its pages do. One that is being written may have pages in its journal alone.
std::string find_truncation(const std::string& path, Database& database) {
  std::error_code ignored;
  if (fs::exists(path + "-wal", ignored)) return {};
  const auto expected = database.number("PRAGMA page_count") * database.number("PRAGMA page_size");
  const auto size = static_cast<std::int64_t>(fs::file_size(path, ignored));
  if (size >= expected) return {};
  return fmt::format("{} is damaged: it ends after {} of {} bytes", path, size, expected);
}

}  // namespace

Description Event::description() const { return description_from(details_json()); }

std::string Event::details_json() const {
  std::string json = single_line(details);
  if (!json.empty() && !(json.starts_with('{') && is_sound_json(json)))
    throw SqliteError::damage(fmt::format("event {}: its details are not a JSON object", number_of(record.id)));
  return json;
}

class RunFile::Impl {
 public:
  // `stored_at` differs from `path` while a run replaces an earlier recording.
  Impl(const std::string& path, const std::string& stored_at)
      : path_(path),
        is_replacement_(stored_at != path),
        lock_(shared_descriptor(stored_at)),
        database_(stored_at, Database::Mode::read) {}

  // An error, or empty.
  std::string check() {
    if (database_.number("PRAGMA application_id") != kApplicationId) return fmt::format("{} is not a run file", path_);
    const std::int64_t version = database_.number("PRAGMA user_version");
    if (version == 0) return fmt::format("{} {}", path_, kTooYoung);
    if (version > kPackedVersion)
      return fmt::format("{} was written by a newer Orrery (format {}; this one reads up to {})", path_, version,
                         kPackedVersion);
    if (version == kPackedVersion) events_.read_from_blocks();
    has_call_log_ = database_.number("SELECT count(*) FROM sqlite_master WHERE name = 'span_blocks'") > 0;
    return is_replacement_ ? "" : find_truncation(path_, database_);
  }

  void load() {
    head_.scenario = meta_text(statements_, "scenario");
    head_.path = meta_text(statements_, "path");
    head_.title = meta_text(statements_, "title");
    head_.story = meta_text(statements_, "story");
    head_.source = meta_text(statements_, "source");
    head_.variant = meta_text(statements_, "variant");
    head_.version = meta_text(statements_, "version");
    if (head_.version.empty())
      head_.version = database_.number("PRAGMA user_version") == 1 ? kFirstRelease : kSecondRelease;
    head_.seed = static_cast<std::uint64_t>(meta_number(statements_, "seed"));
    for (const auto& item : meta_json(statements_, "overrides"))
      head_.overrides.emplace_back(item.at(0).get<std::string>(), item.at(1).get<std::string>());
    migrate_head();
    for (const auto& item : meta_json(statements_, "patterns")) head_.patterns.push_back(item.get<std::string>());
    meta_json_text(statements_, "result");  // checked here, so that result() need not fail
    info_.names = &names_;
    refresh();
  }

  bool refresh() {
    const RecordId before = last_;
    const Completeness was = completeness_;
    // Who holds the lock is asked first: a writer that ends in between has then told its state.
    const bool is_written = is_locked();
    // Then the state: if it is final, so is everything that is read after it.
    const std::string state = meta_text(statements_, "state");
    if (state != kRecording && state != kComplete && state != kBrokenOff)
      throw SqliteError::damage(fmt::format("its recording state {} is unknown", in_quotes(state)));
    // How far the file goes is asked next: what belongs to those events is there by then.
    const std::int64_t last = meta_within(statements_, "records", std::numeric_limits<std::int64_t>::max());
    const Instant reached = Instant::nanoseconds(meta_within(statements_, "end", kMaxRunLength));
    if (info_.nodes.empty()) load_nodes();
    check_extent(last, reached, state == kComplete);
    load_names();
    last_ = RecordId{static_cast<std::uint64_t>(last)};
    reached_ = reached;
    events_.set_extent(last_, reached_, state == kComplete);
    are_spans_current_ = are_spans_current_ && last_ == before && !has_call_log_;
    why_ = meta_text(statements_, "why");
    fingerprint_ = meta_text(statements_, "fingerprint");
    if (state == kComplete)
      completeness_ = Completeness::complete;
    else if (state == kBrokenOff)
      completeness_ = Completeness::broken_off;
    else
      completeness_ = is_written ? Completeness::recording : Completeness::cut_off;
    // Keeping the read lock stops SQLite from looking for journals under the old name, which the next run reuses.
    if (is_replacement_ && completeness_ != was && database_.text("PRAGMA journal_mode") != "wal")
      database_.execute("PRAGMA locking_mode = EXCLUSIVE; PRAGMA schema_version");
    return last_ != before || completeness_ != was;
  }

  SpanReader& spans(const RunFile& file) {
    if (!are_spans_current_ && has_call_log_) spans_.refresh(reached_);
    if (!are_spans_current_ && !has_call_log_) spans_.adopt(infer_spans(file, names_), reached_);
    are_spans_current_ = true;
    return spans_;
  }

  std::vector<Note> read_notes(Statement& rows) const {
    std::vector<Note> notes;
    while (rows.step()) {
      const std::string_view text = rows.text(4);
      const bool is_output = text.starts_with(kPrinted) || text.starts_with(kProgramError);
      notes.push_back({events_.event_from(rows, 0, "the event of a note"),
                       events_.time_from(rows, 1, "the time of a note"), std::string(rows.text(2)),
                       tone_from(rows.text(3)).value_or(Tone::plain),
                       is_output ? std::string(text) : current_sentence(text), is_output});
    }
    return notes;
  }

  std::string current_sentence(std::string_view text) const {
    return older_scenario_ ? migration::migrated_sentence(text) : std::string(text);
  }

  std::string path_;
  bool is_replacement_;
  std::shared_ptr<const int> lock_;
  mutable Database database_;
  mutable Statements statements_{database_};
  Head head_;
  RunInfo info_;
  NameTable names_;
  std::unordered_set<NameId> name_ids_;
  std::optional<YamlNode> older_scenario_;  // set if the file has the names of format 1
  RecordRenames renames_;
  EventRows events_{statements_, info_, name_ids_, renames_};
  SpanReader spans_{statements_, info_};
  bool has_call_log_ = false, are_spans_current_ = false;
  RecordId last_{};
  Instant reached_;
  Completeness completeness_ = Completeness::recording;
  std::string why_, fingerprint_;
  std::optional<RunResult> result_;  // parsed on first use

 private:
  // Whether a writer lives: it holds the lock of the file as long as it does.
  bool is_locked() const { return !lock_ || is_being_written(*lock_); }

  void migrate_head() {
    if (auto root = parse_map(head_.source); root && migration::is_format_1(*root)) {
      head_.source = migration::editable_text(head_.source);
      head_.overrides = migration::migrated_overrides(*root, head_.overrides, head_.variant);
      if (head_.version != program_version()) older_scenario_ = std::move(root);
    }
    if (head_.version != program_version()) head_.source = stored_text(head_.source, {head_.variant, head_.overrides});
  }

  void add_current_names(std::string_view stored) {
    for (const migration::NameKind kind : {migration::NameKind::event, migration::NameKind::fault})
      if (const migration::Rename* rename = migration::find_rename(kind, stored))
        renames_.add(kind, stored, names_.intern_text(rename->name).text(), rename->fields);
  }

  void load_nodes() {
    info_.seed = head_.seed;
    auto nodes = statements_.lend("SELECT id, name, \"group\", kind, host FROM nodes ORDER BY id");
    while (nodes->step()) {
      if (nodes->number(0) != std::ssize(info_.nodes))
        throw SqliteError::damage(fmt::format("node {} is missing", info_.nodes.size()));
      info_.nodes.push_back({std::string(identifier_from(*nodes, 1)), std::string(identifier_from(*nodes, 2)),
                             std::string(identifier_from(*nodes, 3)), std::string(nodes->text(4))});
    }
    // After the nodes, which the writer commits together with it.
    info_.end = Instant::nanoseconds(meta_within(statements_, "planned_end", kMaxRunLength));
    auto faults = statements_.lend("SELECT id, target, link, options FROM faults");
    while (faults->step())
      info_.faults.push_back({std::string(faults->text(0)), std::string(faults->text(1)), std::string(faults->text(2)),
                              std::string(faults->text(3))});
  }

  // The id of a name is the hash of its text. For a name without a known text the writer stores a placeholder.
  void load_names() {
    auto rows = statements_.lend("SELECT id, text FROM names");
    while (rows->step()) {
      const NameId id{static_cast<std::uint32_t>(rows->number(0))};
      if (!name_ids_.insert(id).second || rows->text(1) == fmt::format("?{:08x}", rows->number(0))) continue;
      if (name_id(rows->text(1)) != id)
        throw SqliteError::damage(fmt::format("the name {} does not match its id", in_quotes(rows->text(1))));
      names_.intern_text(rows->text(1));
      if (older_scenario_) add_current_names(rows->text(1));
    }
  }

  // What is read of a file relies on these.
  void check_extent(std::int64_t last, Instant reached, bool is_complete) {
    if (reached > info_.end)
      throw SqliteError::damage(
          fmt::format("it ends at {}, after its planned end at {}", to_text(reached), to_text(info_.end)));
    if (last > 0 && info_.nodes.empty()) throw SqliteError::damage("it has no nodes");
    if (const std::int64_t held = events_.find_last_stored(); held < last || (is_complete && held != last))
      throw SqliteError::damage(fmt::format("its events end at {}, but its metadata lists {}", held, last));
    if (last > database_.number("PRAGMA page_count") * database_.number("PRAGMA page_size"))
      throw SqliteError::damage(fmt::format("it is too small for {} events", last));
  }
};

RunFile::RunFile(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
RunFile::RunFile(RunFile&&) noexcept = default;
RunFile& RunFile::operator=(RunFile&&) noexcept = default;
RunFile::~RunFile() = default;

tl::expected<RunFile, std::string> RunFile::open(const std::string& path) {
  if (std::string fault = find_fault(path); !fault.empty()) return tl::unexpected(std::move(fault));
  const auto open_at = [&](const std::string& stored_at) -> tl::expected<RunFile, std::string> {
    try {
      auto impl = std::make_unique<Impl>(path, stored_at);
      if (std::string fault = impl->check(); !fault.empty()) return tl::unexpected(std::move(fault));
      impl->load();
      return RunFile(std::move(impl));
    } catch (const SqliteError& error) {
      return tl::unexpected(error.is_damage() ? fmt::format("{} is damaged: {}", path, error.what())
                                              : fmt::format("{} cannot be read: {}", path, error.what()));
    } catch (const nlohmann::json::exception&) {
      return tl::unexpected(fmt::format("{} is damaged: its metadata cannot be read", path));
    }
  };
  if (const auto partial = shared_descriptor(partial_path(path)); partial && is_being_written(*partial))
    if (auto file = open_at(partial_path(path))) return file;
  return open_at(path);
}

const std::string& RunFile::path() const { return impl_->path_; }
const Head& RunFile::head() const { return impl_->head_; }
const RunInfo& RunFile::info() const { return impl_->info_; }

std::string_view RunFile::node_name(NodeId node) const {
  return index(node) < info().nodes.size() ? std::string_view(info().nodes[index(node)].name) : "-";
}

std::optional<NodeId> RunFile::find_node(std::string_view name) const {
  for (std::uint32_t i = 0; i < info().nodes.size(); ++i)
    if (info().nodes[i].name == name) return NodeId{i};
  return std::nullopt;
}

std::vector<Host> RunFile::hosts() const {
  std::vector<Host> hosts;
  auto rows = impl_->statements_.lend("SELECT name, zone, latency, bandwidth FROM hosts");
  while (rows->step())
    hosts.push_back({std::string(rows->text(0)), std::string(rows->text(1)),
                     Duration::nanoseconds(integer_within(*rows, 2, 0, kMaxRunLength, "the latency of a host")),
                     rows->real(3)});
  return hosts;
}

std::vector<Link> RunFile::links() const {
  std::vector<Link> links;
  auto rows = impl_->statements_.lend("SELECT \"from\", \"to\", what FROM links");
  while (rows->step())
    links.push_back({std::string(rows->text(0)), std::string(rows->text(1)), migration::current_link(rows->text(2))});
  return links;
}

bool RunFile::refresh() { return impl_->refresh(); }
Completeness RunFile::completeness() const { return impl_->completeness_; }
const std::string& RunFile::why() const { return impl_->why_; }
RecordId RunFile::last() const { return impl_->last_; }
Instant RunFile::reached() const { return impl_->reached_; }
const std::string& RunFile::fingerprint() const { return impl_->fingerprint_; }

std::optional<RunResult> RunFile::result() const {
  if (impl_->result_) return impl_->result_;
  auto json = meta_json(impl_->statements_, "result");
  if (!json.is_object()) return std::nullopt;
  // Format 1 lacks these lists.
  for (const char* key : {"told", "topics"}) json.emplace(key, nlohmann::ordered_json::array());
  if (impl_->older_scenario_) migrate_result(*impl_->older_scenario_, json);
  if (auto result = result_from_json(json)) impl_->result_ = *std::move(result);
  if (impl_->result_ && impl_->older_scenario_) impl_->result_->overrides = head().overrides;
  return impl_->result_;
}

std::vector<Event> RunFile::events(RecordId first, std::size_t count) const {
  std::vector<Event> events = impl_->events_.from(first, count);
  first = std::max(first, RecordId{1});
  const std::size_t known = last() < first ? 0 : static_cast<std::size_t>(last()) - static_cast<std::size_t>(first) + 1;
  if (events.size() < std::min(count, known))
    throw SqliteError::damage(fmt::format("events from {} on are missing", number_of(first)));
  return events;
}
std::optional<Event> RunFile::event(RecordId id) const { return impl_->events_.one(id); }
RecordId RunFile::last_until(Instant time) const { return impl_->events_.last_until(time, last()); }

std::vector<Event> RunFile::way_back(RecordId from, RecordId first) const {
  return impl_->events_.way_back(from, first);
}

std::vector<Event> RunFile::events_of(RecordKind kind, NameId name, RecordId first, std::size_t count) const {
  return impl_->events_.of_name(kind, name, first, count);
}

void RunFile::for_each_of(RecordKind kind, const std::function<void(const Event&)>& visit) const {
  impl_->events_.for_each_of(kind, visit);
}

std::vector<Event> RunFile::latest_of(RecordKind kind, NameId name, NodeId node, RecordId until,
                                      std::size_t count) const {
  return impl_->events_.latest_of(kind, name, node, until, count);
}

std::vector<Event> RunFile::changes(NodeId node, NameId field, RecordId first, RecordId last) const {
  return impl_->events_.changes(node, field, first, last);
}

std::vector<Event> RunFile::under_way(RecordId keyframe) const { return impl_->events_.under_way(keyframe); }

std::vector<TimerChange> RunFile::timer_changes(RecordId first, RecordId last) const {
  return impl_->events_.timer_changes(first, last);
}

bool RunFile::has_call_log() const { return impl_->has_call_log_; }

void RunFile::for_each_span(Instant from, Instant to, const std::function<void(const Span&)>& visit) const {
  impl_->spans(*this).for_each(from, to, visit);
}

std::vector<Span> RunFile::spans_of(std::int64_t request) const { return impl_->spans(*this).of_request(request); }

std::int64_t RunFile::note_count() const { return impl_->database_.number("SELECT count(*) FROM notes"); }

std::vector<Note> RunFile::notes(RecordId first, RecordId last) const {
  auto rows = impl_->statements_.lend(
      "SELECT event, time, who, tone, text FROM notes WHERE event BETWEEN ? AND ? ORDER BY event, id");
  rows->bind(1, number_of(first)).bind(2, number_of(last));
  return impl_->read_notes(*rows);
}

std::vector<Note> RunFile::all_notes(std::size_t limit) const {
  auto rows = impl_->statements_.lend("SELECT event, time, who, tone, text FROM notes ORDER BY id LIMIT ?");
  rows->bind(1, static_cast<std::int64_t>(limit));
  return impl_->read_notes(*rows);
}

std::vector<Operation> RunFile::operations(RecordId first, RecordId last) const {
  const EventRows& events = impl_->events_;
  std::vector<Operation> operations;
  auto rows = impl_->statements_.lend(
      "SELECT invoked, ended, node, number, name, key, value, began, took, outcome, result FROM operations "
      "WHERE invoked BETWEEN ? AND ? ORDER BY invoked");
  rows->bind(1, number_of(first)).bind(2, number_of(last));
  while (rows->step()) {
    Operation& operation = operations.emplace_back();
    operation.invoked = events.event_from(*rows, 0, "the first event of an operation");
    if (!rows->is_null(1)) operation.ended = events.event_from(*rows, 1, "the last event of an operation");
    operation.client = events.node_from(*rows, 2, "the client of an operation");
    operation.number = rows->number(3);
    operation.name = events.name_from(*rows, 4, "the name of an operation");
    operation.key = rows->number(5);
    operation.value = rows->number(6);
    operation.began = events.time_from(*rows, 7, "the start time of an operation");
    if (!rows->is_null(8)) operation.took = events.time_from(*rows, 8, "the duration of an operation").since_start();
    operation.outcome = std::string(rows->text(9));
    if (!rows->is_null(10)) operation.result = rows->number(10);
  }
  return operations;
}

std::vector<StoredViolation> RunFile::violations() const {
  std::vector<StoredViolation> violations;
  auto rows = impl_->statements_.lend("SELECT event, time, invariant, node, text FROM violations ORDER BY event, id");
  while (rows->step())
    violations.push_back({impl_->events_.event_from(*rows, 0, "the event of a violation"),
                          impl_->events_.time_from(*rows, 1, "the time of a violation"),
                          migration::current_name(migration::NameKind::invariant, rows->text(2)),
                          std::string(rows->text(3)), impl_->current_sentence(rows->text(4))});
  return violations;
}

RunFile::Keyframe RunFile::keyframe_before(RecordId event) const {
  auto found = impl_->statements_.lend("SELECT max(event) FROM keyframes WHERE event <= ?");
  Keyframe keyframe{RecordId{}, SystemState(info().nodes.size())};
  const EventRows& events = impl_->events_;
  if (found->bind(1, number_of(event)).step() && !found->is_null(0))
    keyframe.event = events.event_from(*found, 0, "the event of a keyframe");
  const std::int64_t id = number_of(keyframe.event);
  const auto node_at = [&](const Statement& row) -> NodeState& {
    return keyframe.state.nodes.at(index(events.node_from(row, 0, "a node of a keyframe")));
  };
  auto nodes = impl_->statements_.lend("SELECT node, up, paused, since FROM keyframe_nodes WHERE keyframe = ?");
  nodes->bind(1, id);
  for (NodeState& node : keyframe.state.nodes) node.vacant = id != 0;  // unless it has a row
  while (nodes->step()) {
    NodeState& node = node_at(*nodes);
    node.vacant = false;
    node.up = nodes->number(1) != 0;
    node.paused = nodes->number(2) != 0;
    node.since = events.time_from(*nodes, 3, "a time in a keyframe");
  }
  auto fields =
      impl_->statements_.lend("SELECT node, field, value, type, event, since FROM keyframe_fields WHERE keyframe = ?");
  fields->bind(1, id);
  while (fields->step())
    node_at(*fields).fields.push_back({events.name_from(*fields, 1, "a field of a keyframe"), fields->number(2),
                                       EventRows::type_from(*fields, 3, "a value type in a keyframe"),
                                       events.event_from(*fields, 4, "an event in a keyframe"),
                                       events.time_from(*fields, 5, "a time in a keyframe")});
  auto timers =
      impl_->statements_.lend("SELECT number, node, name, set_at, due FROM keyframe_timers WHERE keyframe = ?");
  timers->bind(1, id);
  while (timers->step())
    keyframe.state.timers.set(
        static_cast<std::uint64_t>(timers->number(0)),
        {events.node_from(*timers, 1, "the node of a timer"), events.name_from(*timers, 2, "the name of a timer"),
         events.time_from(*timers, 3, "the start time of a timer"), EventRows::due_from(*timers, 4)});
  return keyframe;
}

std::optional<RecordId> RunFile::keyframe_after(RecordId event) const {
  auto found = impl_->statements_.lend("SELECT event FROM keyframes WHERE event > ? ORDER BY event LIMIT 1");
  if (!found->bind(1, number_of(event)).step()) return std::nullopt;
  return impl_->events_.event_from(*found, 0, "the event of a keyframe");
}

}  // namespace orrery::run_file
