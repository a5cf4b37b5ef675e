// The events of several names, and the restarts, in the order in which they happened.
#pragma once

#include <algorithm>
#include <span>
#include <vector>

#include "run_file/run_file.h"

namespace orrery::gui {

struct RecordPiece {
  std::vector<Record> records;
  RecordId end{};  // the next piece begins after it
};

// The piece after the Record `read`. It has at most `count` events of each name.
inline RecordPiece read_piece(const run_file::RunFile& file, std::span<const Name> names, RecordId read,
                              std::size_t count) {
  RecordPiece piece{{}, file.last()};
  const auto add = [&](RecordKind kind, NameId name) {
    const auto events = file.events_of(kind, name, next(read), count);
    if (events.size() == count) piece.end = std::min(piece.end, events.back().record.id);
    for (const run_file::Event& event : events) piece.records.push_back(event.record);
  };
  add(RecordKind::restarted, kNoName);
  for (const Name name : names) add(RecordKind::event, name.id());
  std::erase_if(piece.records, [&](const Record& record) { return piece.end < record.id; });
  std::ranges::sort(piece.records, {}, &Record::id);
  return piece;
}

}  // namespace orrery::gui
