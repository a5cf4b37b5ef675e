// Of the numbers (packed_numbers.h), a, b and c are signed. Where a value can be absent, 0 says so and 1 is added to
// any other.
//
//   events  for each: kind, time - begin, node, name, peer, id - cause, a, b, c, and then the text of its details
//   ends    for each event the offset after it, in 32 bits, little-endian
//   timers  for each: event, number, node, name, due, replaces
#include "run/run_file/blocks.h"

#include <algorithm>
#include <cstring>
#include <utility>

#include <fmt/format.h>

#include "run/run_file/damage.h"
#include "run/run_file/format.h"
#include "run/run_file/packed_numbers.h"

namespace orrery::run_file {

namespace {

template <class Values>
std::string_view bytes_of(const Values& values) {
  return values.size() == 0
             ? ""
             : std::string_view(reinterpret_cast<const char*>(values.data()), values.size() * sizeof *values.data());
}

std::uint64_t stored_node(NodeId node) { return node == kNoNode ? 0 : std::uint64_t{index(node)} + 1; }

std::vector<TimerChange> decode_timers(NumberReader numbers, std::size_t node_count) {
  std::vector<TimerChange> changes;
  while (!numbers.rest.empty()) {
    const std::uint64_t event = numbers.next(), number = numbers.next(), node = numbers.next(), name = numbers.next();
    const std::optional<std::int64_t> due = numbers.next_optional(), replaces = numbers.next_optional();
    if (node >= node_count || due.value_or(0) < 0) throw_undecodable(numbers.place);
    changes.push_back({RecordId{event}, NodeId{static_cast<std::uint32_t>(node)},
                       NameId{static_cast<std::uint32_t>(name)}, number,
                       due ? std::optional(Instant::nanoseconds(*due)) : std::nullopt, replaces});
  }
  return changes;
}

}  // namespace

BlockWriter::BlockWriter(const Database& database)
    : insert_(database,
              "INSERT INTO blocks VALUES (NULL, ?, ?, ?, CAST(? AS BLOB), CAST(? AS BLOB), CAST(? AS BLOB))") {}

void BlockWriter::add(const Record& record, std::string_view details) {
  if (ends_.empty()) begin_ = record.time;
  last_ = static_cast<std::int64_t>(record.id);
  append_numbers(events_, code_of(record.kind), (record.time - begin_).nanoseconds(), stored_node(record.node),
                 record.name, stored_node(record.peer), last_ - static_cast<std::int64_t>(record.cause),
                 zigzag(record.a), zigzag(record.b), zigzag(record.c));
  if (!details.empty()) events_.append(details);
  ends_.push_back(static_cast<std::uint32_t>(events_.size()));
}

void BlockWriter::add(const TimerChange& change) {
  const auto event = static_cast<std::int64_t>(change.event);
  first_timer_event_ = std::min(first_timer_event_.value_or(event), event);
  append_numbers(timers_, event, change.number, index(change.node), change.name,
                 change.due ? static_cast<std::uint64_t>(change.due->nanoseconds()) + 1 : 0,
                 change.replaces ? *change.replaces + 1 : 0);
}

void BlockWriter::flush() {
  if (ends_.empty() && !first_timer_event_) return;
  insert_.bind(1, last_).bind(2, first_timer_event_.value_or(last_)).bind(3, begin_.nanoseconds());
  insert_.bind(4, bytes_of(ends_)).bind(5, bytes_of(events_)).bind(6, bytes_of(timers_)).run();
  ends_.clear();
  events_.clear();
  timers_.clear();
  first_timer_event_.reset();
}

std::int64_t BlockReader::refresh() {
  constexpr std::int64_t kMostEvents = std::int64_t{1} << 60;
  auto rows = statements_.lend("SELECT id, last, first_timer_event FROM blocks WHERE id > ? ORDER BY id");
  rows->bind(1, static_cast<std::int64_t>(extents_.size()));
  while (rows->step()) {
    if (rows->number(0) != std::ssize(extents_) + 1)
      throw SqliteError::damage(fmt::format("block {} is missing", extents_.size() + 1));
    extents_.push_back({last() + 1, integer_within(*rows, 1, last(), kMostEvents, "the last event of a block"),
                        rows->number(2), extents_.size()});
  }
  return last();
}

std::vector<BlockReader::Extent>::const_iterator BlockReader::find(std::int64_t id) const {
  return std::ranges::lower_bound(extents_, id, {}, &Extent::last);
}

BlockReader::Block& BlockReader::load(const Extent& extent) {
  constexpr std::size_t kMostLoadedBytes = 64'000'000;
  if (const auto known = loaded_.find(extent.place); known != loaded_.end()) return known->second;
  if (loaded_bytes_ > kMostLoadedBytes) {
    loaded_.clear();
    loaded_bytes_ = 0;
    current_ = nullptr;
  }
  auto row = statements_.lend("SELECT \"begin\", ends, events, timers FROM blocks WHERE id = ?");
  if (!row->bind(1, static_cast<std::int64_t>(extent.place + 1)).step()) throw_undecodable(extent.place);
  Block block{extent, row->number(0), std::string(row->text(1)), std::string(row->text(2)), std::string(row->text(3))};
  if (std::cmp_less(block.ends.size() / sizeof(std::uint32_t), extent.last - extent.first + 1))
    throw_undecodable(extent.place);
  loaded_bytes_ += block.ends.size() + block.events.size() + block.timers.size();
  return loaded_.emplace(extent.place, std::move(block)).first->second;
}

EventCells BlockReader::at(std::int64_t id) {
  if (current_ == nullptr || id < current_->extent.first || id > current_->extent.last) current_ = &load(*find(id));
  const Block& block = *current_;
  const char* const stored_end = block.ends.data() + (id - block.extent.first) * sizeof(std::uint32_t);
  std::uint32_t begin = 0, end = 0;
  if (id > block.extent.first) std::memcpy(&begin, stored_end - sizeof begin, sizeof begin);
  std::memcpy(&end, stored_end, sizeof end);
  if (begin > end || end > block.events.size()) throw_undecodable(block.extent.place);
  NumberReader numbers{{block.events.data() + begin, end - begin}, block.extent.place};
  const auto kind = static_cast<std::int64_t>(numbers.next());
  // The sums are unsigned, so that damage cannot overflow them. A braced list is evaluated in order.
  return {{id, static_cast<std::int64_t>(static_cast<std::uint64_t>(block.begin) + numbers.next()), kind,
           numbers.next_optional(), static_cast<std::int64_t>(numbers.next()), numbers.next_optional(),
           static_cast<std::int64_t>(static_cast<std::uint64_t>(id) - numbers.next()), numbers.next_signed(),
           numbers.next_signed(), numbers.next_signed()},
          numbers.rest};
}

std::vector<TimerChange> BlockReader::timer_changes(std::int64_t first, std::int64_t end, std::size_t node_count) {
  end = std::min(end, last() + 1);
  std::vector<TimerChange> found;
  // A batch can end within a handler, so its timers may be in later blocks than its event.
  for (auto extent = find(first); extent != extents_.end(); ++extent) {
    if (extent->first_timer_event >= end) continue;
    Block& block = load(*extent);
    if (!block.changes) {
      block.changes = decode_timers({block.timers, extent->place}, node_count);
      loaded_bytes_ += block.changes->capacity() * sizeof(TimerChange);
    }
    for (const TimerChange& change : *block.changes)
      if (const auto event = static_cast<std::int64_t>(change.event); event >= first && event < end)
        found.push_back(change);
  }
  // As in the table `timers`, only a handler's last change of a timer counts.
  const auto key = [](const TimerChange& change) { return std::pair(change.event, change.number); };
  if (!std::ranges::is_sorted(found, {}, key)) std::ranges::stable_sort(found, {}, key);
  const auto kept = std::unique(found.rbegin(), found.rend(), [&](const TimerChange& one, const TimerChange& other) {
    return key(one) == key(other);
  });
  found.erase(found.begin(), kept.base());
  return found;
}

}  // namespace orrery::run_file
