#include "bridges/trace_import/import.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "base/input/input_report.h"
#include "base/text/safe_text.h"
#include "bridges/trace_import/cleaning/clean.h"
#include "bridges/trace_import/fit/notes.h"
#include "bridges/trace_import/fit/simulation.h"
#include "bridges/trace_import/reading/read_traces.h"
#include "bridges/trace_import/trace_files.h"
#include "run/name_list.h"

namespace orrery::trace_import {

namespace {

using cleaning::Pseudonyms;

// The share of the progress bar at which each stage begins.
constexpr double kCleaningShare = 0.5, kLimitsShare = 0.6, kDraftingShare = 0.7, kRunningShare = 0.8;

// The names of a period's files, or that of their folder if they are many.
std::string source_of(const RecordedPeriod& period, Pseudonyms& pseudonyms) {
  constexpr std::size_t kNamedFilesMax = 3;
  std::vector<std::string> names;
  for (const std::string& file : period.files) {
    const std::filesystem::path path(file), folder = path.parent_path().filename();
    const bool names_folder = period.files.size() > kNamedFilesMax && !folder.empty();
    std::string name = pseudonyms.of(single_line((names_folder ? folder : path.filename()).string()));
    if (names.empty() || names.back() != name) names.push_back(std::move(name));
  }
  return name_list(names);
}

tl::expected<Recording, std::string> read_recording(const TraceFiles& found, Pseudonyms& pseudonyms,
                                                    const OnImportProgress& on_progress) {
  std::vector<TraceFile> files;
  files.reserve(found.paths.size());
  for (const std::string& path : found.paths) files.push_back({path});
  ReadOptions options;
  options.on_progress = [&](const ReadProgress& read) {
    const double share = read.bytes < read.bytes_total ? static_cast<double>(read.bytes) / read.bytes_total : 1;
    on_progress({"Reading: " + counted_noun(read.spans, "span"), share * kCleaningShare, read.spans});
    return true;
  };
  auto spans = read_traces(files, options);
  if (!spans) return tl::unexpected(spans.error());
  on_progress({"Joining the spans into traces", kCleaningShare});
  auto recording = clean(*std::move(spans), pseudonyms);
  // The report names the files only to tell periods apart.
  if (recording && recording->periods.size() > 1)
    for (RecordedPeriod& period : recording->periods) period.source = source_of(period, pseudonyms);
  return recording;
}

std::string draft_file_name(const std::string& trace_file, Pseudonyms pseudonyms) {
  const std::string name = std::filesystem::path(trace_file).filename().string();
  const std::string stem = name.substr(0, name.find('.'));
  return (stem.empty() || stem.starts_with('-') || pseudonyms.of(stem) != stem ? "draft" : stem) + ".yaml";
}

ImportReport report_without_run(const TraceFiles& files, const Recording& recording, const Draft& draft,
                                Pseudonyms& pseudonyms) {
  ImportReport report;
  report.scenario = draft_yaml(draft);
  report.file_name = draft_file_name(files.paths.front(), pseudonyms);
  report.spans = recording.spans;
  report.traces = recording.traces;
  report.has_incident = std::ranges::any_of(recording.periods.front().traces, &RecordedTrace::is_disturbed);
  report.other_loads = other_loads(recording, draft);
  report.operations = recorded_operations(recording, draft);
  if (std::vector<std::string> skipped = files.skipped; !skipped.empty()) {
    for (std::string& name : skipped) name = pseudonyms.of(name);
    report.tallies.push_back({"other_files", "what is not a trace file: " + name_list(skipped), std::ssize(skipped)});
  }
  for (const auto* tallies : {&recording.tallies, &draft.tallies})
    report.tallies.insert(report.tallies.end(), tallies->begin(), tallies->end());
  if (const std::int64_t count = pseudonyms.count(); count > 0)
    report.tallies.push_back({"hidden_words",
                              counted_noun(count, "unknown word") + " hidden by placeholders such as {name1}", count,
                              false});
  report.summary = recording_summary(recording, draft);
  return report;
}

void simulate_loads(const Recording& recording, const Draft& draft, ImportReport& report,
                    const OnImportProgress& on_progress) {
  const double part = (1 - kRunningShare) / static_cast<double>(1 + report.other_loads.size());
  double done = kRunningShare;
  const auto simulate = [&](const Draft& loaded, Duration period, std::vector<OperationFit>& operations) {
    if (report.run_error) return SimulatedCalls();
    const auto ran = simulate_operations(loaded, report.file_name, period, operations, [&](double share) {
      on_progress({"Running the draft", done + share * part});
    });
    if (!ran) report.run_error = ran.error();
    done += part;
    return ran.value_or(SimulatedCalls());
  };
  const SimulatedCalls run = simulate(draft, {}, report.operations);
  if (run.seconds > 0) report.calls = compare_calls(recording, draft, run);
  for (LoadFit& load : report.other_loads) simulate(load.draft, load.length, load.entries);
  if (report.run_error) report.other_loads.clear();
}

}  // namespace

tl::expected<ImportReport, std::string> import_traces(const std::vector<std::string>& names, UnknownWords unknown_words,
                                                      const OnImportProgress& on_progress) {
  const auto files = find_trace_files(names);
  if (!files) return tl::unexpected(files.error());
  Pseudonyms pseudonyms(unknown_words);
  auto recording = read_recording(*files, pseudonyms, on_progress);
  if (!recording) return tl::unexpected(recording.error());
  on_progress({"Looking for limits, retries and timeouts", kLimitsShare});
  const Limits limits = infer_limits(*recording);
  on_progress({"Drafting the scenario", kDraftingShare});
  const Draft draft = make_draft(*recording, limits);
  ImportReport report = report_without_run(*files, *recording, draft, pseudonyms);

  for (RecordedPeriod& period : recording->periods)
    for (RecordedTrace& trace : period.traces) trace.root.children = {};  // the runs can reuse their memory
  simulate_loads(*recording, draft, report, on_progress);
  report.notes = import_notes(*recording, limits, draft, report.tallies, report.other_loads);
  return report;
}

}  // namespace orrery::trace_import
