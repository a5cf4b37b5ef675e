#include "cli/describe_language.h"

#include <algorithm>

#include <fmt/format.h>

#include "cli/catalog.h"
#include "cli/console.h"
#include "core/value_text.h"
#include "faults/nemesis.h"
#include "run/terminal.h"
#include "services/calls/policies.h"

namespace orrery::cli {

namespace {

std::string_view shape_text(language::Shape shape) {
  using language::Shape;
  switch (shape) {
    case Shape::value: return "a value";
    case Shape::fault_id: return "a name, which may end in -digits";
    case Shape::selector: return "a selector (orrery describe selector)";
    case Shape::link: return "SELECTOR -> SELECTOR, or <-> both ways (orrery describe link)";
    case Shape::zone_pair: return "ZONE <-> ZONE";
    case Shape::instant: return "an instant: 2s, ID, 'ID.end + 500ms'";
    case Shape::moment: return "an instant, or a window of which one instant is drawn";
    case Shape::window: return "a window: 12s..30s";
    case Shape::path: return "the path of a setting, such as system.server.count";
    case Shape::bound: return "a figure in the unit of what is bounded";
    case Shape::sentence: return "a text with figures (orrery describe sentence)";
    case Shape::words: return "a list of words";
    case Shape::values: return "a list of values of that setting";
    case Shape::range: return "a range of that setting: X..X";
    case Shape::settings: return "PATH: VALUE, one or more";
    case Shape::factors: return "a list of { PATH: [VALUE, ...] }";
    case Shape::section: return "a map";
    case Shape::section_map: return "a map from names to";
    case Shape::section_list: return "a list of";
  }
  return "";
}

std::string key_help(const language::Key& key) {
  const Parameter& parameter = key.parameter;
  std::string help = fmt::format("{}; ", parameter.help);
  if (key.shape == language::Shape::value) {
    help += type_text(parameter.type);
    if (!parameter.range.empty()) help += fmt::format(" ({})", parameter.range);
  } else {
    help += shape_text(key.shape);
  }
  if (key.section != nullptr) help += fmt::format(" (orrery describe {})", key.section->name);
  if (key.required) help += ", must be given";
  if (!parameter.default_text.empty()) help += fmt::format(", default {}", parameter.default_text);
  return help;
}

// The figures of the nemesis, each with what the profiles say of it.
void describe_nemesis() {
  print(fmt::format("\nFigures (defaults: those of the profile rough)\n{}", parameters_text(nemesis_parameters)));
  for (const NemesisProfile& profile : nemesis_profiles()) {
    std::vector<std::string> figures;
    for (const auto& [path, text] : profile.values) figures.push_back(fmt::format("{} {}", path, text));
    print(fmt::format("\nProfile {}\n{}{}", profile.name, wrapped(profile.help, page().width, "  "),
                      wrapped(fmt::format("kinds {}", joined(profile.kinds)), page().width, "  ")));
    if (!figures.empty()) print(wrapped(joined(figures), page().width, "  "));
  }
  print(
      "\nExample\n  nemesis: { profile: hostile, during: 5s..50s, of: server, loss: 10% }\n"
      "  `orrery describe SCENARIO --seed N` prints what it draws.\n");
}

}  // namespace

std::string parameters_text(const Parameters& parameters) {
  std::vector<CatalogEntry> entries;
  for (const Parameter& parameter : parameters) {
    std::string help = fmt::format("{}; ", parameter.help);
    const std::string_view page_of = parameter.forms != nullptr                      ? parameter.forms->name
                                     : parameter.type == ParameterType::distribution ? "distribution"
                                                                                     : "";
    help +=
        page_of.empty() ? std::string(type_text(parameter.type)) : fmt::format("{0} (orrery describe {0})", page_of);
    if (!parameter.range.empty()) help += fmt::format(" ({})", parameter.range);
    help += parameter.default_text.empty() ? ", must be given" : fmt::format(", default {}", parameter.default_text);
    entries.push_back({std::string(parameter.path), help});
  }
  return entries_text(entries);
}

void describe_section(const language::Section& section) {
  print(fmt::format("{}: part of a scenario file\n{}", section.name, wrapped(section.help, page().width, "  ")));
  std::vector<CatalogEntry> keys;
  for (const language::Key& key : section.keys) keys.push_back({std::string(key.name()), key_help(key)});
  if (!keys.empty()) print(fmt::format("\nKeys\n{}", entries_text(keys)));
  if (&section == &language::nemesis) describe_nemesis();
  if (&section == &language::call) print(fmt::format("\nPolicies\n{}", parameters_text(call_policies)));
}

bool describe_key(std::string_view what) {
  std::vector<CatalogEntry> places;
  for (const language::Section* section : language::sections())
    if (const language::Key* key = section->find(what))
      places.push_back({fmt::format("in {}", section->name), key_help(*key)});
  if (!places.empty()) print(fmt::format("{}: a key\n{}", what, entries_text(places)));
  return !places.empty();
}

void describe_forms(const Forms& forms) {
  print(fmt::format("{}: a type of parameters\n{}", forms.name, wrapped(forms.help, page().width, "  ")));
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

const Grammar* find_grammar_of_form(std::string_view word) {
  const Grammar* distribution = find_grammar("distribution");
  const auto begins = [&](const ShortForm& form) { return form.example.starts_with(fmt::format("{} ", word)); };
  const auto& examples = distribution->examples;
  return word == "mixture" || std::any_of(examples.begin(), examples.end(), begins) ? distribution : nullptr;
}
const Forms* find_forms_of(std::string_view word) {
  for (const CatalogEntry& type : types()) {
    const Forms* forms = find_forms(type.name);
    for (const Form& form : forms->list)
      if (form.name == word) return forms;
  }
  return nullptr;
}

}  // namespace orrery::cli
