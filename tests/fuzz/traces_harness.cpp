#include "bridges/trace_import/catalog.h"
#include "bridges/trace_import/cleaning/clean.h"
#include "bridges/trace_import/limits/limits.h"
#include "bridges/trace_import/model/draft.h"
#include "bridges/trace_import/reading/read_traces.h"
#include "harnesses.h"

namespace orrery::fuzz {

void fuzz_traces(std::string_view input) {
  static_cast<void>(trace_import::looks_like_traces(input));
  trace_import::cleaning::Pseudonyms pseudonyms(trace_import::UnknownWords::hidden);
  auto recording = trace_import::read_traces({{"traces.json", input}}).and_then([&](trace_import::SpanSet set) {
    return trace_import::clean(std::move(set), pseudonyms);
  });
  if (!recording) return;
  const trace_import::Limits limits = trace_import::infer_limits(*recording);
  static_cast<void>(trace_import::draft_yaml(trace_import::make_draft(*recording, limits)));
}

}  // namespace orrery::fuzz
