#include "study/experiment/program_inputs.h"

#include <algorithm>
#include <memory>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "base/output/digest.h"
#include "parts/kit/program_binding.h"
#include "run/programs.h"

namespace orrery::experiment {

namespace {

std::string program_input_name(const std::string& group) { return fmt::format("the program of '{}'", group); }

}  // namespace

tl::expected<void, std::string> add_program_inputs(Experiment& experiment) {
  std::vector<std::string> groups;
  for (const Level& level : experiment.levels)
    for (std::string& group : program_groups(level.scenario))
      if (std::ranges::count(groups, group) == 0) groups.push_back(std::move(group));
  if (std::string error = unused_binding_error(groups); !error.empty()) return tl::unexpected(std::move(error));
  for (Level& level : experiment.levels) {
    if (std::string error = unbound_group_error(level.scenario); !error.empty())
      return tl::unexpected(std::move(error));
    for (const std::string& group : program_groups(level.scenario)) {
      const std::string& digest = bound_program(group)->digest;
      level.inputs.push_back(
          {program_input_name(group), {}, output::digest_of(digest), std::make_shared<const std::string>(digest)});
    }
    // The order in which they are read back from the results.
    std::ranges::sort(level.inputs, {}, [](const InputFile& input) { return std::tie(input.platform, input.name); });
  }
  return {};
}

std::string changed_program_error(const std::vector<InputFile>& inputs) {
  for (const BoundProgram& program : bound_programs()) {
    const auto input = std::ranges::find(inputs, program_input_name(program.group), &InputFile::name);
    if (input != inputs.end() && *input->content != program_digest(program.files))
      return fmt::format("{} has changed since the batch began", program.path);
  }
  return {};
}

}  // namespace orrery::experiment
