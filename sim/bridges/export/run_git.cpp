#include <fmt/format.h>

#include "bridges/export/run_formats.h"
#include "patterns/event_sourcing/folded_log.h"
#include "run/run_file/stored_events.h"

namespace orrery {

namespace {

// git fast-import reads what follows `data` by its length.
std::string data_of(std::string_view text) { return fmt::format("data {}\n{}\n", text.size(), text); }

}  // namespace

// Git's dates are whole seconds from 1970: the run begins there, and the exact time stands in the message.
void write_git(const ExportedRun& run, const TextOutput& out) {
  out("feature done\n");
  for (const NodeId store : run_file::event_stores(run.file)) {
    const std::string branch(run.file.node_name(store));
    const std::vector<Commit> log = run_file::stored_events(run.file, store, run.last);
    FoldedLog entities;
    out(fmt::format("reset refs/heads/{}\n", branch));
    for (const Commit& recorded : log) {
      const StoredEvent event = recorded.event();
      const EventDomain& domain = *find_event_domain(event.what.id());
      const std::string state = entities.apply(recorded).text();
      if (recorded.made < run.first) continue;
      const std::string writer(run.file.node_name(recorded.writer));
      const std::string message =
          fmt::format("{} {}: {} {}\n\n{}\n\nPosition: {}\nVersion: {}\nTime: {}\nEvent: {}\n", domain.entity,
                      event.key, event.what.text(), event.value, state, recorded.position, event.version,
                      to_text(recorded.time, Duration::nanoseconds(1)), static_cast<std::uint64_t>(recorded.made));
      out(fmt::format("commit refs/heads/{}\nauthor {} <{}> {} +0000\ncommitter {} <{}> {} +0000\n", branch, writer,
                      writer, recorded.time.since_start() / Duration::seconds(1), branch, branch,
                      recorded.time.since_start() / Duration::seconds(1)));
      out(data_of(message));
      out(fmt::format("M 100644 inline {}/{}\n", domain.name, event.key));
      out(data_of(
          fmt::format("{}\nversion {}\nlatest event {} {}\n", state, event.version, event.what.text(), event.value)));
    }
    // The repository's current branch is another, so a plain `git log` shows nothing.
    if (!log.empty()) out(fmt::format("progress Imported branch {0}. To see it: git log {0}\n", branch));
  }
  out("done\n");
}

}  // namespace orrery
