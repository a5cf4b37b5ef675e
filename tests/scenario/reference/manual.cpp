#include "scenario/reference/manual.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/statistic.h"
#include "engine/faults/nemesis.h"
#include "parts/calls/products.h"
#include "patterns/registry.h"
#include "scenario/language/short_forms.h"
#include "scenario/reference/catalog.h"
#include "scenario/reference/help_text.h"
#include "scenario/reference/lookup.h"
#include "scenario/reference/preset_tables.h"
#include "scenario/reference/products.h"
#include "scenario/reference/shelves.h"

namespace orrery::reference {

namespace {

// Escapes Markdown and HTML markup outside code spans.
std::string prose(std::string_view text) {
  std::string escaped;
  bool is_code = false;
  for (const char c : text) {
    if (c == '`') is_code = !is_code;
    if (!is_code && contains(std::string_view("<*\\~$"), c)) escaped += '\\';
    escaped += c == '\n' ? ' ' : c;
  }
  return escaped;
}

std::string code(std::string_view text) { return fmt::format("`{}`", text); }

std::string table_row(const std::vector<std::string>& cells) {
  std::string row = "|";
  for (const std::string& cell : cells) {
    row += ' ';
    for (const char c : prose(cell)) row += c == '|' ? "\\|" : std::string(1, c);
    row += " |";
  }
  return row + "\n";
}

std::string table_head(const std::vector<std::string>& titles) {
  return "\n" + table_row(titles) + table_row(std::vector<std::string>(titles.size(), "---"));
}

std::string summary_table(const std::string& title, const Entries& entries) {
  if (entries.empty()) return {};
  std::string text = table_head({title, "Description"});
  for (const Entry* entry : entries) text += table_row({code(entry->name), full_summary(*entry)});
  return text;
}

std::string entry_heading(const Entry& entry) {
  return fmt::format("\n### {}\n\n{}.\n", entry.name, prose(full_summary(entry)));
}

// A section for the general entries and one for each pattern. Each begins with `head`.
std::string by_pattern(Category category, const std::string& head, std::string (*render)(const Entry&)) {
  std::map<const Entry*, std::string> sections;
  for (const Entry* entry : entries_of(category)) sections[pattern_of(*entry)] += render(*entry);
  std::string text;
  for (const auto& [pattern, body] : sections)
    text +=
        fmt::format("\n## {}\n{}{}", pattern ? find_pattern(pattern->name)->explanation.title : "General", head, body);
  return text;
}

std::string scenario_link(const Entry& scenario, std::string_view label) {
  return fmt::format("[{}](../../scenarios/{}.yaml)", label, scenario.name);
}

std::string glossary_row(const Entry& entry) {
  std::vector<std::string> links;
  for (const Entry* scenario : scenarios_of(entry))
    links.push_back(scenario_link(*scenario, scenario->name.substr(scenario->name.find('/') + 1)));
  for (const std::string& name : entry.see)
    if (const Entry* target = resolve(entry, name)) links.push_back(target->is_glossary() ? target->name : code(name));
  const std::string synonyms = entry.synonyms.empty() ? "" : fmt::format(" Also: {}.", fmt::join(entry.synonyms, ", "));
  const std::string related = entry.related.empty() ? "" : fmt::format(" Related: {}.", fmt::join(entry.related, ", "));
  return table_row({entry.name, entry.summary + synonyms + related, fmt::format("{}", fmt::join(links, ", "))});
}

std::string glossary_page() {
  std::string text =
      "\nTerms are grouped by pattern, followed by [products](#products), [product settings](#product-settings) and\n"
      "concepts that are [not modelled](#not-modelled). `orrery describe TERM` prints any entry. Links lead to\n"
      "scenarios; names in code font are in the [reference](../README.md#reference).\n";
  text += by_pattern(Category::term, table_head({"Term", "Definition", "See"}), glossary_row);
  const auto add_section = [&](Category category, const char* title, const char* links) {
    text += fmt::format("\n## {}\n{}", title, table_head({"Name", "Description", links}));
    for (const Entry* entry : entries_of(category)) text += glossary_row(*entry);
  };
  add_section(Category::product, "Products", "In Orrery");
  add_section(Category::product_setting, "Product settings", "Equivalent in Orrery");
  add_section(Category::not_modelled, "Not modelled", "Nearest in Orrery");
  return text;
}

std::string grammar_section(const Grammar& grammar) {
  std::string text = fmt::format("\n### {}\n\n{}.\n\n{}\n{}", grammar.name, prose(grammar.help), prose(grammar.form),
                                 table_head({"Example", "Meaning"}));
  for (const ShortForm& form : grammar.examples) {
    std::string meaning(form.meaning);
    if (!form.in_expectation.empty())
      meaning = fmt::format("In a fault: {}. In an expectation: {}", form.meaning, form.in_expectation);
    text += table_row({code(form.example), meaning});
  }
  return text;
}

std::string type_section(const Entry& type) {
  const Forms& forms = *find_forms(type.name);
  std::string text = fmt::format("{}Example: `{}`\n{}", entry_heading(type), forms.example,
                                 table_head({"Form", "Argument", "Description"}));
  for (const Form& form : forms.list) {
    text += table_row({code(form.name), "", std::string(form.help)});
    for (const Parameter& argument : form.arguments)
      text += table_row({"", code(argument.path), setting_help(argument)});
  }
  return text;
}

std::string language_page() {
  std::string text = "\n## Sections\n";
  for (const language::Section* section : language::sections())
    text += fmt::format("\n### {}\n\n{}. This is {}.\n{}", section->name, prose(section->help), section_role(*section),
                        summary_table("Key", entries_of(Category::key, section->name)));
  text += "\n## Expressions\n";
  for (const Grammar& grammar : grammars()) text += grammar_section(grammar);
  text += "\n## Value types\n";
  for (const Entry* type : entries_of(Category::type)) text += type_section(*type);
  return text;
}

std::string product_table(std::span<const FollowedProduct> products) {
  if (products.empty()) return {};
  std::string text = table_head({"Follows", "Scope"});
  for (const FollowedProduct& one : products) text += table_row({std::string(one.product), scope_of(one)});
  return text;
}

std::string kind_section(const Entry& kind) {
  const KindSettings settings = settings_of(*find_node_kind(kind.name));
  std::vector<std::string> fields;
  for (const Entry* field : entries_of(Category::field, kind.name)) fields.push_back(code(field->name));
  return entry_heading(kind) + product_table(find_node_kind(kind.name)->follows) +
         summary_table("Main setting", settings.main) + summary_table("Other setting", settings.other) +
         (fields.empty() ? "" : fmt::format("\nState fields: {}.\n", fmt::join(fields, ", ")));
}

std::string presets_page() {
  std::string text =
      fmt::format("\n[Real products](../model/products.md) explains how to use them. {}\n", kWithoutPreset);
  for (const Preset& preset : presets()) {
    text += fmt::format("\n## `{}` {}\n\n{}.\n{}", preset.name, preset_place(preset), prose(preset_help(preset)),
                        table_head({"Product setting", "Description"}));
    for (const auto& [name, description] : product_setting_rows(preset)) text += table_row({code(name), description});
    std::vector<std::string> values;
    for (const auto& [path, value] : preset_value_rows(preset))
      values.push_back(code(fmt::format("{}: {}", path, value)));
    if (!values.empty()) text += fmt::format("\nResulting values: {}.\n", fmt::join(values, ", "));
  }
  return text;
}

std::string fault_section(const Entry& fault) {
  return fmt::format("{}{}\n{}", entry_heading(fault), duration_help(*find_fault_verb(fault.name)),
                     summary_table("Option", entries_of(Category::setting, fault.name)));
}

std::string nemesis_section() {
  std::string text = "\n## Nemesis\n" + table_head({"Profile", "Description"});
  for (const NemesisProfile& profile : nemesis_profiles())
    text += table_row({code(profile.name), std::string(profile.help)});
  return text + summary_table("Setting", entries_of(Category::setting, language::nemesis.name));
}

std::string metric_row(const Entry& entry) {
  const Metric& metric = *find_metric(entry.name);
  const char* statistics = metric.form == MetricForm::histogram ? " with statistics" : "";
  return table_row({code(entry.name), std::string(unit_help(metric.unit)) + statistics, full_summary(entry)});
}

std::string fields_note(Category category, const Entry& entry) {
  const DomainEvent* event = category == Category::event ? find_event(name_id(entry.name)) : nullptr;
  const std::string names = event != nullptr ? field_names(*event) : "";
  return names.empty() ? "" : fmt::format(" ({})", code(names));
}

std::string table_with_kinds(Category category, const std::string& description) {
  std::string text = table_head({"Name", description, "Node kinds"});
  for (const Entry* entry : entries_of(category))
    text += table_row({code(entry->name), full_summary(*entry) + fields_note(category, *entry),
                       entry->owners.empty() ? "all" : fmt::format("{}", fmt::join(entry->owners, ", "))});
  return text;
}

std::string generated_page(std::string_view title, const std::string& body) {
  return fmt::format("# {}\n\n<!-- Generated. To update, run the reference tests with ORRERY_UPDATE_GOLDENS=1. -->\n{}",
                     title, body);
}

}  // namespace

std::map<std::string, std::string> manual_pages() {
  std::map<std::string, std::string> pages;
  const auto add_page = [&](const char* name, const char* title, const char* about, const std::string& body) {
    pages[fmt::format("reference/{}.md", name)] = generated_page(title, fmt::format("\n{}.\n{}", about, body));
  };
  add_page("language", "Scenario language", "Sections, expressions and value types of scenario and experiment files",
           language_page());
  add_page("kinds", "Node kinds", "The values of `kind:`, with their settings",
           by_pattern(Category::kind, "", kind_section));
  add_page("presets", "Product presets", "The values of `like:`, with each product's names and defaults",
           presets_page());
  add_page("call-policies", "Call policies", "Timeouts, retries, circuit breakers and other settings under `calls:`",
           product_table(kCallPolicyProducts) + summary_table("Setting", entries_of(Category::setting, kCallOwner)));
  add_page("deployment-settings", "Deployment settings",
           "Probes, limits, autoscaling and other settings under `deployment:`",
           summary_table("Setting", entries_of(Category::setting, "group")));
  add_page("faults", "Faults", "Faults and admin commands under `faults:`, and random faults under `nemesis:`",
           by_pattern(Category::fault, "", fault_section) + nemesis_section());
  add_page("metrics", "Metrics", "Measurements for expectations, result sentences and experiments",
           fmt::format("\nA statistic is {}.\n{}\n", kStatisticChoices, kStatisticsHelp) +
               by_pattern(Category::metric, table_head({"Metric", "Value", "Description"}), metric_row));
  add_page("invariants", "Invariants", "Properties that a run checks when the settings of its nodes call for them",
           table_with_kinds(Category::invariant, "Property"));
  add_page("events", "Events", "Events that nodes record and that expectations can count",
           table_with_kinds(Category::event, "Narration and fields"));
  pages["reference/glossary.md"] = generated_page("Glossary", glossary_page());
  return pages;
}

std::string with_scenario_table(std::string_view pattern, const std::string& page) {
  const std::string heading = "\n## Scenarios\n";
  const std::size_t begin = std::min(page.find(heading), page.size());
  Entries scenarios = scenarios_in_teaching_order();
  std::erase_if(scenarios, [&](const Entry* scenario) { return !contains(scenario->patterns, pattern); });
  std::ranges::stable_partition(scenarios, [&](const Entry* scenario) { return scenario->name.starts_with(pattern); });
  std::string text = page.substr(0, begin) + heading +
                     "\n<!-- Generated, like the reference. The order is that of scenarios/contents.yaml. -->\n"
                     "\nIn teaching order:\n" +
                     table_head({"Scenario", "Title"});
  const std::string folder = std::string(pattern) + "/";
  for (const Entry* scenario : scenarios) {
    const std::string label = scenario->name.substr(scenario->name.starts_with(folder) ? folder.size() : 0);
    text += table_row({scenario_link(*scenario, label), scenario->summary});
  }
  return text;
}

}  // namespace orrery::reference
