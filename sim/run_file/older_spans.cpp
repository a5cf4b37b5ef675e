#include "run_file/older_spans.h"

namespace orrery::run_file {

std::vector<Span> infer_spans(const RunFile&) { return {}; }

}  // namespace orrery::run_file
