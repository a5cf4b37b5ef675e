// A user's program as an input of a batch. The results keep only its digest: they can tell that it has changed, but
// cannot start it.
#pragma once

#include <string>
#include <vector>

#include "parts/kit/program_report.h"
#include "study/experiment/experiment.h"

namespace orrery::experiment {

// Adds an input for each bound program to the levels that use it. The error is the text to show: a program group has no
// binding, or a binding has no program group.
tl::expected<void, std::string> add_program_inputs(Experiment& experiment);

// One line if a bound program, as its files are now, is not the one among the inputs; otherwise empty.
std::string changed_program_error(const std::vector<InputFile>& inputs);

// Whether Trial::why tells of a program's failure.
inline bool is_program_failure(const std::string& why) { return why.starts_with(kProgramInvariant); }

}  // namespace orrery::experiment
