#include <fmt/format.h>

#include "base/text/safe_text.h"
#include "bridges/export/run_formats.h"

namespace orrery {

void write_csv(const ExportedRun& run, const TextOutput& out) {
  const run_file::RunFile& file = run.file;
  out("event,time_ns,kind,node,name,peer,cause,a,b,c,details\n");
  for_each_event(run, [&](const run_file::Event& event) {
    const Record& record = event.record;
    out(fmt::format(
        "{},{},{},{},{},{},{},{},{},{},{}\n", static_cast<std::uint64_t>(record.id), record.time.nanoseconds(),
        record_kind_text(record.kind), record.node == kNoNode ? "" : csv_cell(file.node_name(record.node)),
        record.name == kNoName ? "" : csv_cell(file.name(record.name)),
        record.peer == kNoNode ? "" : csv_cell(file.node_name(record.peer)), static_cast<std::uint64_t>(record.cause),
        record.a, record.b, record.c, csv_cell(event.details_json())));
  });
}

}  // namespace orrery
