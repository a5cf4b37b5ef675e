#include "run/run_file/event_rows.h"

#include <algorithm>
#include <functional>
#include <limits>

#include <fmt/format.h>

#include "run/run_file/damage.h"
#include "run/run_file/format.h"

namespace orrery::run_file {

std::int64_t number_of(RecordId event) { return static_cast<std::int64_t>(event); }

namespace {

constexpr std::int64_t kMaxInteger = std::numeric_limits<std::int64_t>::max();
constexpr std::int64_t kMaxName = std::numeric_limits<std::uint32_t>::max();
constexpr std::string_view kEventColumns = "id, time, kind, node, name, peer, cause, a, b, c, details";

std::string select_events(std::string_view which) {
  return fmt::format("SELECT {} FROM events {}", kEventColumns, which);
}
const std::string kSelectOne = select_events("WHERE id = ?");

// For errors, by EventCells::Column.
constexpr std::string_view kCellNames[] = {"its id",   "its time",  "its kind",     "its node",     "its name",
                                           "its peer", "its cause", "its column a", "its column b", "its column c"};

EventCells cells_of(const Statement& row) {
  EventCells cells{{}, row.text(EventCells::c + 1)};
  for (int column = 0; column <= EventCells::c; ++column)
    if (row.is_integer(column))
      cells.values[column] = row.number(column);
    else if (!row.is_null(column))
      integer_within(row, column, 0, 0, kCellNames[column]);  // throws
  return cells;
}

// An unfinished statement keeps the read transaction open. Otherwise each row would lock and examine the file.
Statements::Loan begin_reading(Statements& statements) {
  auto transaction = statements.lend("SELECT 1 FROM meta");
  transaction->step();
  return transaction;
}

[[noreturn]] void throw_for_event(std::int64_t id, const SqliteError& error) {
  throw SqliteError::damage(fmt::format("event {}: {}", id, error.what()));
}

}  // namespace

std::int64_t EventRows::find_last_stored() const {
  if (blocks_) return blocks_->refresh();
  auto row = statements_.lend("SELECT max(id) FROM events");
  return row->step() ? row->number(0) : 0;
}

void EventRows::set_extent(RecordId last, Instant reached, bool is_final) {
  last_ = number_of(last);
  is_final_ = is_final;
  latest_ = is_final ? reached : info_.end;
}

NodeId EventRows::node_from(const Statement& row, int column, std::string_view what) const {
  return NodeId{static_cast<std::uint32_t>(integer_within(row, column, 0, std::ssize(info_.nodes) - 1, what))};
}

NameId EventRows::name_from(const Statement& row, int column, std::string_view what) const {
  if (row.is_null(column)) return kNoName;
  return known_name(integer_within(row, column, 0, kMaxName, what), what);
}

NameId EventRows::known_name(std::int64_t id, std::string_view what) const {
  const NameId name{static_cast<std::uint32_t>(id)};
  if (is_final_ && name != kNoName && !names_.contains(name))
    throw SqliteError::damage(fmt::format("{} is {}, which is not in the table of names", what, id));
  return name;
}

RecordId EventRows::event_from(const Statement& row, int column, std::string_view what) const {
  return RecordId{static_cast<std::uint64_t>(integer_within(row, column, 0, is_final_ ? last_ : kMaxInteger, what))};
}

Instant EventRows::time_from(const Statement& row, int column, std::string_view what) const {
  return Instant::nanoseconds(integer_within(row, column, 0, latest_.nanoseconds(), what));
}

ValueType EventRows::type_from(const Statement& row, int column, std::string_view what) {
  return ValueType{integer_within(row, column, 0, static_cast<std::int64_t>(ValueType::boolean), what)};
}

// A timer may be due long after the run has ended.
Instant EventRows::due_from(const Statement& row, int column) {
  return Instant::nanoseconds(integer_within(row, column, 0, Instant::max().nanoseconds(), "the due time of a timer"));
}

Record EventRows::read_record(const EventCells& cells) const {
  using enum EventCells::Column;
  const auto within = [&](EventCells::Column column, std::int64_t least, std::int64_t most,
                          std::string_view what = {}) {
    const std::optional<std::int64_t>& value = cells.values[column];
    if (!value || *value < least || *value > most) [[unlikely]]
      throw_outside(value, least, most, what.empty() ? kCellNames[column] : what);
    return *value;
  };
  const auto any_integer = [&](EventCells::Column column) { return within(column, -kMaxInteger - 1, kMaxInteger); };
  const auto node_in = [&](EventCells::Column column) {
    return NodeId{static_cast<std::uint32_t>(within(column, 0, std::ssize(info_.nodes) - 1))};
  };
  const auto known = kind_of(cells.values[kind].value_or(0));
  if (!known) throw SqliteError::damage("its kind is unknown");
  const bool is_fault = known == RecordKind::fault_began || known == RecordKind::fault_ended;
  const bool is_message = known == RecordKind::delivered || known == RecordKind::dropped;
  Record record{};
  record.kind = *known;
  record.id = RecordId{static_cast<std::uint64_t>(within(id, 0, is_final_ ? last_ : kMaxInteger))};
  if (record.id == RecordId{}) throw SqliteError::damage("ids begin at 1");
  record.time = Instant::nanoseconds(within(time, 0, latest_.nanoseconds()));
  if (!is_fault || cells.values[node]) record.node = node_in(node);
  if (cells.values[name]) record.name = known_name(within(name, 0, kMaxName), kCellNames[name]);
  if (is_message || cells.values[peer]) record.peer = node_in(peer);
  if (cells.values[cause]) record.cause = RecordId{static_cast<std::uint64_t>(within(cause, 0, *cells.values[id] - 1))};
  record.a = is_traffic(*known) ? within(a, 0, record.time.nanoseconds(), "its start time") : any_integer(a);
  constexpr std::int64_t kMaxSize = std::int64_t{1} << 60;
  record.b = is_message ? within(b, 0, kMaxSize, "its size") : any_integer(b);
  record.c = known == RecordKind::state ? within(c, 0, static_cast<std::int64_t>(ValueType::boolean), "its value type")
                                        : any_integer(c);
  return renames_.empty() ? record : renames_.renamed(record);
}

Event EventRows::read_event(const EventCells& cells) const try {
  return {read_record(cells), cells.details.empty() ? std::string() : std::string(cells.details)};
} catch (const SqliteError& error) {
  throw_for_event(cells.values[EventCells::id].value_or(0), error);
}

Event EventRows::read_event(const Statement& row) const {
  EventCells cells;
  try {
    cells = cells_of(row);
  } catch (const SqliteError& error) {
    throw_for_event(row.number(0), error);
  }
  return read_event(cells);
}

bool EventRows::holds(std::int64_t id) const {
  if (!blocks_) return cache_.contains(id);
  // Keyframes can refer to blocks that were written after the last refresh.
  return id >= 1 && (id <= blocks_->last() || (!is_final_ && id <= blocks_->refresh()));
}

std::vector<Event> EventRows::from(RecordId first, std::size_t count) const {
  static const std::string sql = select_events("WHERE id >= ? ORDER BY id LIMIT ?");
  std::vector<Event> events;
  constexpr std::size_t kReservedMax = 8192;
  events.reserve(std::min(count, kReservedMax));
  std::int64_t id = std::max<std::int64_t>(number_of(first), 1);
  for (; events.size() < count && holds(id); ++id) events.push_back(held(id));
  if (events.size() < count && !blocks_) {
    auto rows = statements_.lend(sql);
    rows->bind(1, id).bind(2, static_cast<std::int64_t>(count - events.size()));
    while (rows->step()) events.push_back(read_event(*rows));
  }
  // Their numbers have no gaps.
  if (!events.empty() && number_of(events.back().record.id) - std::max<std::int64_t>(number_of(first), 1) + 1 !=
                             static_cast<std::int64_t>(events.size()))
    throw SqliteError::damage(
        fmt::format("an event between {} and {} is missing", number_of(first), number_of(events.back().record.id)));
  if (events.empty()) return events;
  const std::optional<Event> before = one(RecordId{static_cast<std::uint64_t>(events.front().record.id) - 1});
  Instant previous = before ? before->record.time : Instant::start();
  for (const Event& event : events) {
    if (event.record.time < previous)
      throw SqliteError::damage(
          fmt::format("event {} is earlier than the event before it", number_of(event.record.id)));
    previous = event.record.time;
  }
  return events;
}

std::optional<Event> EventRows::one(RecordId id) const {
  if (holds(number_of(id))) return held(number_of(id));
  if (blocks_) return std::nullopt;
  auto row = statements_.lend(kSelectOne);
  if (row->bind(1, number_of(id)).step()) return read_event(*row);
  if (number_of(id) >= 1 && number_of(id) <= last_)
    throw SqliteError::damage(fmt::format("event {} is missing", number_of(id)));
  return std::nullopt;
}

std::vector<Event> EventRows::way_back(RecordId from, RecordId first) const {
  std::vector<Event> way;
  auto transaction = begin_reading(statements_);
  for (RecordId id = from; id >= first; id = way.back().record.cause) {
    std::optional<Event> event = one(id);
    if (!event) break;
    way.push_back(*std::move(event));
    if (way.back().record.kind != RecordKind::synced) break;
  }
  return way;
}

RecordId EventRows::last_until(Instant time, RecordId last) const {
  std::int64_t known_before = 0;
  std::int64_t known_after = number_of(last) + 1;
  while (known_after - known_before > 1) {
    const std::int64_t middle = known_before + (known_after - known_before) / 2;
    const std::optional<Event> event = one(RecordId{static_cast<std::uint64_t>(middle)});
    (event && event->record.time <= time ? known_before : known_after) = middle;
  }
  return RecordId{static_cast<std::uint64_t>(known_before)};
}

void EventRows::fill_cache() const try {
  static const std::string sql = select_events("WHERE id > ? AND id <= ? ORDER BY id");
  auto rows = statements_.lend(sql);
  rows->bind(1, cache_.last()).bind(2, last_);
  while (cache_.has_room_for(last_) && rows->step()) {
    const Event event = read_event(*rows);
    const Record& record = event.record;
    if (number_of(record.id) != cache_.last() + 1) return;
    cache_.add(event);
    if (places_read_ >= cache_.last()) continue;
    places_read_ = cache_.last();
    if (is_traffic(record.kind)) continue;
    const std::int64_t node = record.node == kNoNode ? kNowhere : std::int64_t{index(record.node)};
    add_place(places_read_, code_of(record.kind), static_cast<std::int64_t>(record.name), node);
  }
} catch (const SqliteError& error) {
  // The cache ends before a damaged event, which is an error only for a reader of that event.
  if (!error.is_damage()) throw;
}

void EventRows::add_place(std::int64_t id, std::int64_t kind, std::int64_t name, std::int64_t node) const {
  if (const auto known = renames_.empty() ? std::nullopt : kind_of(kind))
    name = static_cast<std::int64_t>(renames_.renamed(*known, static_cast<NameId>(name)));
  const Places::key_type key{kind, name, node};
  const auto hash =
      static_cast<std::uint32_t>(name) + 31 * static_cast<std::uint32_t>(node) + 7 * static_cast<std::uint32_t>(kind);
  Places::value_type*& recent = recent_places_[hash % recent_places_.size()];
  if (recent == nullptr || recent->first != key) recent = &*places_.try_emplace(key).first;
  recent->second.push_back(id);
}

void EventRows::read_places() const {
  for (; blocks_ && places_read_ < last_; ++places_read_) {
    using enum EventCells::Column;
    const auto values = blocks_->at(places_read_ + 1).values;
    if (values[kind] >= first_code_apart_from_traffic())
      add_place(*values[id], *values[kind], *values[name], values[node].value_or(kNowhere));
  }
  if (places_read_ >= last_) return;
  static const std::string sql =
      fmt::format("SELECT id, kind, name, node FROM events WHERE id > ? AND id <= ? AND kind >= {}",
                  first_code_apart_from_traffic());
  auto rows = statements_.lend(sql);
  rows->bind(1, places_read_).bind(2, last_);
  while (rows->step()) {
    places_read_ = rows->number(0);
    const std::int64_t node = rows->is_null(3) ? kNowhere : rows->number(3);
    add_place(places_read_, rows->number(1), rows->number(2), node);
  }
  places_read_ = last_;
}

std::vector<Event> EventRows::all_of(std::span<const std::int64_t> ids) const {
  std::vector<Event> events;
  events.reserve(ids.size());
  for (; !ids.empty() && holds(ids.front()); ids = ids.subspan(1)) events.push_back(held(ids.front()));
  if (ids.empty() || blocks_) return events;
  auto transaction = begin_reading(statements_);
  auto row = statements_.lend(kSelectOne);
  for (const std::int64_t id : ids) {
    if (row->bind(1, id).step()) events.push_back(read_event(*row));
    row->reset();
  }
  return events;
}

std::span<const std::int64_t> EventRows::place(RecordKind kind, NameId name, NodeId node, RecordId first,
                                               RecordId last) const {
  read_places();
  const auto place = places_.find({code_of(kind), static_cast<std::int64_t>(name), std::int64_t{index(node)}});
  if (place == places_.end()) return {};
  const std::vector<std::int64_t>& ids = place->second;
  return {std::lower_bound(ids.begin(), ids.end(), number_of(first)),
          std::upper_bound(ids.begin(), ids.end(), number_of(last))};
}

std::vector<Event> EventRows::of_name(RecordKind kind, NameId name, RecordId first, std::size_t count) const {
  if (!blocks_ && cache_.last() < last_ && cache_.has_room_for(last_)) fill_cache();
  read_places();
  const std::int64_t code = code_of(kind), wanted = static_cast<std::int64_t>(name);
  std::vector<std::int64_t> found;
  for (auto place = places_.lower_bound({code, wanted, kNowhere}); place != places_.end(); ++place) {
    const auto& [place_kind, place_name, node] = place->first;
    if (place_kind != code || (name != kNoName && place_name != wanted)) break;
    const std::vector<std::int64_t>& ids = place->second;
    const auto begin = std::lower_bound(ids.begin(), ids.end(), number_of(first));
    found.insert(found.end(), begin, begin + std::min(ids.end() - begin, static_cast<std::ptrdiff_t>(count)));
  }
  std::sort(found.begin(), found.end());
  return all_of(std::span(found).first(std::min(count, found.size())));
}

void EventRows::for_each_of(RecordKind kind, const std::function<void(const Event&)>& visit) const {
  static const std::string sql = select_events("WHERE kind = ? ORDER BY id");
  if (blocks_) {
    const std::int64_t code = code_of(kind);
    for (std::int64_t id = 1; id <= blocks_->last(); ++id)
      if (const EventCells cells = blocks_->at(id); cells.values[EventCells::kind] == code) visit(read_event(cells));
    return;
  }
  if (is_final_ && cache_.contains(last_)) {
    for (std::int64_t id = 1; id <= last_; ++id)
      if (cache_.kind_at(id) == kind) visit(cache_.at(id));
    return;
  }
  auto rows = statements_.lend(sql);
  rows->bind(1, code_of(kind));
  while (rows->step()) visit(read_event(*rows));
}

std::vector<Event> EventRows::latest_of(RecordKind kind, NameId name, NodeId node, RecordId until,
                                        std::size_t count) const {
  std::vector<std::int64_t> found;
  const auto take = [&](std::span<const std::int64_t> ids) {
    const auto latest = ids.last(std::min(count, ids.size()));
    found.insert(found.end(), latest.begin(), latest.end());
  };
  if (name != kNoName) {
    take(place(kind, name, node, RecordId{}, until));
  } else {
    read_places();
    const std::int64_t code = code_of(kind), here{index(node)};
    for (auto one = places_.lower_bound({code, static_cast<std::int64_t>(kNoName), kNowhere}); one != places_.end();
         ++one) {
      const auto& [place_kind, place_name, place_node] = one->first;
      if (place_kind != code) break;
      const std::vector<std::int64_t>& ids = one->second;
      if (place_node == here) take({ids.begin(), std::upper_bound(ids.begin(), ids.end(), number_of(until))});
    }
  }
  std::sort(found.begin(), found.end(), std::greater());
  return all_of(std::span(found).first(std::min(count, found.size())));
}

std::vector<Event> EventRows::changes(NodeId node, NameId field, RecordId first, RecordId last) const {
  return all_of(place(RecordKind::state, field, node, first, last));
}

std::vector<Event> EventRows::under_way(RecordId keyframe) const {
  auto rows = statements_.lend("SELECT event FROM keyframe_messages WHERE keyframe = ? ORDER BY event");
  rows->bind(1, number_of(keyframe));
  std::vector<std::int64_t> ids;
  while (rows->step()) ids.push_back(rows->number(0));
  return all_of(ids);
}

std::vector<TimerChange> EventRows::timer_changes(RecordId first, RecordId last) const {
  if (blocks_) return blocks_->timer_changes(number_of(first), number_of(last), info_.nodes.size());
  std::vector<TimerChange> changes;
  auto rows = statements_.lend(
      "SELECT event, node, name, number, due, replaces FROM timers WHERE event >= ? AND event < ? "
      "ORDER BY event, number");
  rows->bind(1, number_of(first)).bind(2, number_of(last));
  while (rows->step()) {
    TimerChange& change = changes.emplace_back();
    change.event = event_from(*rows, 0, "the event of a timer");
    change.node = node_from(*rows, 1, "the node of a timer");
    change.name = name_from(*rows, 2, "the name of a timer");
    change.number = static_cast<std::uint64_t>(rows->number(3));
    if (!rows->is_null(4)) change.due = due_from(*rows, 4);
    if (!rows->is_null(5)) change.replaces = static_cast<std::uint64_t>(rows->number(5));
  }
  return changes;
}

}  // namespace orrery::run_file
