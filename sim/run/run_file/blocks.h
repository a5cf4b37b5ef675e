// The events and timers of a packed run file. Each batch of the run is one row of the table `blocks`, so that SQLite
// does no work for a single event. blocks.cpp defines the encoding.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "base/core/sink.h"
#include "run/run_file/event_cells.h"
#include "run/run_file/statements.h"

namespace orrery::run_file {

class BlockWriter {
 public:
  explicit BlockWriter(const Database& database);

  // Events are added in order and without gaps. A timer's event has been added before.
  void add(const Record& record, std::string_view details);
  void add(const TimerChange& change);
  // Stores what was added as one block.
  void flush();

 private:
  Statement insert_;
  std::int64_t last_ = 0;
  std::optional<std::int64_t> first_timer_event_;
  Instant begin_;
  std::vector<std::uint32_t> ends_;
  fmt::memory_buffer events_, timers_;
};

// Throws SqliteError if a block is damaged.
class BlockReader {
 public:
  explicit BlockReader(Statements& statements) : statements_(statements) {}

  // Finds the blocks that were written since the last call, and returns last().
  std::int64_t refresh();
  std::int64_t last() const { return extents_.empty() ? 0 : extents_.back().last; }
  // The id must be from 1 to last(). The details are valid until the next call.
  EventCells at(std::int64_t id);
  // Those of the events [first, end), by event and number.
  std::vector<TimerChange> timer_changes(std::int64_t first, std::int64_t end, std::size_t node_count);

 private:
  struct Extent {
    std::int64_t first, last, first_timer_event;
    std::size_t place;  // in extents_, and the row's id less 1
  };
  struct Block {
    Extent extent;
    std::int64_t begin;
    std::string ends, events, timers;
    std::optional<std::vector<TimerChange>> changes = {};  // `timers`, once it is decoded
  };

  std::vector<Extent>::const_iterator find(std::int64_t id) const;
  Block& load(const Extent& extent);

  Statements& statements_;
  std::vector<Extent> extents_;
  std::map<std::size_t, Block> loaded_;  // by place
  std::size_t loaded_bytes_ = 0;
  const Block* current_ = nullptr;  // of the event that was read last
};

}  // namespace orrery::run_file
