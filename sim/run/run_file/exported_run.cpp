#include "run/run_file/exported_run.h"

#include <algorithm>
#include <vector>

namespace orrery {

void for_each_event(const ExportedRun& run, const std::function<void(const run_file::Event&)>& visit) {
  constexpr std::size_t kBlock = 4096;
  for (RecordId next = run.first; next <= run.last;) {
    const std::size_t left = static_cast<std::size_t>(run.last) - static_cast<std::size_t>(next) + 1;
    const std::vector<run_file::Event> events = run.file.events(next, std::min(left, kBlock));
    if (events.empty()) return;
    for (const run_file::Event& event : events) {
      if (event.record.id > run.last) return;
      visit(event);
    }
    next = RecordId{static_cast<std::uint64_t>(events.back().record.id) + 1};
  }
}

}  // namespace orrery
