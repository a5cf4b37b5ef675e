#include "harnesses.h"
#include "import/catalog.h"
#include "import/cleaning/clean.h"
#include "import/limits/limits.h"
#include "import/model/draft.h"
#include "import/reading/read_traces.h"

namespace orrery::fuzz {

void fuzz_traces(std::string_view input) {
  static_cast<void>(tracing::looks_like_traces(input));
  tracing::cleaning::Pseudonyms pseudonyms(tracing::UnknownWords::hidden);
  auto recording = tracing::read_traces({{"traces.json", input}}).and_then([&](tracing::SpanSet set) {
    return tracing::clean(std::move(set), pseudonyms);
  });
  if (!recording) return;
  const tracing::Limits limits = tracing::infer_limits(*recording);
  static_cast<void>(tracing::draft_yaml(tracing::make_draft(*recording, limits)));
}

}  // namespace orrery::fuzz
