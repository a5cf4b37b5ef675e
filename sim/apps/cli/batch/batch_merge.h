// `orrery batch --merge`.
#pragma once

#include "apps/cli/batch/command_batch.h"
#include "study/experiment/storage/store.h"

namespace orrery::cli {

// Reports on standard error what each part contributed and which runs are still missing. Throws SqliteError.
void merge_parts(const BatchOptions& options, const experiment::Experiment& experiment, experiment::Store& store);

}  // namespace orrery::cli
