#include "apps/cli/describe/describe_language.h"

#include <fmt/format.h>

#include "apps/cli/common/console.h"
#include "apps/cli/describe/catalog.h"
#include "base/core/value_text.h"
#include "engine/faults/nemesis.h"
#include "parts/calls/products.h"
#include "run/terminal.h"
#include "scenario/language/short_forms.h"
#include "scenario/reference/help_text.h"

namespace orrery::cli {

namespace {

std::string parameters_text(const Parameters& parameters) {
  std::vector<CatalogEntry> entries;
  for (const Parameter& parameter : parameters)
    entries.push_back({std::string(parameter.path), reference::setting_help(parameter)});
  return entries_text(entries);
}

// The figures of the nemesis, each with what the profiles say of it.
void describe_nemesis() {
  print(fmt::format("\nSettings (the defaults are those of the profile `rough`)\n{}",
                    parameters_text(nemesis_parameters)));
  for (const NemesisProfile& profile : nemesis_profiles()) {
    std::vector<std::string> figures;
    for (const auto& [path, text] : profile.values) figures.push_back(fmt::format("{} {}", path, text));
    print(fmt::format("\nProfile {}\n{}{}", profile.name, wrapped(profile.help, page().width, "  "),
                      wrapped(fmt::format("Fault types: {}", joined(profile.kinds)), page().width, "  ")));
    if (!figures.empty()) print(wrapped(joined(figures), page().width, "  "));
  }
  print(
      "\nExample\n  nemesis: { profile: hostile, during: 5s..50s, of: server, loss: 10% }\n"
      "  `orrery describe SCENARIO --seed N` prints the generated faults.\n");
}

void describe_section(const language::Section& section) {
  print(fmt::format("{}: {}\n{}", section.name, reference::section_role(section),
                    wrapped(section.help, page().width, "  ")));
  std::vector<CatalogEntry> keys;
  for (const language::Key& key : section.keys) keys.push_back({std::string(key.name()), reference::key_help(key)});
  if (!keys.empty()) print(fmt::format("\nKeys\n{}", entries_text(keys)));
  if (&section == &language::nemesis) describe_nemesis();
  if (&section == &language::call)
    print_entries("Policies", summary_rows(reference::entries_of(reference::Category::setting, reference::kCallOwner)));
}

void describe_forms(const Forms& forms) {
  print(fmt::format("{}: a value type\n{}", forms.name, wrapped(forms.help, page().width, "  ")));
  for (const Form& form : forms.list) {
    print("\n" + wrapped(fmt::format("{}: {}", form.name, form.help), page().width, ""));
    if (!form.arguments.empty()) print(parameters_text(form.arguments));
  }
  print(fmt::format("\nExample\n  {}: {}\n", forms.name, forms.example));
}

void describe_grammar(const Grammar& grammar) {
  print(fmt::format("{}: {}\n{}\nExamples\n", grammar.name, grammar.help,
                    wrapped(std::string(grammar.form), page().width, "  ")));
  for (const ShortForm& form : grammar.examples) {
    print(fmt::format("  {}\n", form.example));
    const std::string_view where = form.in_expectation.empty() ? "" : "in a fault: ";
    print(wrapped(fmt::format("{}{}", where, form.meaning), page().width, "      "));
    if (!form.in_expectation.empty())
      print(wrapped(fmt::format("in an expectation: {}", form.in_expectation), page().width, "      "));
  }
}

}  // namespace

void describe_syntax(std::string_view name) {
  const Grammar* grammar = find_grammar(name);
  const language::Section* section = language::find_section(name);
  if (grammar != nullptr) describe_grammar(*grammar);
  if (grammar != nullptr && section != nullptr) print("\n");
  if (section != nullptr) describe_section(*section);
  if (name == reference::kCallOwner) print_products(kCallPolicyProducts);
  if (const Forms* forms = reference::find_forms(name)) describe_forms(*forms);
}

}  // namespace orrery::cli
