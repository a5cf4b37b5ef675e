#include "apps/cli/describe/describe_entry.h"

#include <fmt/format.h>

#include "apps/cli/common/console.h"
#include "apps/cli/describe/catalog.h"
#include "apps/cli/describe/describe_language.h"
#include "base/core/statistic.h"
#include "engine/faults/fault_example.h"
#include "engine/faults/heal.h"
#include "parts/kit/promises.h"
#include "patterns/registry.h"
#include "run/run_file/format.h"
#include "scenario/reference/help_text.h"
#include "scenario/reference/lookup.h"
#include "scenario/reference/preset_tables.h"

namespace orrery::cli {

using reference::Category;

namespace {

void print_heading(const reference::Entry& entry, std::string_view what) {
  print_paragraph(fmt::format("{}: {}", entry.name, what), "");
}

void print_summary(const reference::Entry& entry, std::string_view what) {
  print_heading(entry, what);
  print_paragraph(reference::full_summary(entry));
}

void describe_term(const reference::Entry& term, std::string_view what, std::string_view links_title) {
  const reference::Entry* pattern = reference::pattern_of(term);
  print_summary(term, pattern == nullptr ? std::string(what) : fmt::format("{} ({})", what, pattern->name));
  if (!term.synonyms.empty()) print_paragraph("Also: " + joined(term.synonyms));
  if (!term.related.empty()) print_paragraph("Related: " + joined(term.related));
  std::vector<CatalogEntry> links;
  for (const std::string& name : term.see)
    if (const reference::Entry* target = reference::resolve(term, name))
      links.push_back({target->is_member() ? name : target->name,
                       fmt::format("({}) {}", category_name(target->category), target->summary)});
  print_entries(links_title, links);
  print_entries(
      term.category == Category::not_modelled ? "Nearest scenarios (orrery run NAME)" : "Scenarios (orrery run NAME)",
      summary_rows(reference::scenarios_of(term)));
}

// A setting that is a section, such as `breaker`, is shown with the settings inside it.
void describe_setting(const reference::Entry& setting) {
  std::vector<std::string> owners = setting.owners;
  for (std::string& owner : owners)
    if (find_fault_verb(owner) != nullptr) owner.insert(0, "the fault ");
  print_summary(setting, "a setting of " + joined(owners));
  reference::Entries inside = reference::entries_of(Category::setting, setting.owners.front());
  std::erase_if(inside, [&](const reference::Entry* other) { return !other->name.starts_with(setting.name + "."); });
  print(entries_text(summary_rows(inside)));
}

void describe_preset(const reference::Entry& entry) {
  const auto print_rows = [](std::string_view title, const reference::NamedTexts& rows) {
    std::vector<CatalogEntry> entries;
    for (const auto& [name, text] : rows) entries.push_back({name, text});
    print_entries(title, entries);
  };
  for (const Preset& preset : presets()) {
    if (preset.name != entry.name) continue;
    if (preset.help != entry.summary) print("\n");
    print_heading(entry,
                  fmt::format("a preset, selected by `like: {}` {}", preset.name, reference::preset_place(preset)));
    print_paragraph(reference::preset_help(preset));
    print_rows("The product's settings", reference::product_setting_rows(preset));
    print_rows("Resulting values", reference::preset_value_rows(preset));
  }
}

void describe_kind(const reference::Entry& entry) {
  const NodeKind& kind = *find_node_kind(entry.name);
  print_summary(entry, fmt::format("a node kind of {}", kind.pattern));
  print_products(kind.follows);
  std::vector<CatalogEntry> products;
  for (const Preset* preset : presets_of(kind))
    products.push_back({fmt::format("{}: {}", preset->full_path("like"), preset->name), std::string(preset->help)});
  print_entries("Presets (orrery describe preset:NAME)", products);
  if (!products.empty()) print_paragraph(reference::kWithoutPreset);
  const reference::KindSettings settings = reference::settings_of(kind);
  print_entries("Main settings", summary_rows(settings.main));
  print_entries(settings.main.empty() ? "Settings" : "Other settings", summary_rows(settings.other));
  if (kind.caller)
    print_entries("Calls", {{"calls",
                             "The groups that these nodes call, each with its policies, for example "
                             "{ backend: { timeout: 500ms } } (orrery describe call)"}});
  std::vector<std::string> fields;
  for (const Field& field : kind.fields) {
    fields.emplace_back(field.name.text());
    if (const auto words = words_of(field); !words.empty() && field.name != kRoleField)
      fields.back() += fmt::format(" ({})", fmt::join(words, " or "));
  }
  std::vector<std::string_view> events;
  events.reserve(kind.events.size());
  for (const DomainEvent& event : kind.events) events.push_back(event.text());
  print_entries("Observable state",
                {{"Roles", joined(roles_of(kind))}, {"Fields", joined(fields)}, {"Events", joined(events)}});
  std::vector<CatalogEntry> promises;
  for (const Promise promise : promises_of(kind))
    promises.push_back({std::string(promise_name(promise)), std::string(promise_text(promise))});
  print_entries("Promises", promises);
  print_entries("Invariants", summary_rows(reference::entries_of(Category::invariant, kind.name)));
}

void describe_pattern(const reference::Entry& entry) {
  const Explanation& explanation = find_pattern(entry.name)->explanation;
  print_heading(entry, "a pattern");
  for (const std::string_view part : {explanation.everyday, explanation.does})
    print("\n" + wrapped(part, page().width, "  "));
  print("\n" + entries_text({{"Good for", std::string(explanation.good_for)},
                             {"Trade-offs", std::string(explanation.costs)},
                             {"Real systems", std::string(explanation.systems)}}));
  const auto print_part = [&](std::string_view title, Category category) {
    reference::Entries parts;
    for (const reference::Entry* part : listed(category))
      if (reference::contains(part->patterns, entry.name))
        parts.insert(part->name == explanation.first ? parts.begin() : parts.end(), part);
    print_entries(title, summary_rows(parts));
  };
  print_part("Scenarios; start with the first (orrery run NAME)", Category::scenario);
  print_part("Node kinds", Category::kind);
  print_part("Metrics", Category::metric);
  print_part("Invariants", Category::invariant);
  print_part("Admin commands", Category::fault);
}

void describe_fault(const reference::Entry& entry) {
  const FaultVerb& verb = *find_fault_verb(entry.name);
  print_summary(entry, !entry.patterns.empty()             ? "an admin command, scheduled under `faults`"
                       : verb.target == FaultTarget::nodes ? "a fault on nodes"
                                                           : "a fault on a link");
  print_paragraph(reference::duration_help(verb));
  print_entries("Options", summary_rows(reference::entries_of(Category::setting, entry.name)));
  const std::string required = example_options(verb);
  const std::string_view target = !verb.example.empty()              ? verb.example
                                  : verb.target == FaultTarget::link ? "server -> server"
                                  : verb.takes != nullptr            ? "server"
                                                                     : "any server";
  print(verb.name == kHealVerb ? "\nExample\n  - { at: 1s, isolate: server-1 }\n" : "\nExample\n");
  if (verb.name == kRolloutUndoVerb) print("  - { at: 1s, rolling-update: web }\n");
  print(fmt::format("  - {{ id: trouble, at: 2s, {}: {}{}{} }}\n", verb.name.text(), target, required,
                    verb.lasting && verb.takes == nullptr && !verb.needs_supervisor ? ", for: 3s" : ""));
}

void describe_metric(const reference::Entry& entry) {
  const Metric& metric = *find_metric(entry.name);
  const bool has_statistics = metric.form == MetricForm::histogram;
  std::string what = fmt::format("a metric, {}", reference::unit_help(metric.unit));
  if (has_statistics) what += fmt::format(" with statistics ({})", kStatisticChoices);
  print_summary(entry, what);
  if (has_statistics) print_paragraph(kStatisticsHelp);
}

void describe_invariant(const reference::Entry& invariant) {
  print_summary(invariant, "an invariant of " + joined(invariant.owners));
  print_paragraph(fmt::format("\"Exercised\" counts {}.", invariant.details));
}

void describe_event(const reference::Entry& event) {
  print_heading(event, "an event of " + (event.owners.empty() ? "any node" : joined(event.owners)));
  if (!event.summary.empty()) print_paragraph("Narration: NODE " + event.summary);
  if (const DomainEvent* declared = find_event(name_id(event.name)))
    if (const std::string fields = reference::field_names(*declared); !fields.empty())
      print_paragraph("Fields: " + fields);
  print(fmt::format("\nExample\n  - {{ event: {}, of: any server, during: 0s..5s, at_least: 1 }}\n", event.name));
}

// Indents every line except the first by four spaces.
std::string indented(std::string_view text) {
  std::string out;
  for (const char c : text) {
    out += c;
    if (c == '\n') out += "    ";
  }
  return out;
}

void describe_run_file(const reference::Entry& entry) {
  print_heading(entry, "the SQLite database that `orrery run --trace FILE` writes for one run");
  print_paragraph(
      "The window, the commands `log`, `why`, `state`, `diff` and `export`, and any SQLite client (sqlite3 run.orrery) "
      "can read the file, even while it is being written (on the same machine). Times are in nanoseconds since the "
      "start of the run unless a "
      "column specifies another unit.");
  for (const run_file::Table& table : run_file::tables())
    print(fmt::format("\n{}: {}\n{}\n", table.name, table.help, table.columns));
  print("\nViews\n");
  std::vector<CatalogEntry> entries;
  for (const run_file::View& view : run_file::views())
    entries.push_back({std::string(view.name), std::string(view.help)});
  print(entries_text(entries));
  print("\nExamples\n");
  for (const run_file::ExampleQuery& example : run_file::example_queries())
    print(fmt::format("  {}\n    {}\n", example.question, indented(example.sql)));
}

}  // namespace

void describe_entry(const reference::Entry& entry) {
  switch (entry.category) {
    case Category::term: return describe_term(entry, "a glossary term", "See also");
    case Category::product: return describe_term(entry, "a product", "In Orrery");
    case Category::product_setting: return describe_term(entry, "a product setting", "Equivalent in Orrery");
    case Category::not_modelled: return describe_term(entry, "not modelled in Orrery", "Nearest in Orrery");
    case Category::pattern: return describe_pattern(entry);
    case Category::scenario: return print_summary(entry, "a scenario");
    case Category::experiment: return print_summary(entry, "an experiment");
    case Category::kind: return describe_kind(entry);
    case Category::preset: return describe_preset(entry);
    case Category::fault: return describe_fault(entry);
    case Category::metric: return describe_metric(entry);
    case Category::invariant: return describe_invariant(entry);
    case Category::event: return describe_event(entry);
    case Category::language:
    case Category::type: return describe_syntax(entry.name);
    case Category::form: return describe_syntax(entry.owners.front());
    case Category::statistic: return print_summary(entry, "a statistic of metrics");
    case Category::file: return describe_run_file(entry);
    case Category::setting: return describe_setting(entry);
    case Category::key: return print_summary(entry, "a key in " + joined(entry.owners));
    case Category::field: return print_summary(entry, "a state field of " + joined(entry.owners));
  }
}

}  // namespace orrery::cli
