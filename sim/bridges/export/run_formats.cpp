#include "bridges/export/run_formats.h"

#include "bridges/export/run_svg.h"
#include "run/run_file/event_json.h"
#include "view/page/run_html.h"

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

void write_jsonl(const ExportedRun& run, const TextOutput& out) {
  for_each_event(run, [&](const run_file::Event& event) { out(event_json(run.file, event, {}) + "\n"); });
}

}  // namespace orrery
