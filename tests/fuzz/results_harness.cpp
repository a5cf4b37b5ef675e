#include <cstdlib>

#include "apps/cli/batch/command_batch.h"
#include "apps/cli/batch/command_rerun.h"
#include "damage.h"
#include "harnesses.h"
#include "study/experiment/storage/stored_results.h"

namespace orrery::fuzz {

void fuzz_results(std::string_view input) {
  for (const char* folder : {"damaged", "merged", "saved"}) std::filesystem::remove_all(folder);
  std::filesystem::create_directory("damaged");
  copy_original(input, "damaged/results.sqlite");
  const std::uint64_t command = take(input, 1) % 6;
  damage("damaged/results.sqlite", input);
  if (command >= 3) {  // as the window does
    output::ScratchFolder copies;
    static_cast<void>(experiment::save_results("damaged", "saved"));
    static_cast<void>(experiment::load_stored_experiment("damaged", copies));
    return;
  }
  cli::BatchOptions batch{.experiment = "queue.experiment.yaml", .out = "damaged", .jobs = 1};
  if (command == 1) {
    batch.out = "merged";
    batch.merge = {"damaged"};
  }
  const cli::RerunOptions rerun{.results = "damaged", .level = "1", .run = {.until = "1s", .quiet = true}};
  if ((command == 0 ? cli::rerun(rerun) : cli::batch(batch)) == cli::ExitCode::bug) std::abort();
}

}  // namespace orrery::fuzz
