// `orrery run` with several scenarios, --measure or --junit.
#include <algorithm>
#include <cstdio>
#include <map>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "apps/cli/common/file_kind.h"
#include "apps/cli/gate/file_runs.h"
#include "apps/cli/run/command_run.h"
#include "apps/cli/run/seed_runs.h"
#include "base/core/check.h"
#include "base/output/interrupt.h"

namespace orrery::cli {

namespace {

struct PlannedFile {
  std::string name;
  tl::expected<RunPlan, std::string> plan;
  std::vector<CheckSuite> suites = {};
  bool has_damage = false, is_unchecked = false;
};

tl::expected<RunPlan, std::string> plan_file(RunOptions options, const std::string& name) {
  if (const std::string error = wrong_kind_error(name, {FileKind::scenario}); !error.empty())
    return tl::unexpected(fmt::format("orrery run: {}\n", error));
  options.scenario = name;
  options.more_scenarios = {};
  auto plan = plan_run(options);
  if (!plan) return plan;
  return add_measures(*plan).map([&] { return *std::move(plan); });
}

// Prints the errors of bad files, and gives each of them a failed check.
std::vector<PlannedFile> plan_files(const RunOptions& options) {
  std::vector<std::string> names = options.more_scenarios;
  names.insert(names.begin(), options.scenario);
  std::vector<PlannedFile> files;
  for (const std::string& name : names) {
    PlannedFile& file = files.emplace_back(PlannedFile{name, plan_file(options, name)});
    if (file.plan) continue;
    complain_text(file.plan.error());
    file.suites.push_back({name, {{kCompletionCheck, ExitCode::bad_input, file.plan.error()}}});
  }
  return files;
}

void run_one_file(PlannedFile& file) {
  if (!file.plan) return;
  RunChecks checks(*file.plan);
  const ExitCode code = run_plan(*file.plan, &checks);
  file.suites = checks.suites();
  ORRERY_CHECK(code == worst_code(file.suites), "the checks of a run to give its exit code");
  if (const std::string table = checks.measures().text(); !table.empty() && !file.plan->options.json)
    print("\nMeasures\n" + table);
}

unsigned jobs_for_files(const RunOptions& options, const std::vector<PlannedFile>& files) {
  if (options.jobs != 0) return options.jobs;
  const auto is_large = [](const PlannedFile& file) { return file.plan && may_need_much_memory(*file.plan); };
  return options.seeds.empty() && std::ranges::any_of(files, is_large) ? 1 : available_processors();
}

// The runs of all files share one pool of processes. Each file is reported as soon as it is complete, in order.
// False if they were interrupted.
bool run_valid_files(const RunOptions& options, std::vector<PlannedFile>& files, const Paint& paint) {
  struct Entry {
    PlannedFile* file;
    FileRuns runs;
  };
  std::map<std::size_t, Entry> entries;  // by the number of the file's first run
  std::size_t count = 0;
  for (PlannedFile& file : files) {
    if (!file.plan) continue;
    const auto added = entries.emplace(count, Entry{&file, FileRuns(*file.plan)}).first;
    count += added->second.runs.count();
  }
  const auto body_of = [&](std::size_t number) {
    const auto& [first, entry] = *std::prev(entries.upper_bound(number));
    return entry.runs.body(number - first);
  };
  const auto report = [&](Entry& entry) {
    entry.file->suites = entry.runs.suites();
    entry.file->has_damage = entry.runs.has_damage();
    entry.file->is_unchecked = entry.runs.is_unchecked();
    if (!options.json) print(entry.runs.text(paint));
    std::fflush(stdout);
  };
  std::size_t done = 0;
  const auto take = [&](std::size_t number, const tl::expected<RunResult, RunError>& result) {
    auto& [first, entry] = *std::prev(entries.upper_bound(number));
    entry.runs.take(number - first, result);
    if (++done == first + entry.runs.count()) report(entry);
    return true;
  };
  launch_all(count, jobs_for_files(options, files), body_of, take, Telling::in_order, output::is_interrupted,
             Processes::shared);
  if (done == count) return true;
  for (auto& [first, entry] : entries)
    if (entry.runs.done() < entry.runs.count()) report(entry);
  tell_interruption(done, count, options.json);
  return false;
}

void print_files_summary(const RunOptions& options, const std::vector<PlannedFile>& files) {
  nlohmann::ordered_json json;
  std::map<std::pair<ExitCode, bool>, std::size_t> counts;
  ExitCode worst = ExitCode::held;
  for (const PlannedFile& file : files) {
    const ExitCode code = worst_code(file.suites);
    const bool is_unchecked = code == ExitCode::held && file.is_unchecked;
    ++counts[{code, is_unchecked}];
    worst = worse(worst, code);
    json["files"].push_back(
        {{"file", file.name}, {"outcome", outcome_word(code, is_unchecked)}, {"exit_code", static_cast<int>(code)}});
    if (file.has_damage) json["files"].back()["damaged"] = true;
  }
  json["exit_code"] = static_cast<int>(worst);
  if (options.json) return print_line(json);
  std::string text;
  for (const auto& [outcome, count] : counts)
    text += fmt::format(
        "{} {} {}", text.empty() ? "" : ",", count,
        outcome.first == ExitCode::bad_input ? "with an error" : outcome_word(outcome.first, outcome.second));
  if (const auto damaged = std::ranges::count(files, true, &PlannedFile::has_damage))
    text += fmt::format("; {} with damaged data", damaged);
  print(fmt::format("{}{} scenarios:{}\n", options.quiet ? "" : "\n", files.size(), text));
}

void run_several_files(const RunOptions& options, std::vector<PlannedFile>& files) {
  const Paint paint(!options.json && wants_color(options.color));
  for (const PlannedFile& file : files) {
    if (file.plan) continue;
    if (options.json)
      print_line({{"scenario", file.name}, {"error", file.plan.error()}});
    else
      print(outcome_line(ExitCode::bad_input, file.name, paint) + "\n");
  }
  if (run_valid_files(options, files, paint)) print_files_summary(options, files);
}

}  // namespace

ExitCode run_gate(const RunOptions& options) {
  std::vector<PlannedFile> files = plan_files(options);
  const output::DeferredSignals signals;
  if (files.size() == 1)
    run_one_file(files.front());
  else
    run_several_files(options, files);
  std::vector<CheckSuite> suites;
  for (const PlannedFile& file : files) suites.insert(suites.end(), file.suites.begin(), file.suites.end());
  const ExitCode code = worse(worst_code(suites), write_junit("run", options.junit, suites));
  std::fflush(stdout);
  output::raise_deferred_signal();
  return code;
}

}  // namespace orrery::cli
