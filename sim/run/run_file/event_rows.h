// The events and timers of a run file, in rows or in blocks: how they are asked for, and read.
#pragma once

#include <array>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <tuple>
#include <unordered_set>
#include <vector>

#include "run/run_file/blocks.h"
#include "run/run_file/event_cache.h"
#include "run/run_file/older_names.h"
#include "run/run_file/run_file.h"
#include "run/run_file/statements.h"

namespace orrery::run_file {

std::int64_t number_of(RecordId event);

// The functions are those of RunFile, which says what they find. Rows that point nowhere throw SqliteError.
class EventRows {
 public:
  // The arguments must outlive this. `info` has no nodes until the run has begun.
  EventRows(Statements& statements, const RunInfo& info, const std::unordered_set<NameId>& names,
            const RecordRenames& renames)
      : statements_(statements), info_(info), names_(names), renames_(renames) {}
  // For a packed file, before anything is read.
  void read_from_blocks() { blocks_.emplace(statements_); }
  std::int64_t find_last_stored() const;
  // How far the file has come. One that is not final may already have rows beyond that.
  void set_extent(RecordId last, Instant reached, bool is_final);

  // Columns of any table, checked against the run. `what` names the column in the error.
  NodeId node_from(const Statement& row, int column, std::string_view what) const;
  NameId name_from(const Statement& row, int column, std::string_view what) const;  // kNoName for NULL
  RecordId event_from(const Statement& row, int column, std::string_view what) const;
  Instant time_from(const Statement& row, int column, std::string_view what) const;
  static ValueType type_from(const Statement& row, int column, std::string_view what);
  static Instant due_from(const Statement& row, int column);

  std::vector<Event> from(RecordId first, std::size_t count) const;
  std::optional<Event> one(RecordId id) const;
  std::vector<Event> way_back(RecordId from, RecordId first) const;
  RecordId last_until(Instant time, RecordId last) const;
  std::vector<Event> of_name(RecordKind kind, NameId name, RecordId first, std::size_t count) const;
  void for_each_of(RecordKind kind, const std::function<void(const Event&)>& visit) const;
  std::vector<Event> latest_of(RecordKind kind, NameId name, NodeId node, RecordId until, std::size_t count) const;
  std::vector<Event> changes(NodeId node, NameId field, RecordId first, RecordId last) const;
  std::vector<Event> under_way(RecordId keyframe) const;
  std::vector<TimerChange> timer_changes(RecordId first, RecordId last) const;

 private:
  NameId known_name(std::int64_t id, std::string_view what) const;
  Record read_record(const EventCells& cells) const;
  Event read_event(const EventCells& cells) const;
  Event read_event(const Statement& row) const;
  // Whether the event can be read without a statement of its own, by held().
  bool holds(std::int64_t id) const;
  Event held(std::int64_t id) const { return blocks_ ? read_event(blocks_->at(id)) : cache_.at(id); }
  void add_place(std::int64_t id, std::int64_t kind, std::int64_t name, std::int64_t node) const;
  std::vector<Event> all_of(std::span<const std::int64_t> ids) const;
  void read_places() const;
  void fill_cache() const;
  // Of one place those of [first, last].
  std::span<const std::int64_t> place(RecordKind kind, NameId name, NodeId node, RecordId first, RecordId last) const;

  Statements& statements_;
  const RunInfo& info_;
  const std::unordered_set<NameId>& names_;
  const RecordRenames& renames_;
  bool is_final_ = false;
  Instant latest_;  // no row has a later time
  std::int64_t last_ = 0;
  // The events apart from traffic by kind, name and node, read on before each use. An index in the file would cost its
  // writer more than the events themselves; here it is a tenth of that, and only for whoever asks.
  static constexpr std::int64_t kNowhere = -1;
  using Places = std::map<std::tuple<std::int64_t, std::int64_t, std::int64_t>, std::vector<std::int64_t>>;
  mutable Places places_;
  mutable std::array<Places::value_type*, 1021> recent_places_{};  // by a hash of the key
  mutable std::int64_t places_read_ = 0;
  mutable EventCache cache_;  // filled by of_name(), which scenes use; other readers see each event only once
  mutable std::optional<BlockReader> blocks_;
};

}  // namespace orrery::run_file
