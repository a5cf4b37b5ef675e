#include "export/page/source.h"

#include <algorithm>

#include "run_file/closing.h"

namespace orrery::page {

namespace {

Instant time_of_event(const run_file::RunFile& file, RecordId id) {
  const auto event = file.event(id);
  return event ? event->record.time : Instant::start();
}

}  // namespace

Source::Source(const ExportedRun& exported)
    : run(exported),
      file(exported.file),
      scenario(run_file::scenario_of(file)),
      show(scenario ? scenario->show : Show{}),
      hidden(show.hide.begin(), show.hide.end()),
      marks(file),
      notes(file.notes(run.first, run.last)),
      begin(run.first == RecordId{1} ? Instant::start() : time_of_event(file, run.first)),
      end(run.last == file.last() ? file.reached() : time_of_event(file, run.last)) {}

void Source::select(RecordId before, std::vector<RecordId> events, Instant from, Instant to) {
  is_scene = true;
  selected = std::move(events);
  run.first = next(before);
  run.last = selected.empty() ? before : selected.back();
  begin = from;
  end = to;
}

void Source::for_each(const std::function<void(const run_file::Event&)>& visit) const {
  if (!is_scene || selected.size() == static_cast<std::size_t>(run.last) - static_cast<std::size_t>(before_first()))
    return for_each_event(run, visit);
  for (const RecordId id : selected)
    if (const auto event = file.event(id)) visit(*event);
}

std::int64_t Source::position(RecordId event) const {
  if (is_scene) return event < run.first ? -1 : std::ranges::lower_bound(selected, event) - selected.begin();
  return static_cast<std::int64_t>(event) - static_cast<std::int64_t>(run.first);
}

bool Source::is_long() const {
  constexpr std::int64_t kLong = 50'000;
  return count() > kLong;
}

}  // namespace orrery::page
