#include "scenario/reference/catalog.h"

#include <map>

#include <fmt/format.h>

#include "base/core/life_cycle.h"
#include "base/core/statistic.h"
#include "base/text/ascii.h"
#include "base/text/words.h"
#include "engine/faults/nemesis.h"
#include "parts/calls/policies.h"
#include "parts/deployment/deployment_events.h"
#include "parts/deployment/deployment_settings.h"
#include "parts/server/starting_state.h"
#include "patterns/presets.h"
#include "patterns/registry.h"
#include "scenario/language/manifest_names.h"
#include "scenario/language/short_forms.h"
#include "scenario/reference/glossary.h"
#include "scenario/reference/help_text.h"
#include "scenario/reference/invariants.h"
#include "scenario/reference/words.h"

namespace orrery::reference {

namespace {

std::vector<const Forms*> all_forms() {
  std::vector<const Forms*> all;
  const auto collect = [&](const Parameters& settings) {
    for (const Parameter& setting : settings)
      if (setting.forms != nullptr) add_once(all, setting.forms);
  };
  for (const NodeKind& kind : node_kinds()) collect(*kind.parameters);
  collect(call_policies);
  return all;
}

class CatalogBuilder {
 public:
  std::vector<Entry> build() && {
    add_glossary();
    entries_[Category::invariant] = invariant_entries();
    add_settings(call_policies, kCallOwner);
    for (const FaultVerb& fault : general_verbs()) add_fault(fault, {});
    for (const DomainEvent& event : life_cycle::kEvents)
      add(Category::event, event.text(), phrase_outline(event.told, fields_of(event)));
    for (const DomainEvent& event : deployment::kEvents)
      add(Category::event, event.text(), phrase_outline(event.told, fields_of(event)));
    for (const Pattern* pattern : patterns()) add_pattern(*pattern);
    for (const Preset& preset : presets()) add_preset(preset);
    for (const Metric* metric : metrics()) add(Category::metric, metric->name, metric->help);
    for (const std::string_view name : kCommonStatistics) add(Category::statistic, name, kStatisticsHelp);
    add_deployment();
    add_language();
    add_value_types();
    add(Category::file, "run-file", "The tables of the run file that `orrery run --trace FILE` writes");
    std::vector<Entry> all;
    for (auto& [category, entries] : entries_) std::ranges::move(entries, std::back_inserter(all));
    return all;
  }

 private:
  // Identical declarations share one entry. The reference is valid until the next call.
  Entry& add(Category category, std::string_view name, std::string_view summary, std::string_view pattern = {},
             std::string_view owner = {}) {
    std::vector<Entry>& entries = entries_[category];
    const auto known =
        std::ranges::find_if(entries, [&](const Entry& one) { return one.name == name && one.summary == summary; });
    Entry& entry = known != entries.end()
                       ? *known
                       : entries.emplace_back(Entry{category, std::string(name), std::string(summary)});
    if (!pattern.empty()) add_once(entry.patterns, pattern);
    if (!owner.empty()) add_once(entry.owners, owner);
    return entry;
  }

  void add_glossary() {
    Reporter reporter;  // tests/scenario/reference checks that the compiled-in files have no errors
    std::multimap<std::string, Entry> alphabetical;
    for (const GlossaryFile& file : glossary_files())
      for (const Entry& entry : read_glossary(file, reporter)) alphabetical.emplace(compact(entry.name), entry);
    for (const auto& [key, entry] : alphabetical) entries_[entry.category].push_back(entry);
  }

  void add_settings(const Parameters& settings, std::string_view owner, std::string_view pattern = {}) {
    for (const Parameter& setting : settings)
      add(Category::setting, setting.path, setting_help(setting), pattern, owner);
  }

  // The settings below the section are listed once, as those of a group.
  void add_deployment() {
    for (const Parameter& setting : deployment::settings()) {
      Entry& entry = add(Category::setting, setting.path, setting_help(setting), {}, language::group.name);
      for (const ManifestName& alias : manifest_names()) {
        if (alias.declared != setting.path || setting.range == kSharedSection) continue;
        add_once(entry.manifest_names, alias.spelling);
        // The other keys are everyday words.
        for (const std::string_view key : parts_between(alias.spelling, "."))
          if (ascii::lower(key.substr(1)) != key.substr(1)) add_once(entry.synonyms, key);
      }
    }
  }

  void add_fault(const FaultVerb& fault, std::string_view pattern) {
    add(Category::fault, fault.name.text(), fault.help, pattern);
    if (fault.options != nullptr) add_settings(*fault.options, fault.name.text(), pattern);
  }

  void add_kind(NodeKind kind) {
    add_starting_state(kind);
    add(Category::kind, kind.name, kind.help, kind.pattern);
    add_settings(*kind.parameters, kind.name, kind.pattern);
    for (const Parameter& setting : *find_node_kind(kind.name)->parameters)
      if (setting.path.ends_with("like"))
        add(Category::setting, setting.path, setting_help(setting), kind.pattern, kind.name);
    for (const DomainEvent& event : kind.events)
      add(Category::event, event.text(), phrase_outline(event.told, fields_of(event)), kind.pattern, kind.name);
    for (const Field& field : kind.fields)
      add(Category::field, field.text(), "Part of a node's state, shown by `orrery state` and in the window",
          kind.pattern, kind.name);
  }

  // The rows of one product share an entry.
  void add_preset(const Preset& preset) {
    const Preset& first = *std::ranges::find(presets(), preset.name, &Preset::name);
    for (const NodeKind& kind : node_kinds())
      if (preset.fits(kind)) add(Category::preset, preset.name, first.help, kind.pattern, kind.name);
  }

  void add_pattern(const Pattern& pattern) {
    if (const Explanation& explanation = pattern.explanation; !explanation.title.empty())
      add(Category::pattern, pattern.name, explanation.does, pattern.name).see.emplace_back(explanation.first);
    for (const NodeKind& kind : pattern.kinds) add_kind(kind);
    for (const FaultVerb& command : pattern.orders) add_fault(command, pattern.name);
    for (const MetricFamily* family : pattern.metrics)
      for (const Metric& metric : family->metrics) add(Category::metric, metric.name, metric.help, pattern.name);
  }

  void add_language() {
    for (const language::Section* section : language::sections()) {
      add(Category::language, section->name, section->help);
      for (const language::Key& key : section->keys) add(Category::key, key.name(), key_help(key), {}, section->name);
    }
    add_settings(nemesis_parameters, language::nemesis.name);
    for (const Grammar& grammar : grammars())
      if (language::find_section(grammar.name) == nullptr) add(Category::language, grammar.name, grammar.help);
  }

  void add_value_types() {
    const Grammar& distribution = *find_grammar("distribution");
    add(Category::form, "mixture", distribution.help, {}, distribution.name);
    for (const ShortForm& form : distribution.examples)
      if (const std::string_view word = form.example.substr(0, form.example.find(' '));
          word != form.example && !compact(word).empty())
        add(Category::form, word, distribution.help, {}, distribution.name);
    for (const Forms* forms : all_forms()) {
      add(Category::type, forms->name, forms->help);
      for (const Form& form : forms->list) add(Category::form, form.name, form.help, {}, forms->name);
    }
  }

  std::map<Category, std::vector<Entry>> entries_;
};

}  // namespace

const std::vector<Entry>& catalog() {
  static const std::vector<Entry> entries = CatalogBuilder().build();
  return entries;
}

Entries entries_of(Category category) {
  Entries entries;
  for (const Entry& entry : catalog())
    if (entry.category == category) entries.push_back(&entry);
  return entries;
}

Entries entries_of(Category category, std::string_view owner) {
  Entries entries = entries_of(category);
  std::erase_if(entries, [&](const Entry* entry) { return !contains(entry->owners, owner); });
  return entries;
}

const Entry* pattern_of(const Entry& entry) {
  for (const Entry* pattern : entries_of(Category::pattern))
    if (contains(entry.patterns, pattern->name)) return pattern;
  return nullptr;
}

KindSettings settings_of(const NodeKind& kind) {
  const Entries all = entries_of(Category::setting, kind.name);
  const auto append = [&](Entries& list, std::string_view path) {
    if (const auto found = std::ranges::find(all, path, &Entry::name); found != all.end()) list.push_back(*found);
  };
  KindSettings settings;
  for (const std::string_view path : kind.main_settings) append(settings.main, path);
  for (const Parameter& setting : *kind.parameters)
    if (!contains(kind.main_settings, setting.path)) append(settings.other, setting.path);
  if (!kind.parameters->shared().empty())
    settings.other.push_back(entries_of(Category::setting, language::group.name).front());
  return settings;
}

const Forms* find_forms(std::string_view name) {
  for (const Forms* forms : all_forms())
    if (forms->name == name) return forms;
  return nullptr;
}

Entry scenario_entry(const LibraryEntry& scenario) {
  return {.category = Category::scenario,
          .name = scenario.name,
          .summary = scenario.title,
          .patterns = scenario.patterns,
          .owners = scenario.kinds,
          .see = scenario.terms,
          .details = scenario.story,
          .related = scenario.related,
          .question = scenario.question,
          .order = scenario.order};
}

const std::vector<Entry>& library_scenarios() {
  static const std::vector<Entry> scenarios = [] {
    std::vector<Entry> all;
    std::ranges::transform(library_entries(), std::back_inserter(all), scenario_entry);
    return all;
  }();
  return scenarios;
}

}  // namespace orrery::reference
