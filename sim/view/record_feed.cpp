#include "view/record_feed.h"

#include <algorithm>

namespace orrery::picture {

RecordFeed::RecordFeed(const run_file::RunFile& file, const std::vector<Name>& events,
                       const std::vector<RecordKind>& kinds, const std::vector<Name>& fields)
    : file_(file) {
  const auto add = [&](RecordKind kind, NameId name) {
    const std::pair stream{kind, name};
    if (std::ranges::find(streams_, stream) == streams_.end()) streams_.push_back(stream);
  };
  for (const RecordKind kind : kinds) add(kind, kNoName);
  for (const Name name : events) add(RecordKind::event, name.id());
  for (const Name name : fields) add(RecordKind::state, name.id());
}

bool RecordFeed::read(std::size_t count, const Follow& follow) {
  RecordId end = file_.last();
  if (read_ == end) return false;
  std::vector<std::vector<run_file::Event>> batches;
  for (const auto& [kind, name] : streams_) {
    std::vector<run_file::Event> events = file_.events_of(kind, name, next(read_), count);
    if (!events.empty() && events.size() == count) end = std::min(end, events.back().record.id);
    batches.push_back(std::move(events));
  }
  std::vector<std::pair<RecordId, const run_file::Event*>> ordered;
  for (const std::vector<run_file::Event>& events : batches) {
    const auto merged = std::ssize(ordered);
    for (const run_file::Event& event : events)
      if (event.record.id <= end) ordered.emplace_back(event.record.id, &event);
    std::inplace_merge(ordered.begin(), ordered.begin() + merged, ordered.end());
  }
  for (const auto& [id, event] : ordered) {
    read_ = id;
    follow(*event);
  }
  read_ = end;
  return read_ != file_.last();
}

void RecordFeed::read_all(const Follow& follow) {
  constexpr std::size_t kEventsPerRead = 16'384;
  while (read(kEventsPerRead, follow)) {
  }
}

}  // namespace orrery::picture
