// The first events of a run file, decoded. A scene reads each event several times, which is slow through SQLite.
#pragma once

#include <cstdint>
#include <deque>
#include <string>

#include "run/run_file/run_file.h"

namespace orrery::run_file {

class EventCache {
 public:
  // The id of the last event held; all earlier ones are held too.
  std::int64_t last() const { return std::ssize(entries_); }

  // Whether further events of a run of this length should be added. The limits come to about 50 MB.
  bool has_room_for(std::int64_t events) const {
    constexpr std::int64_t kEventsMax = 500'000;
    constexpr std::size_t kDetailsMax = 15'000'000;
    return events <= kEventsMax && details_.size() <= kDetailsMax;
  }

  // The event's id must be last() + 1.
  void add(const Event& event) {
    entries_.push_back({event.record, details_.size(), event.details.size()});
    details_ += event.details;
  }

  bool contains(std::int64_t id) const { return id >= 1 && id <= last(); }
  RecordKind kind_at(std::int64_t id) const { return entries_[static_cast<std::size_t>(id - 1)].record.kind; }
  Event at(std::int64_t id) const {
    const Entry& entry = entries_[static_cast<std::size_t>(id - 1)];
    return {entry.record, details_.substr(entry.details_begin, entry.details_size)};
  }

 private:
  struct Entry {
    Record record;
    std::size_t details_begin, details_size;
  };

  std::deque<Entry> entries_;
  std::string details_;
};

}  // namespace orrery::run_file
