#include "scenario/stored_text.h"

#include <algorithm>

#include "base/input/input_files.h"
#include "scenario/document/yaml_edit.h"
#include "scenario/language/stored_settings.h"

namespace orrery {

std::string stored_text(std::string text, const LoadOptions& options) {
  const EditedText marked = with_text_at(text, {std::string(kStoredKey)}, "by an earlier version");
  if (!marked) return text;
  const InputHook no_files([](NamedInput& input) { input.path.clear(); });
  const auto loaded = ParsedScenario({*marked, {}, {}, {}}).load({options.variant, options.overrides, true});
  const Diagnostics& remarks = loaded ? loaded->warnings : loaded.error();
  return std::ranges::count(remarks, kStoredNote, &Diagnostic::note) > 0 ? *marked : text;
}

}  // namespace orrery
