#include "scenario/reference/check_terms.h"

#include "scenario/document/yaml_tree.h"
#include "scenario/reference/catalog.h"
#include "scenario/reference/lookup.h"

namespace orrery::reference {

Diagnostics check_terms(const std::string& file_name, const std::string& yaml_text) {
  Reporter reporter;
  const auto root = parse_yaml(yaml_text, reporter, reporter.add_source(file_name, yaml_text));
  const YamlEntry* terms = root ? root->find("terms") : nullptr;
  if (terms == nullptr) return {};
  std::vector<std::string_view> known;
  for (const Entry* entry : entries_of(Category::term)) known.emplace_back(entry->name);
  for (const YamlNode& term : terms->value.items) {
    if (!term.is_text() || std::ranges::any_of(named(term.text), &Entry::is_glossary)) continue;
    const std::string hint = did_you_mean(term.text, known);
    reporter.warning(term.place, "the glossary does not define " + found_text(term),
                     hint.empty() ? "`orrery list terms` shows the defined terms" : hint);
  }
  return reporter.warnings();
}

}  // namespace orrery::reference
