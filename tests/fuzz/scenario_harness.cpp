#include "apps/cli/validate/command_validate.h"
#include "harnesses.h"
#include "run/outline.h"
#include "scenario/loader.h"

namespace orrery::fuzz {

void fuzz_scenario(std::string_view input) {
  if (input.find("experiment:") != std::string_view::npos) {
    write_file("input.experiment.yaml", input);
    cli::validate({.files = {"input.experiment.yaml"}, .seeds = {}});
    return;
  }
  // Not `validate`, which starts a process for each valid scenario.
  write_file("input.yaml", input);
  const auto text = read_scenario_text("input.yaml");
  if (!text) return;
  const ParsedScenario parsed(*text);
  parsed.definition();
  if (const auto variants = parsed.load_each())
    outline_of(*variants);
  else
    variants.error().str();
}

}  // namespace orrery::fuzz
