#include "view/page/event_choice.h"

#include <algorithm>
#include <utility>

namespace orrery::page {

Passages passages_of(const Source& source) {
  constexpr std::int64_t kIntervals = 10;
  constexpr std::size_t kMostNotes = 40;
  if (source.count() <= source.run.most_events) return {{0, source.count()}};
  std::set<std::int64_t> centres;
  for (std::int64_t i = 0; i <= kIntervals; ++i) centres.insert((source.count() - 1) * i / kIntervals);
  for (std::size_t i = 0; i < source.notes.size(); i += source.notes.size() / kMostNotes + 1)
    centres.insert(source.position(source.notes[i].event));
  // A fifth is left for the events outside the passages.
  const std::int64_t radius = source.run.most_events * 2 / 5 / std::ssize(centres);
  Passages passages{{0, 0}};
  for (const std::int64_t centre : centres) {
    const auto [first, end] = *passages.rbegin();
    passages[centre - radius <= end ? first : centre - radius] = std::min(centre + radius + 1, source.count());
  }
  return passages;
}

std::set<RecordId> narrated_causes(const Source& source) {
  constexpr std::size_t kLongestChain = 40;
  std::set<RecordId> causes;
  for (const run_file::Note& note : source.notes) {
    RecordId id = note.event;
    for (std::size_t i = 0; i < kLongestChain && id != kNoCause; ++i) {
      causes.insert(id);
      const auto event = source.file.event(id);
      id = event ? event->record.cause : kNoCause;
    }
  }
  return causes;
}

std::vector<bool> choose_events(const Source& source, const std::set<RecordId>& required) {
  const Passages passages = passages_of(source);
  std::vector<bool> is_chosen(static_cast<std::size_t>(source.count()));
  for (const auto& [first, end] : passages)
    std::fill_n(is_chosen.begin() + static_cast<std::ptrdiff_t>(first), end - first, true);
  if (passages.size() == 1) return is_chosen;
  const auto keep = [&](RecordId id) {
    if (id >= source.run.first && id <= source.run.last)
      is_chosen[static_cast<std::size_t>(source.position(id))] = true;
  };
  std::ranges::for_each(required, keep);
  using enum RecordKind;
  for (const RecordKind kind : {started, restarted, crashed, paused, resumed, fault_began})
    source.file.for_each_of(kind, [&](const run_file::Event& event) { keep(event.record.id); });

  std::map<std::pair<NodeId, NameId>, RecordId> latest;  // change of each field
  source.file.for_each_of(state, [&](const run_file::Event& event) {
    const Record& change = event.record;
    const RecordId before = std::exchange(latest[{change.node, change.name}], change.id);
    if (passages.upper_bound(source.position(before)) != passages.upper_bound(source.position(change.id))) keep(before);
  });
  for (const auto& [field, id] : latest) keep(id);
  return is_chosen;
}

}  // namespace orrery::page
