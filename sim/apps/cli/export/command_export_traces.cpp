// A run file of an earlier release has no call log. Its run is repeated if possible, and the fingerprint proves that it
// is the same run.
#include <chrono>

#include <fmt/format.h>

#include "apps/cli/common/loading.h"
#include "apps/cli/dispatch/named_output.h"
#include "apps/cli/export/exports.h"
#include "apps/cli/export/variant_runs.h"
#include "apps/cli/inspect/run_queries.h"
#include "base/core/value_text.h"
#include "base/input/timestamp_text.h"
#include "bridges/export/traces/otlp.h"
#include "run/launch.h"
#include "run/programs.h"
#include "run/run_file/closing.h"
#include "run/run_file/versions.h"

namespace orrery::cli {
namespace {

constexpr std::string_view kRecentStart = "recent";

tl::expected<traces::OtlpRun, std::string> read_trace_times(const ExportOptions& options) {
  const auto since = read_time("--since", options.since), until = read_time("--until", options.until);
  if (!since || !until) return tl::unexpected(!since ? since.error() : until.error());
  traces::OtlpRun run{.since = since->value_or(Instant()), .until = until->value_or(Instant::max())};
  if (run.since > run.until) return tl::unexpected<std::string>("--since must not be later than --until");
  if (options.start.empty() || options.start == kRecentStart) return run;
  const auto start = read_timestamp(options.start);
  if (!start || start->kind != LogTime::Kind::universal || start->nanoseconds <= 0)
    return tl::unexpected(
        fmt::format("--start needs `{}`, or a time after 1970 with its zone, such as 2026-03-01T12:00:00Z; found {}",
                    kRecentStart, in_quotes(options.start)));
  run.start = start->nanoseconds;
  return run;
}

// Stops a repetition that has more Records than the original.
class RepetitionLimit final : public Sink {
 public:
  explicit RepetitionLimit(RecordId last) : last_(last) {}
  void on_start(const RunInfo& info) override { stop_ = info.stop; }
  void on_batch(const RecordBatch& batch) override {
    if (!batch.records.empty() && batch.records.back().id > last_) stop_();
  }

 private:
  RecordId last_;
  std::function<void()> stop_;
};

class TraceExport {
 public:
  TraceExport(const ExportOptions& options, traces::OtlpRun times) : options_(options), run_(std::move(times)) {}

  ExitCode of_scenario(std::optional<std::uint64_t> seed) {
    const auto scenario = load(options_.scenario, options_.variant, options_.set);
    if (const std::string error = scenario ? binding_error({&*scenario, 1}) : scenario.error(); !error.empty())
      return report_export_error({RunError::Kind::input, error});
    if (options_.variant.empty() && !scenario->variant.empty())
      complain(fmt::format("note: this is the variant {}; --variant selects another", scenario->variant), "export");
    run_.nodes = traces::traced_nodes(*scenario);
    RunRequest request;
    request.seed = seed.value_or(scenario->seed);
    request.measures = false;
    const auto result = launch([&] {
      return traces::run_with_spans(*scenario, request, spans_).and_then([&](const RunResult& ran) {
        return write(ran.fingerprint, ran.end).map([&] { return ran; });
      });
    });
    if (!result) return report_export_error(result.error());
    complain_text(program_failure_text(*result));
    return ExitCode::held;
  }

  ExitCode of_file(const run_file::RunFile& file) {
    const std::optional<Scenario> scenario = run_file::scenario_of(file);
    const std::vector<std::string> programs = scenario ? program_groups(*scenario) : std::vector<std::string>();
    if (const std::string error = unused_binding_error(programs); !error.empty())
      return report_export_error({RunError::Kind::input, error});
    run_.nodes = scenario ? traces::traced_nodes(*scenario) : traces::traced_nodes(file.info());
    if (file.has_call_log()) return from_file(file);
    if (!scenario) return from_events(file, "its scenario does not load here");
    if (file.fingerprint().empty()) return from_events(file, "its file is incomplete");
    if (!unbound_group_error(*scenario).empty()) return from_events(file, "its programs need --node");
    const std::string fingerprint = run_file::current_fingerprint(file);
    const auto result = launch([&] { return repeat(file, *scenario, fingerprint); });
    if (!result) return report_export_error(result.error());
    if (result->fingerprint == fingerprint) return ExitCode::held;
    return from_events(file, "its scenario now gives other events");
  }

 private:
  // Writes the traces only if it is the same run.
  tl::expected<RunResult, std::string> repeat(const run_file::RunFile& file, const Scenario& scenario,
                                              const std::string& fingerprint) {
    RepetitionLimit limit(file.last());
    RunRequest request{.seed = file.head().seed, .until = {}, .sinks = {&limit}, .measures = false};
    if (file.reached() < Instant::at(scenario.run_for)) request.until = file.reached();
    RunResult ran = traces::run_with_spans(scenario, request, spans_).value_or(RunResult());
    if (ran.fingerprint != fingerprint) return ran;
    return write(file.fingerprint(), ran.end).map([&] { return ran; });
  }

  ExitCode from_file(const run_file::RunFile& file) {
    traces::read_spans(file, spans_);
    const auto written = write(file.fingerprint(), file.reached());
    return written ? ExitCode::held : report_export_error({RunError::Kind::input, written.error()});
  }

  ExitCode from_events(const run_file::RunFile& file, std::string_view why) {
    if (const ExitCode code = from_file(file); code != ExitCode::held) return code;
    complain(fmt::format("note: the run cannot be repeated, because {}. The traces are inferred from its events, so "
                         "some spans can be missing",
                         why),
             "export");
    return ExitCode::held;
  }

  // The error is the text to show.
  tl::expected<void, std::string> write(const std::string& fingerprint, Instant end) {
    const auto as_text = [](const std::string& why) { return fmt::format("orrery export: {}\n", why); };
    if (run_.since > end) return tl::unexpected(as_text("there are no events in that time range"));
    run_.fingerprint = fingerprint;
    if (options_.start == kRecentStart)
      run_.start =
          std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count() - end.nanoseconds();
    auto file = open_output("-o", options_.output);
    if (!file) return tl::unexpected(as_text(file.error()));
    if (traces::write_otlp(spans_, run_, [&](std::string_view text) { file->write(text); }) == 0)
      complain("note: there are no traces, because no request begins in the exported time", "export");
    return file->finish().map_error(as_text);
  }

  const ExportOptions& options_;
  traces::OtlpRun run_;
  traces::RunSpans spans_;
};

}  // namespace

ExitCode export_traces(const ExportOptions& options, std::optional<std::uint64_t> seed) {
  const auto times = read_trace_times(options);
  if (!times) return refuse("export", times.error());
  TraceExport exporter(options, *times);
  if (names_scenario(options.scenario)) return exporter.of_scenario(seed);
  return reading("export", options.scenario, [&] {
    const auto file = open_run(options.scenario, "export");
    if (!file) return ExitCode::bad_input;
    if (seed || !options.variant.empty() || !options.set.empty())
      return refuse("export", "--seed, --variant and --set apply to a scenario, and cannot change a run file");
    return exporter.of_file(*file);
  });
}

}  // namespace orrery::cli
