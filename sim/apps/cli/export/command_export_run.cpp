#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include "apps/cli/dispatch/named_output.h"
#include "apps/cli/export/exports.h"
#include "apps/cli/export/variant_runs.h"
#include "apps/cli/inspect/run_queries.h"
#include "base/core/value_text.h"
#include "bridges/export/run_formats.h"
#include "bridges/export/run_svg.h"
#include "parts/kit/program_binding.h"
#include "scenario/diagnostics.h"
#include "scenario/loader.h"
#include "view/page/run_html.h"

namespace orrery::cli {

namespace {

RecordedRuns runs_to_export(const ExportOptions& options, bool is_page, output::ScratchFolder& folder) {
  std::vector<run_file::RunFile> runs;
  const bool is_scenario = is_page && names_scenario(options.scenario);
  if (!is_scenario) {
    auto run = open_run(options.scenario, "export");
    if (!run) return tl::unexpected(ExitCode::bad_input);
    runs.push_back(*std::move(run));
    if (!options.variant.empty() || !options.set.empty())
      complain("note: --variant and --set apply to a scenario, and do not change a run file", "export");
  }
  if (!is_scenario && !options.all_variants && !bound_programs().empty())
    return tl::unexpected(
        refuse("export", "--node needs a scenario or --all-variants: a run file is already recorded"));
  if (is_scenario || options.all_variants) {
    auto recorded = is_scenario ? record_variants(options, folder) : record_other_variants(runs.front(), folder);
    if (!recorded) return recorded;
    for (run_file::RunFile& run : *recorded) runs.push_back(std::move(run));
  }
  for (const std::string& path : options.more_runs) {
    auto run = open_run(path, "export");
    if (!run) return tl::unexpected(ExitCode::bad_input);
    runs.push_back(*std::move(run));
  }
  return runs;
}

// Keeps a page small enough to send by mail.
void limit_events(std::span<ExportedRun> parts, std::size_t count) {
  constexpr std::int64_t kMost = 250'000;
  if (count <= kMost) return;
  for (ExportedRun& part : parts) part.most_events = kMost / std::ssize(parts);
  complain(
      fmt::format("note: the page plays the whole time, but lists only some of the {} events; --all-events stores all",
                  count),
      "export");
}

}  // namespace

bool names_scenario(const std::string& what) {
  if (what.ends_with(".yaml") || what.ends_with(".yml")) return !run_file::RunFile::open(what).has_value();
  std::error_code error;
  return !std::filesystem::exists(what, error) && read_scenario_text(what).has_value();
}

ExitCode export_run(const ExportOptions& options) {
  if (options.to == kTracesFormatName) return export_traces(options, std::nullopt);
  const auto format = std::ranges::find(kRunFormats, options.to, &NamedRunFormat::name);
  if (format == std::end(kRunFormats))
    return refuse("export", fmt::format("--to needs {} for a run file, found {}{}", one_of(run_format_names()),
                                        in_quotes(options.to), suggestion(options.to, run_format_names())));
  const auto since = read_time("--since", options.since);
  if (!since) return refuse("export", since.error());
  const auto until = read_time("--until", options.until);
  if (!until) return refuse("export", until.error());
  const auto at = read_time("--at", options.at);
  if (!at) return refuse("export", at.error());
  if (format->format == RunFormat::svg && (*since || *until))
    return refuse("export", "--to svg shows one moment: choose it with --at, not with --since or --until");
  if (options.all_variants && !options.variant.empty())
    return refuse("export", "--all-variants and --variant exclude each other");
  std::vector<std::string> inputs = options.more_runs;
  inputs.insert(inputs.begin(), options.scenario);
  return reading("export", fmt::format("{}", fmt::join(inputs, " or ")), [&] {
    const bool is_page = format->format == RunFormat::html;
    output::ScratchFolder folder;
    const RecordedRuns runs = runs_to_export(options, is_page, folder);
    if (!runs) return runs.error();
    const Instant end = runs->front().reached(), moment = at->value_or(end);
    if (moment > end)
      return refuse("export", fmt::format("--at needs a time from 0s to {}, where the run ends, found {}",
                                          exact_text(end.since_start()), in_quotes(options.at)));
    std::vector<ExportedRun> parts;
    std::size_t count = 0;
    for (const run_file::RunFile& run : *runs) {
      ExportedRun exported{run, RecordId{1}, run.last()};
      if (*since) exported.first = next(run.last_until(**since - Duration::nanoseconds(1)));
      if (*until) exported.last = run.last_until(**until);
      if (exported.last < exported.first) return refuse("export", "there are no events in that time range");
      count += static_cast<std::size_t>(exported.last) - static_cast<std::size_t>(exported.first) + 1;
      parts.push_back(exported);
    }
    if (format->event_limit != 0 && count > format->event_limit)
      return refuse(
          "export",
          fmt::format("{} supports at most {} events, found {}: select a part of the run with --since and --until",
                      format->name, format->event_limit, count));
    auto file = open_output("-o", options.output);
    if (!file) return refuse("export", file.error());
    if (is_page && !options.all_events) limit_events(parts, count);
    const TextOutput out = [&](std::string_view text) { file->write(text); };
    if (is_page)
      write_page(parts, out);
    else if (format->format == RunFormat::svg)
      out(moment_svg(runs->front(), moment, std::span(*runs).subspan(1)));
    else
      write_run(format->format, parts.front(), out);
    if (const auto written = file->finish(); !written) return refuse("export", written.error());
    return ExitCode::held;
  });
}

}  // namespace orrery::cli
