#include "run_file/event_rows.h"

#include <algorithm>
#include <functional>
#include <limits>

#include <fmt/format.h>

#include "run_file/damage.h"
#include "run_file/format.h"

namespace orrery::run_file {

std::int64_t number_of(RecordId event) { return static_cast<std::int64_t>(event); }

namespace {

constexpr std::int64_t kMaxInteger = std::numeric_limits<std::int64_t>::max();
constexpr std::string_view kEventColumns = "id, time, kind, node, name, peer, cause, a, b, c, details";

std::string select_events(std::string_view which) {
  return fmt::format("SELECT {} FROM events {}", kEventColumns, which);
}
const std::string kSelectOne = select_events("WHERE id = ?");
}  // namespace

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
  const std::int64_t id = integer_within(row, column, 0, std::numeric_limits<std::uint32_t>::max(), what);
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

Record EventRows::read_record(const Statement& row) const {
  const auto kind = kind_of(row.number(2));
  if (!kind) throw SqliteError::damage("its kind is unknown");
  const bool is_fault = kind == RecordKind::fault_began || kind == RecordKind::fault_ended;
  const bool is_message = kind == RecordKind::delivered || kind == RecordKind::dropped;
  const auto any_integer = [&](int column, std::string_view what) {
    return integer_within(row, column, std::numeric_limits<std::int64_t>::min(), kMaxInteger, what);
  };
  Record record{};
  record.kind = *kind;
  record.id = event_from(row, 0, "its id");
  if (record.id == RecordId{}) throw SqliteError::damage("ids begin at 1");
  record.time = time_from(row, 1, "its time");
  if (!is_fault || !row.is_null(3)) record.node = node_from(row, 3, "its node");
  record.name = name_from(row, 4, "its name");
  if (is_message || !row.is_null(5)) record.peer = node_from(row, 5, "its peer");
  if (!row.is_null(6))
    record.cause =
        RecordId{static_cast<std::uint64_t>(integer_within(row, 6, 0, number_of(record.id) - 1, "its cause"))};
  record.a = is_traffic(*kind) ? integer_within(row, 7, 0, record.time.nanoseconds(), "its start time")
                               : any_integer(7, "its column a");
  constexpr std::int64_t kMaxSize = std::int64_t{1} << 60;
  record.b = is_message ? integer_within(row, 8, 0, kMaxSize, "its size") : any_integer(8, "its column b");
  record.c = kind == RecordKind::state ? static_cast<std::int64_t>(type_from(row, 9, "its value type"))
                                       : any_integer(9, "its column c");
  return record;
}

Event EventRows::read_event(const Statement& row) const {
  try {
    return {read_record(row), std::string(row.text(10))};
  } catch (const SqliteError& error) {
    throw SqliteError::damage(fmt::format("event {}: {}", row.number(0), error.what()));
  }
}

std::vector<Event> EventRows::read_events(Statement& rows) const {
  std::vector<Event> events;
  while (rows.step()) events.push_back(read_event(rows));
  return events;
}

std::vector<Event> EventRows::from(RecordId first, std::size_t count) const {
  static const std::string sql = select_events("WHERE id >= ? ORDER BY id LIMIT ?");
  std::vector<Event> events;
  constexpr std::size_t kReservedMax = 8192;
  events.reserve(std::min(count, kReservedMax));
  std::int64_t id = number_of(first);
  for (; events.size() < count && cache_.contains(id); ++id) events.push_back(cache_.at(id));
  if (events.size() < count) {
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
  if (cache_.contains(number_of(id))) return cache_.at(number_of(id));
  auto row = statements_.lend(kSelectOne);
  if (row->bind(1, number_of(id)).step()) return read_event(*row);
  if (number_of(id) >= 1 && number_of(id) <= last_)
    throw SqliteError::damage(fmt::format("event {} is missing", number_of(id)));
  return std::nullopt;
}

std::vector<Event> EventRows::way_back(RecordId from, RecordId first) const {
  static const std::string sql = fmt::format(
      "WITH RECURSIVE way(step, at) AS (SELECT 0, ?1 UNION ALL SELECT step + 1, cause FROM way JOIN events ON id = at "
      "WHERE kind = {} AND cause >= ?2 AND cause < at) "
      "SELECT {} FROM way JOIN events ON id = at WHERE at >= ?2 ORDER BY step",
      code_of(RecordKind::synced), kEventColumns);
  auto rows = statements_.lend(sql);
  rows->bind(1, number_of(from)).bind(2, number_of(first));
  return read_events(*rows);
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
    places_[{code_of(record.kind), static_cast<std::int64_t>(record.name), node}].push_back(places_read_);
  }
} catch (const SqliteError& error) {
  // The cache ends before a damaged event, which is an error only for a reader of that event.
  if (!error.is_damage()) throw;
}

void EventRows::read_places() const {
  if (places_read_ >= last_) return;
  static const std::string sql =
      fmt::format("SELECT id, kind, name, node FROM events WHERE id > ? AND id <= ? AND kind >= {}",
                  first_code_apart_from_traffic());
  auto rows = statements_.lend(sql);
  rows->bind(1, places_read_).bind(2, last_);
  while (rows->step()) {
    places_read_ = rows->number(0);
    const std::int64_t node = rows->is_null(3) ? kNowhere : rows->number(3);
    places_[{rows->number(1), rows->number(2), node}].push_back(places_read_);
  }
  places_read_ = last_;
}

std::vector<Event> EventRows::all_of(std::span<const std::int64_t> ids) const {
  auto row = statements_.lend(kSelectOne);
  std::vector<Event> events;
  events.reserve(ids.size());
  for (; !ids.empty() && cache_.contains(ids.front()); ids = ids.subspan(1)) events.push_back(cache_.at(ids.front()));
  // An unfinished statement keeps the read transaction open. Otherwise each row would lock and examine the file.
  auto transaction = statements_.lend("SELECT 1 FROM meta");
  if (ids.size() > 1) transaction->step();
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
  if (cache_.last() < last_ && cache_.has_room_for(last_)) fill_cache();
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
  auto rows = statements_.lend(
      "SELECT e.id, e.time, e.kind, e.node, e.name, e.peer, e.cause, e.a, e.b, e.c, e.details "
      "FROM keyframe_messages k JOIN events e ON e.id = k.event WHERE k.keyframe = ? ORDER BY e.id");
  rows->bind(1, number_of(keyframe));
  return read_events(*rows);
}

}  // namespace orrery::run_file
