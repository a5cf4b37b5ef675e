#include "cli/catalog.h"

#include <algorithm>

#include "cli/console.h"
#include "core/form.h"
#include "core/observed.h"
#include "experiment/experiment_file.h"
#include "faults/fault.h"
#include "kit/metric.h"
#include "patterns/registry.h"
#include "run/phrase_text.h"
#include "run/terminal.h"
#include "scenario/language.h"
#include "scenario/short_forms.h"
#include "services/calls/policies.h"

namespace orrery::cli {

namespace {

std::vector<const Forms*> all_forms() {
  std::vector<const Forms*> all;
  const auto gather = [&](const Parameters& parameters) {
    for (const Parameter& parameter : parameters)
      if (parameter.forms != nullptr && std::find(all.begin(), all.end(), parameter.forms) == all.end())
        all.push_back(parameter.forms);
  };
  for (const NodeKind& kind : node_kinds()) gather(*kind.parameters);
  gather(call_policies);
  return all;
}

}  // namespace

std::vector<CatalogEntry> pattern_entries() {
  std::vector<CatalogEntry> entries;
  for (const Pattern* pattern : patterns())
    if (!pattern->explanation.title.empty())
      entries.push_back({std::string(pattern->name), std::string(pattern->explanation.does)});
  return entries;
}

std::vector<CatalogEntry> terms() {
  std::vector<CatalogEntry> entries;
  for (const Pattern* pattern : patterns())
    for (const Definition& term : pattern->terms) entries.push_back({std::string(term.word), std::string(term.means)});
  return entries;
}

std::vector<CatalogEntry> kinds() {
  std::vector<CatalogEntry> entries;
  for (const NodeKind& kind : node_kinds()) entries.push_back({std::string(kind.name), std::string(kind.help)});
  return entries;
}

std::vector<CatalogEntry> faults() {
  std::vector<CatalogEntry> entries;
  for (const FaultVerb& verb : fault_verbs())
    entries.push_back({std::string(verb.name.text()), std::string(verb.help)});
  return entries;
}

std::vector<CatalogEntry> metrics() {
  std::vector<CatalogEntry> entries;
  for (const Metric* metric : orrery::metrics())
    entries.push_back({std::string(metric->name), std::string(metric->help)});
  return entries;
}

std::vector<CatalogEntry> checkers() {
  std::vector<CatalogEntry> entries;
  for (const NodeKind& kind : node_kinds()) {
    for (const auto& checker : checkers_of(kind)) {
      const auto known = std::find_if(entries.begin(), entries.end(),
                                      [&](const CatalogEntry& entry) { return entry.name == checker->name(); });
      if (known == entries.end()) entries.push_back({checker->name(), checker->claim()});
    }
  }
  return entries;
}

namespace {

// What the story says, with what a Record fills in left open: "becomes leader of term N with N votes".
std::string outline_of(const DomainEvent& event) {
  return fill_phrase(event.told, [](std::string_view gap) -> std::optional<std::string> {
    if (gap == "peer" || gap == "from") return "NODE";
    if (gap == "on") return "GROUP";
    if (gap == "waited") return "DURATION";
    if (gap == "reached") return std::nullopt;  // a sentence of its own, or nothing
    return "N";
  });
}

}  // namespace

std::vector<CatalogEntry> events() {
  std::vector<CatalogEntry> entries;
  for (const NodeKind& kind : node_kinds()) {
    for (const DomainEvent& event : kind.events) {
      const bool is_known = std::any_of(entries.begin(), entries.end(),
                                        [&](const CatalogEntry& entry) { return entry.name == event.text(); });
      if (!is_known) entries.push_back({std::string(event.text()), outline_of(event)});
    }
  }
  return entries;
}

std::vector<CatalogEntry> experiments() {
  std::vector<CatalogEntry> entries;
  for (const std::string& name : experiment::experiment_names()) {
    const auto question = experiment::read_experiment(experiment::find_experiment(name));
    entries.push_back({name, question ? question->title : ""});
  }
  return entries;
}

std::vector<CatalogEntry> sections() {
  std::vector<CatalogEntry> entries;
  for (const language::Section* section : language::sections())
    entries.push_back({std::string(section->name), std::string(section->help)});
  for (const Grammar& grammar : grammars())
    if (language::find_section(grammar.name) == nullptr)
      entries.push_back({std::string(grammar.name), std::string(grammar.help)});
  return entries;
}

std::vector<CatalogEntry> types() {
  std::vector<CatalogEntry> entries;
  for (const Forms* forms : all_forms()) entries.push_back({std::string(forms->name), std::string(forms->help)});
  return entries;
}

const Forms* find_forms(std::string_view name) {
  for (const Forms* forms : all_forms())
    if (forms->name == name) return forms;
  return nullptr;
}

ParameterValues example_values(const NodeKind& kind) {
  ParameterValues values(*kind.parameters);
  if (has_caller(kind))
    values.add_call({"group", ParameterValues(call_policies, {{"timeout", "1s"}, {"breaker.per", "caller"}})});
  return values;
}

namespace {

// What else a value could be that decides on its own which checkers there are.
std::vector<std::string> other_texts(const Parameter& parameter) {
  if (parameter.type == ParameterType::boolean) return {"false", "true"};
  if (parameter.type == ParameterType::choice) {
    const std::vector<std::string_view> words = choice_words(parameter);
    return {words.begin(), words.end()};
  }
  if (parameter.type == ParameterType::text && parameter.default_text == "none") return {"something"};
  if (!is_optional(parameter)) return {};
  const std::string_view least = parameter.range.substr(0, parameter.range.find(".."));
  return least.empty() ? std::vector<std::string>() : std::vector<std::string>{std::string(least)};
}

}  // namespace

std::vector<std::unique_ptr<Checker>> checkers_of(const NodeKind& kind) {
  std::vector<std::unique_ptr<Checker>> checkers;
  const auto add = [&](const ParameterValues& values) {
    for (auto& checker : make_checkers(kind, {"group", {NodeId{0}}, &values}))
      if (std::none_of(checkers.begin(), checkers.end(),
                       [&](const auto& known) { return known->name() == checker->name(); }))
        checkers.push_back(std::move(checker));
  };
  const ParameterValues usual = example_values(kind);
  add(usual);
  for (const Parameter& parameter : *kind.parameters)
    for (const std::string& text : other_texts(parameter))
      if (ParameterValues values = usual; values.set(parameter.path, text)) add(values);
  return checkers;
}

std::string entries_text(const std::vector<CatalogEntry>& entries) {
  std::size_t width = 0;
  for (const CatalogEntry& entry : entries) width = std::max(width, columns(entry.name));
  const std::string indent(width + 4, ' ');
  constexpr std::size_t kLeast = 28;  // what stands beside a name; where there is less room, it goes below it
  const bool stands_below = page().width < indent.size() + kLeast;
  const std::size_t text_width = page().width;
  std::string text;
  for (const CatalogEntry& entry : entries) {
    if (stands_below) {
      text += "  " + entry.name + "\n" + wrapped(entry.help, text_width, "      ");
      continue;
    }
    std::string help = wrapped(entry.help, text_width, indent);
    if (help.empty()) help = indent + "\n";
    text += "  " + padded(entry.name, width) + "  " + help.substr(indent.size());
  }
  return text;
}

}  // namespace orrery::cli
