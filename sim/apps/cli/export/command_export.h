// The declaration of `orrery export`.
#pragma once

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "apps/cli/dispatch/shared_options.h"
#include "bridges/export/catalog.h"
#include "teaching/lesson/catalog.h"

namespace orrery::cli {

struct ExportOptions {
  std::string scenario;
  std::string variant;
  std::vector<std::string> set;
  std::string call;  // CALLER.TARGET
  std::string
      to;  // one of settings_formats() (bridges/export/call_settings.h) or kRunFormats (bridges/export/catalog.h)
  std::string since, until;                 // of a run file: the part that is exported
  std::string output;                       // a file; empty: standard output
  std::vector<std::string> more_runs = {};  // further run files for one page
  bool all_events = false;                  // the page omits no event, whatever its size
  bool all_variants = false;                // the page also holds the other variants of the run's scenario
  std::string at = {};                      // the time that an SVG file shows; empty: the end
  std::string start = {};                   // the date and time at which exported traces begin
  std::string seeds = {};                   // a checked range, for lessons or traces
};

// Exports lessons, the policies of a call, or runs.
[[gnu::weak]] ExitCode export_any(const ExportOptions& options);

inline FileKinds kinds_exported(const ExportOptions& options) {
  using enum FileKind;
  const bool is_call = !options.call.empty();
  if (options.to == "html" && !is_call) return {run_file, scenario, lesson, course};
  if (options.to == "site") return {course_file};
  if (kind_of(options.scenario) == course_file) return {run_file};
  if (options.to == "gift" || options.to == "runs") return {lesson, course};
  if (is_call || std::ranges::count(kSettingsFormatNames, options.to) > 0) return {scenario};
  if (options.to == kTracesFormatName) return {run_file, scenario};
  return std::ranges::count(run_format_names(), options.to) > 0 ? FileKinds{run_file} : FileKinds();
}

inline Writes export_rule(const ExportOptions& options) {
  const bool is_course = options.to == "html" && lesson::is_course(options.scenario);
  return is_course || options.to == "site" || options.to == "runs" ? Writes::folder : Writes::file;
}

inline Words format_candidates(const Words&) {
  Words formats{std::begin(kSettingsFormatNames), std::end(kSettingsFormatNames)};
  formats.insert(formats.end(), {"gift", "runs", "site"});
  for (const std::string_view name : run_format_names()) formats.emplace_back(name);
  return formats;
}

inline Command declare_export(ExportOptions& options) {
  Command command{.name = "export",
                  .group = kReading,
                  .about = "Export a run, lessons, a course site or a call's policies",
                  .progress = {.is_shown = true}};
  command
      .argument("what", options.scenario,
                "A run file, a lesson, a folder of lessons or a course file; with --call, --to html or --to otlp also "
                "a scenario's name or file")
      .required()
      .reads_kinds_of([&options](const std::string&) { return kinds_exported(options); });
  command.argument("runs", options.more_runs, "With --to html or svg: further run files to compare")
      .reads({FileKind::run_file});
  command.flag("--all-events", options.all_events, "With --to html: store every event, also of a long run");
  command.flag("--all-variants", options.all_variants,
               "With --to html or svg: also run the other variants of the run's scenario");
  command
      .option(
          "--to", "FORMAT", options.to,
          fmt::format(
              "Output format. For a run: {}. For a lesson: html, gift, runs. For a course file: site. For a call: {}",
              fmt::join(run_format_names(), ", "), fmt::join(kSettingsFormatNames, ", ")))
      .required()
      .completes(format_candidates);
  command
      .option("-o,--output,--out", "FILE", options.output,
              "Output file (default: standard output); for a course, a folder")
      .writes([&options] { return export_rule(options); });
  add_any_seeds(command, options.seeds,
                "The seed of a lesson, or with --to otlp of a scenario (default 1); for gift, a range such as 1..10");
  command.option("--since,--from", "TIME", options.since, "Export the run from this time, such as 2s");
  command.option("--until", "TIME", options.until, "Export the run up to this time");
  command.option("--at", "TIME", options.at, "With --to svg: the time to draw, such as 2s (default: the end)");
  command.option("--start", "DATE", options.start,
                 "With --to otlp: when the run starts, such as 2026-03-01T12:00:00Z; `recent` makes it end now");
  command.option("--call", "CALLER.TARGET", options.call,
                 "The call whose policies are exported: calling group and called group");
  add_variant(command, options.variant, "Use this variant of the scenario");
  add_set(command, options.set, "Change a value of the scenario first; may be repeated");
  add_programs(command);
  return command;
}

}  // namespace orrery::cli
