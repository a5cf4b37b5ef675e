// The question that the options of `orrery batch` ask.
#pragma once

#include <string>

#include <tl/expected.hpp>

#include "apps/cli/batch/command_batch.h"
#include "study/experiment/planning/plan.h"

namespace orrery::cli {

// Of an experiment file, and what the command line adds to it or says otherwise.
tl::expected<experiment::Question, std::string> question_of(const BatchOptions& options);
// What asks the same again, wherever it is run.
std::string arguments_text(const BatchOptions& options);

}  // namespace orrery::cli
