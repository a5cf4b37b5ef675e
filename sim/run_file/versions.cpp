#include "run_file/versions.h"

#include <fmt/format.h>

#include "core/value_text.h"
#include "input/installation.h"

namespace orrery::run_file {

std::string not_reproduced_text(std::string_view recorded_by, std::string_view fingerprint) {
  return fmt::format(
      "Orrery '{}' does not reproduce the run that Orrery {} recorded (fingerprint {}): {}the scenario or a file that "
      "it reads has changed",
      program_version(), in_quotes(recorded_by), in_quotes(fingerprint),
      recorded_by == program_version() ? "" : "the model, ");
}

}  // namespace orrery::run_file
