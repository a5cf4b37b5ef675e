#include "apps/cli/batch/command_rerun.h"

#include <fmt/format.h>

#include "study/experiment/program_inputs.h"
#include "study/experiment/storage/stored_results.h"

namespace orrery::cli {

ExitCode rerun(const RerunOptions& options) {
  const auto recorded = experiment::find_recorded(options.results, options.level, options.run.seed);
  if (!recorded) return refuse("rerun", recorded.error());
  if (const std::string changed = experiment::changed_program_error(recorded->inputs); !changed.empty())
    return refuse("rerun", changed + ", so the run cannot be reproduced; `orrery run` takes the new version");
  output::ScratchFolder copies;
  const auto inputs = experiment::write_inputs(recorded->inputs, copies);
  if (!inputs) return refuse("rerun", inputs.error());
  const InputHook redirection = experiment::redirect_inputs(*inputs);
  RunOptions run = options.run;
  run.scenario = recorded->scenario;
  run.text = recorded->text;
  run.variant = recorded->variant;
  for (const auto& [path, value] : recorded->settings) run.set.push_back(fmt::format("{}={}", path, value));
  run.fingerprint = recorded->run.fingerprint;
  run.recorded_by = recorded->version;
  return cli::run(run);
}

}  // namespace orrery::cli
