#include "study/experiment/slurm/slurm_job.h"

#include <algorithm>
#include <fstream>

#include <fmt/format.h>

#include "base/input/installation.h"
#include "base/output/digest.h"
#include "parts/kit/program_binding.h"
#include "study/experiment/report/report.h"
#include "study/experiment/slurm/slurm_commands.h"
#include "study/experiment/storage/stored_levels.h"
#include "study/experiment/storage/stored_results.h"

namespace orrery::experiment {

namespace fs = std::filesystem;

namespace {

constexpr const char* kRunList = "runs.orrery-job";

// The entries named NUMBER followed by `ending`, sorted.
std::vector<fs::path> numbered_entries(const fs::path& folder, std::string_view ending = {}) {
  std::vector<fs::path> entries;
  std::error_code ignored;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, ignored)) {
    const std::string name = entry.path().filename().string();
    const std::size_t digits = std::min(name.find_first_not_of("0123456789"), name.size());
    if (digits > 0 && name.substr(digits) == ending) entries.push_back(entry.path());
  }
  std::ranges::sort(entries);
  return entries;
}

void remove_database(const fs::path& folder) {
  std::error_code ignored;
  for (const char* suffix : {"", "-wal", "-shm", "-journal"}) fs::remove((folder / kResultsFile) += suffix, ignored);
  for (const char* name : {".orrery-lock", ".orrery-new-results", ".orrery-new-results-journal"})
    fs::remove(folder / name, ignored);
}

tl::expected<void, std::string> close_written(std::ofstream& file, const fs::path& path) {
  file.close();
  if (file) return {};
  return tl::unexpected(fmt::format("{} cannot be written: {}", path.string(), std::generic_category().message(errno)));
}

// Each part takes a contiguous share, which has a similar number of runs of each level.
tl::expected<std::vector<PendingRun>, std::string> read_share(const fs::path& list, const Experiment& experiment,
                                                              Part part) {
  std::ifstream file(list);
  std::string program;
  std::size_t count = 0;
  if (std::getline(file, program) && program != program_identity())
    return tl::unexpected(fmt::format("the job was submitted by Orrery '{}', but the program is now Orrery '{}'",
                                      program, program_identity()));
  file >> count;
  const std::size_t begin = count * part.number / part.count, end = count * (part.number + 1) / part.count;
  std::vector<PendingRun> runs;
  PendingRun run;
  for (std::size_t i = 0; i < end && file >> run.level >> run.seed; ++i)
    if (i >= begin && run.level < experiment.levels.size() && experiment.seeds.position_of(run.seed))
      runs.push_back(run);
  if (!file || runs.size() != end - begin) return tl::unexpected(fmt::format("{} is damaged", list.string()));
  return runs;
}

}  // namespace

tl::expected<SlurmJob, std::string> SlurmJob::create(const fs::path& work, const Experiment& experiment,
                                                     const std::vector<PendingRun>& runs) {
  std::error_code error;
  fs::create_directory(work, error);
  if (error) return tl::unexpected(fmt::format("cannot create the folder {}: {}", work.string(), error.message()));
  int number = 1;
  while (fs::exists(fs::symlink_status(work / std::to_string(number), error))) ++number;
  SlurmJob job(work / std::to_string(number));
  fs::create_directory(job.folder_, error);
  std::ofstream list(job.folder_ / kRunList);
  list << program_identity() << '\n' << runs.size() << '\n';
  for (const PendingRun& run : runs) list << run.level << ' ' << run.seed << '\n';
  if (auto written = close_written(list, job.folder_ / kRunList); !written) return tl::unexpected(written.error());
  auto store = Store::open(job.folder_, experiment);
  if (!store) return tl::unexpected(store.error());
  store->conclude();
  return job;
}

std::vector<SlurmJob> SlurmJob::find_all(const fs::path& work) {
  std::vector<SlurmJob> jobs;
  std::error_code ignored;
  for (const fs::path& folder : numbered_entries(work))
    if (fs::is_regular_file(folder / kRunList, ignored)) jobs.push_back(SlurmJob(folder));
  return jobs;
}

tl::expected<void, std::string> SlurmJob::write_script(std::size_t tasks) const {
  std::string programs;
  for (const BoundProgram& program : bound_programs())
    programs +=
        fmt::format(" --node {}", shell_word(fmt::format("{}={}", program.group, program.files.front().string())));
  std::ofstream file(script());
  file << fmt::format(
      "#!/bin/sh\nexec {0} batch {1}/{2}{4} --part \"$SLURM_ARRAY_TASK_ID/{3}\" --out {1}/\"$SLURM_ARRAY_TASK_ID\" "
      "--jobs {5} 2>>{1}/\"$SLURM_ARRAY_TASK_ID\".log\n",
      shell_word(command_program()), shell_word(folder_), kRunList, tasks, programs, kTaskJobs);
  return close_written(file, script());
}

std::vector<fs::path> SlurmJob::parts() const {
  std::vector<fs::path> parts = numbered_entries(folder_);
  std::error_code ignored;
  std::erase_if(parts, [&](const fs::path& part) { return !fs::exists(part / kResultsFile, ignored); });
  return parts;
}

std::string SlurmJob::last_log_line() const {
  for (const fs::path& log : numbered_entries(folder_, ".log")) {
    std::string text = output::file_content(log).value_or("");
    text.erase(text.find_last_not_of('\n') + 1);
    if (!text.empty()) return fmt::format("{}: {}", log.string(), text.substr(text.rfind('\n') + 1));
  }
  return {};
}

void SlurmJob::remove() const {
  std::error_code ignored;
  for (const fs::path& part : numbered_entries(folder_)) {
    if (!fs::is_directory(fs::symlink_status(part, ignored))) continue;
    remove_database(part);
    fs::remove(part, ignored);
  }
  for (const fs::path& log : numbered_entries(folder_, ".log")) fs::remove(log, ignored);
  remove_database(folder_);
  for (const fs::path& path : {script(), folder_ / kRunList, folder_}) fs::remove(path, ignored);
  if (!fs::is_symlink(folder_.parent_path(), ignored)) fs::remove(folder_.parent_path(), ignored);
}

bool is_slurm_job(const std::string& argument) { return fs::path(argument).filename() == kRunList; }

tl::expected<void, std::string> run_slurm_task(const fs::path& list, const fs::path& out, const Execution& execution) {
  output::ScratchFolder copies;
  const auto experiment = load_stored_experiment(list.parent_path(), copies);
  if (!experiment) return tl::unexpected(experiment.error());
  const auto runs = read_share(list, *experiment, execution.part);
  if (!runs) return tl::unexpected(runs.error());
  auto store = Store::open(out, *experiment);
  if (!store) return tl::unexpected(store.error());
  return run_listed(*experiment, *store, execution, *runs);
}

}  // namespace orrery::experiment
