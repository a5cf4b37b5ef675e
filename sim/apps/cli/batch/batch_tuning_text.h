// A tuned batch in the terminal.
#pragma once

#include <string>

#include "study/experiment/analysis/summary.h"

namespace orrery::cli {

// The conclusion, the options of the best levels and, unless the text is to be short, the table of finalists.
std::string tuned_batch_text(const experiment::Experiment& experiment, const experiment::Summary& summary,
                             bool is_short);

}  // namespace orrery::cli
