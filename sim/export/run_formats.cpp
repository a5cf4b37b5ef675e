#include "export/run_formats.h"

#include <algorithm>

#include "export/run_svg.h"
#include "run_file/event_json.h"

namespace orrery {

void write_run(RunFormat format, const ExportedRun& run, const TextOutput& out) {
  switch (format) {
    case RunFormat::html: return write_html(run, out);
    case RunFormat::shiviz: return write_shiviz(run, out);
    case RunFormat::perfetto: return write_perfetto(run, out);
    case RunFormat::edn: return write_edn(run, out);
    case RunFormat::jsonl: return write_jsonl(run, out);
    case RunFormat::csv: return write_csv(run, out);
    case RunFormat::git: return write_git(run, out);
    case RunFormat::svg: return out(moment_svg(run.file, run.file.reached()));
  }
}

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

void write_jsonl(const ExportedRun& run, const TextOutput& out) {
  for_each_event(run, [&](const run_file::Event& event) { out(event_json(run.file, event, {}) + "\n"); });
}

}  // namespace orrery
