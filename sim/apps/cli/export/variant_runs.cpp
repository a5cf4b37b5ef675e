#include "apps/cli/export/variant_runs.h"

#include <csignal>

#include <fmt/format.h>

#include "apps/cli/common/loading.h"
#include "run/launch.h"
#include "run/programs.h"
#include "run/run.h"
#include "run/run_file/writer.h"

namespace orrery::cli {

namespace {

tl::expected<RunResult, std::string> record_run(const Scenario& scenario, RunRequest request, const std::string& path) {
  const auto failure = [](const std::string& why) { return tl::unexpected(fmt::format("orrery export: {}\n", why)); };
  auto writer = run_file::Writer::create(path, scenario, request.seed, run_file::EventForm::packed);
  if (!writer) return failure(writer.error());
  request.sinks.push_back(writer->get());
  auto result = run_scenario(scenario, request);
  if (result && ((*writer)->has_cut_run() || !(*writer)->conclude(*result))) return failure((*writer)->error());
  return result;
}

RecordedRuns record_each(const tl::expected<std::vector<Scenario>, std::string>& variants, RunRequest request,
                         const run_file::RunFile* recorded, output::ScratchFolder& folder) {
  if (!variants) {
    complain_text(variants.error());
    return tl::unexpected(ExitCode::bad_input);
  }
  if (const std::string error = binding_error(*variants); !error.empty()) {
    complain_text(error);
    return tl::unexpected(ExitCode::bad_input);
  }
  if (recorded == nullptr) request.seed = variants->front().seed;
  request.replays_programs = true;
  const Outline outline = outline_of(*variants);
  request.outline = &outline;
  std::vector<run_file::RunFile> files;
  for (const Scenario& scenario : *variants) {
    if (recorded != nullptr && scenario.variant == recorded->head().variant) continue;
    const auto path = folder.file(fmt::format("{}.orrery", files.size()));
    if (!path) return tl::unexpected(cli::refuse("export", path.error()));
    const auto result = launch([&] { return record_run(scenario, request, path->string()); });
    if (!result) return tl::unexpected(report_export_error(result.error()));
    complain_text(program_failure_text(*result));
    auto file = run_file::RunFile::open(path->string());
    if (!file) return tl::unexpected(cli::refuse("export", file.error()));
    files.push_back(*std::move(file));
  }
  return files;
}

}  // namespace

ExitCode report_export_error(const RunError& error) {
  if (error.kind == RunError::Kind::output_closed) std::raise(SIGPIPE);
  error.kind == RunError::Kind::input ? complain_text(error.text) : complain(error.text, "export");
  return error.kind == RunError::Kind::died ? ExitCode::bug : ExitCode::bad_input;
}

RecordedRuns record_variants(const ExportOptions& options, output::ScratchFolder& folder) {
  const auto load_variants = [&](const ScenarioText& text) { return load_each(text, options.variant, options.set); };
  return record_each(read_text(options.scenario).and_then(load_variants), {}, nullptr, folder);
}

RecordedRuns record_other_variants(const run_file::RunFile& run, output::ScratchFolder& folder) {
  const run_file::Head& head = run.head();
  ScenarioText text = scenario_text_as(head.source, head.path.empty() ? head.scenario : head.path);
  text.name = head.scenario;
  std::vector<std::string> set;
  set.reserve(head.overrides.size());
  for (const auto& [path, value] : head.overrides) set.push_back(fmt::format("{}={}", path, value));
  const auto variants = load_each(text, {}, set);
  RunRequest request;
  request.seed = head.seed;
  if (variants)
    for (const Scenario& scenario : *variants)
      if (scenario.variant == head.variant && run.reached() < Instant::at(scenario.run_for))
        request.until = run.reached();
  return record_each(variants, request, &run, folder);
}

}  // namespace orrery::cli
