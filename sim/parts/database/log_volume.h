// Converts between positions in a log and its volume. The volume counts rows: an ordinary record is one row, and a bulk
// insert is one record of many rows. Sizes, replay times and limits on the log all depend on the volume.
#pragma once

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <vector>

#include "base/core/check.h"

namespace orrery::database {

class LogVolume {
 public:
  // Notes the number of rows (> 0) of a record. Positions must ascend.
  void add(std::int64_t position, std::int64_t rows) {
    if (rows == 1) return;
    ORRERY_CHECK(rows > 1 && position >= marks_.back().position, "records with rows, in the order of the log");
    marks_.push_back({position + 1, before(position) + rows});
  }
  void truncate(std::int64_t length) {
    while (marks_.back().position > length) marks_.pop_back();
  }

  // The rows before a position (>= 0).
  std::int64_t before(std::int64_t position) const {
    if (marks_.size() == 1) return position;
    const Mark& mark = *std::prev(std::ranges::upper_bound(marks_, position, {}, &Mark::position));
    return mark.rows + position - mark.position;
  }
  std::int64_t between(std::int64_t from, std::int64_t end) const { return before(end) - before(from); }
  // The lowest position from which at most `rows` (>= 0) rows lie before `end`.
  std::int64_t start_of_last(std::int64_t rows, std::int64_t end) const {
    const std::int64_t skipped = before(end) - rows;
    return skipped <= 0 ? 0 : position_of(skipped - 1) + 1;
  }
  // The position of the record that holds a row. Rows count from 0.
  std::int64_t position_of(std::int64_t row) const {
    if (marks_.size() == 1) return row;
    const auto next = std::ranges::upper_bound(marks_, row, {}, &Mark::rows);
    const std::int64_t position = std::prev(next)->position + row - std::prev(next)->rows;
    return next == marks_.end() ? position : std::min(position, next->position - 1);
  }

 private:
  struct Mark {
    std::int64_t position, rows;  // `rows` lie before `position`
  };
  std::vector<Mark> marks_{Mark{0, 0}};  // the start of the log, and the end of each bulk insert
};

}  // namespace orrery::database
