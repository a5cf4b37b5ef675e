#include <algorithm>

#include "apps/cli/export/exports.h"
#include "apps/cli/inspect/command_diff.h"
#include "apps/cli/inspect/command_log.h"
#include "apps/cli/inspect/command_state.h"
#include "apps/cli/inspect/command_why.h"
#include "apps/cli/replay/command_replay.h"
#include "bridges/export/catalog.h"
#include "damage.h"
#include "harnesses.h"
#include "run/metrics.h"
#include "run/run_file/closing.h"
#include "run/run_file/frame.h"
#include "run/run_file/replay.h"
#include "run/run_file/sqlite.h"
#include "run/summary_queries.h"

namespace orrery::fuzz {

namespace {

constexpr const char* kRun = "damaged.orrery";

// What the window does with a file. It catches SqliteError, but not around the closing sentence.
void read_as_window() {
  const auto file = run_file::RunFile::open(kRun);
  if (!file || file->info().nodes.empty()) return;
  const auto scenario = run_file::scenario_of(*file);
  if (scenario) run_file::closing_sentence(*file, *scenario);
  try {
    run_file::FrameReader frames(*file);
    frames.at(file->reached());
    frames.after(RecordId{1});
    file->hosts();
    file->operations(RecordId{1}, file->last());
    file->violations();
    if (!scenario) return;
    const std::vector<SummaryQuery> summary = summary_queries(*scenario);
    std::vector<MetricQuery> queries(summary.size());
    std::ranges::transform(summary, queries.begin(), &SummaryQuery::query);
    Metrics metrics(file->info().nodes.size(), queries);
    Sink* const sinks[] = {&metrics};
    run_file::replay(*file, sinks);
    for (std::size_t i = 0; i < queries.size(); ++i) figure_text(queries[i].metric->unit, metrics.figure(i));
  } catch (const SqliteError& error) {
    cli::complain(error.what());
  }
}

}  // namespace

void fuzz_run_file(std::string_view input) {
  const std::string original = copy_original(input, kRun).string();
  const std::uint64_t command = take(input, 1);
  const std::uint64_t argument = take(input, 1);
  damage(kRun, input);
  const bool json = argument % 2 == 1;
  const std::string time = argument < 128 ? "" : std::to_string((argument - 128) * 4) + "ms";
  const std::vector<std::string_view> formats = run_format_names();
  const std::string format(formats[command / 8 % formats.size()]);
  switch (command % 8) {
    case 0: cli::log({.run = kRun, .from = time, .all = command % 16 == 0, .json = json}); break;
    case 1: cli::why({.run = kRun, .event = json ? "started" : std::to_string(argument)}); break;
    case 2: cli::state({.run = kRun, .at = time, .json = json}); break;
    case 3: cli::replay({.run = kRun, .stream = command % 16 == 3 ? "" : "1", .at = time, .json = json}); break;
    case 4: cli::diff({.a = kRun, .b = original}); break;
    case 5: read_as_window(); break;
    default: cli::export_run({.scenario = kRun, .to = format, .since = time});
  }
}

}  // namespace orrery::fuzz
