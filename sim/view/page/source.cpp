#include "view/page/source.h"

#include <algorithm>

#include "run/run_file/closing.h"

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
      end(run.last == file.last() ? file.reached() : time_of_event(file, run.last)) {
  end = std::max(begin, end);  // a damaged file can have its times out of order
}

std::int64_t Source::position(RecordId event) const {
  return static_cast<std::int64_t>(event) - static_cast<std::int64_t>(run.first);
}

bool Source::is_long() const {
  constexpr std::int64_t kLong = 50'000;
  return is_part_of_long_run || count() > std::min(kLong, run.most_events);
}

}  // namespace orrery::page
