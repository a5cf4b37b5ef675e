#include "run_file/event_rows.h"

#include <algorithm>
#include <functional>

#include <fmt/format.h>

#include "run_file/format.h"

namespace orrery::run_file {

NameId name_from(const Statement& row, int column) {
  return row.is_null(column) ? kNoName : NameId{static_cast<std::uint32_t>(row.number(column))};
}
RecordId event_from(const Statement& row, int column) {
  return RecordId{static_cast<std::uint64_t>(row.number(column))};
}
std::int64_t number_of(RecordId event) { return static_cast<std::int64_t>(event); }

namespace {

constexpr std::string_view kEventColumns = "id, time, kind, node, name, peer, cause, a, b, c, details";

std::string select_events(std::string_view which) {
  return fmt::format("SELECT {} FROM events {}", kEventColumns, which);
}
const std::string kSelectOne = select_events("WHERE id = ?");
}  // namespace

NodeId EventRows::node_from(const Statement& row, int column) const {
  if (row.is_null(column)) return kNoNode;
  const std::int64_t node = row.number(column);
  if (node < 0 || node >= static_cast<std::int64_t>(node_count_))
    throw SqliteError::damage(fmt::format("a row refers to node {}, but the run has {} nodes", node, node_count_));
  return NodeId{static_cast<std::uint32_t>(node)};
}

Event EventRows::read_event(const Statement& row) const {
  Event event;
  event.record.id = event_from(row, 0);
  event.record.time = Instant::nanoseconds(row.number(1));
  const auto kind = kind_of(row.number(2));
  if (!kind) throw SqliteError::damage(fmt::format("event {} has an unknown kind", row.number(0)));
  event.record.kind = *kind;
  event.record.node = node_from(row, 3);
  event.record.name = name_from(row, 4);
  event.record.peer = node_from(row, 5);
  event.record.cause = row.is_null(6) ? kNoCause : event_from(row, 6);
  if (event.record.cause >= event.record.id)
    throw SqliteError::damage(fmt::format("event {} is caused by event {}", row.number(0), row.number(6)));
  event.record.a = row.number(7);
  event.record.b = row.number(8);
  event.record.c = row.number(9);
  event.details = std::string(row.text(10));
  return event;
}

std::vector<Event> EventRows::read_events(Statement& rows) const {
  std::vector<Event> events;
  while (rows.step()) events.push_back(read_event(rows));
  return events;
}

std::vector<Event> EventRows::from(RecordId first, std::size_t count) const {
  static const std::string sql = select_events("WHERE id >= ? ORDER BY id LIMIT ?");
  auto rows = statements_.lend(sql);
  rows->bind(1, number_of(first)).bind(2, static_cast<std::int64_t>(count));
  std::vector<Event> events = read_events(*rows);
  // Their numbers have no gaps.
  if (!events.empty() && number_of(events.back().record.id) - std::max<std::int64_t>(number_of(first), 1) + 1 !=
                             static_cast<std::int64_t>(events.size()))
    throw SqliteError::damage(
        fmt::format("an event between {} and {} is missing", number_of(first), number_of(events.back().record.id)));
  return events;
}

std::optional<Event> EventRows::one(RecordId id) const {
  auto row = statements_.lend(kSelectOne);
  if (!row->bind(1, number_of(id)).step()) return std::nullopt;
  return read_event(*row);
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
  auto row = statements_.lend("SELECT time FROM events WHERE id = ?");
  std::int64_t known_before = 0;
  std::int64_t known_after = number_of(last) + 1;
  while (known_after - known_before > 1) {
    const std::int64_t middle = known_before + (known_after - known_before) / 2;
    const bool is_before = row->bind(1, middle).step() && row->number(0) <= time.nanoseconds();
    row->reset();
    (is_before ? known_before : known_after) = middle;
  }
  return RecordId{static_cast<std::uint64_t>(known_before)};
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
