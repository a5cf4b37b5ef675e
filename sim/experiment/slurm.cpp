#include "experiment/slurm.h"

#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <numeric>

#include <fmt/format.h>

#include "experiment/batch.h"
#include "experiment/report.h"

namespace orrery::experiment {

namespace fs = std::filesystem;

namespace {

std::string task_script(const SlurmArray& array, const fs::path& parts) {
  return fmt::format(
      "#!/bin/sh\nexec {} {} --part \"$SLURM_ARRAY_TASK_ID/{}\" --out {}/\"$SLURM_ARRAY_TASK_ID\" "
      "--jobs \"${{SLURM_CPUS_PER_TASK:-1}}\" --quiet\n",
      shell_word(fs::read_symlink("/proc/self/exe")), array.arguments, array.tasks, shell_word(parts));
}

// Blocks until all tasks have ended, one way or another; false where Slurm took none of them, which sbatch then has
// explained on standard error.
bool submit(const fs::path& parts, const fs::path& script, const std::string& tasks) {
  // Tasks of an earlier array, whose batch was ended, may still run. They have the same name, and are waited for.
  const std::string command =
      fmt::format("sbatch --parsable --wait --dependency=singleton --job-name={} --array={} --output={} {}",
                  shell_word("orrery " + parts.string()), tasks, shell_word(parts / "%a.log"), shell_word(script));
  std::FILE* const output = ::popen(command.c_str(), "re");
  if (output == nullptr) return false;
  const bool is_taken = std::fgetc(output) != EOF;  // the number of the job
  while (std::fgetc(output) != EOF) {
  }
  ::pclose(output);  // that tasks have failed is seen from what they left
  return is_taken;
}

void merge_parts(const fs::path& parts, const Experiment& experiment, Store& store) {
  std::error_code none;
  for (const fs::directory_entry& part : fs::directory_iterator(parts, none)) {
    if (!fs::exists(part.path() / kResultsFile)) continue;
    try {
      store.merge(part.path(), experiment);
    } catch (const SqliteError& error) {
      if (error.is_disk_full()) throw;
      // A part that its machine has ruined: its runs are missing.
    }
  }
}

}  // namespace

tl::expected<void, std::string> run_on_slurm(const SlurmArray& array, const Experiment& experiment, Store& store,
                                             const Seeds& seeds) {
  constexpr int kTries = 3;  // submissions in a row that bring nothing
  const fs::path parts = fs::absolute(array.folder) / "parts", script = parts / "task.sh";
  std::error_code error;
  fs::create_directories(parts, error);
  if (!(std::ofstream(script) << task_script(array, parts) << std::flush))
    return tl::unexpected(fmt::format("{} cannot be written", script.string()));
  std::uint64_t before = 0;
  for (int tries = 0;;) {
    merge_parts(parts, experiment, store);
    const std::vector<std::uint64_t> missing = missing_by_part(experiment, store, seeds, array.tasks);
    const std::uint64_t runs = std::accumulate(missing.begin(), missing.end(), std::uint64_t{0});
    if (runs == 0) break;
    tries = runs == before ? tries + 1 : 0;
    if (tries == kTries)
      return tl::unexpected(
          fmt::format("{} runs are still missing after repeated submissions; see {}, then "
                      "repeat the command to resume",
                      runs, (parts / "*.log").string()));
    std::string tasks;
    std::size_t count = 0;
    for (std::size_t part = 0; part < missing.size(); ++part)
      if (missing[part] > 0) tasks += fmt::format("{}{}", count++ == 0 ? "" : ",", part + 1);
    array.tell(fmt::format("{} run{} in {} task{} submitted {}", runs, runs == 1 ? "" : "s", count,
                           count == 1 ? "" : "s", before == 0 ? "to Slurm" : "again"));
    before = runs;
    if (!submit(parts, script, tasks))
      return tl::unexpected(std::string("could not submit the job to Slurm; check that sbatch works on this machine"));
  }
  fs::remove_all(parts, error);
  return {};
}

}  // namespace orrery::experiment
