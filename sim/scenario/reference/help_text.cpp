#include "scenario/reference/help_text.h"

#include <fmt/format.h>

#include "base/core/check.h"
#include "base/core/form.h"
#include "base/core/statistic.h"
#include "scenario/reference/entry.h"
#include "scenario/system/derived_settings.h"

namespace orrery::reference {

namespace {

std::string value_help(const Parameter& setting) {
  if (setting.type == ParameterType::statistic) return std::string(kStatisticChoices);
  std::string text(setting.forms != nullptr ? setting.forms->name : type_text(setting.type));
  if (!setting.range.empty() && setting.range != kSharedSection) text += fmt::format(" {}", setting.range);
  if (!setting.no_limit.empty()) text += fmt::format(" or {}", setting.no_limit);
  if (setting.forms != nullptr) text += fmt::format(" (orrery describe {})", setting.forms->name);
  if (is_distribution(setting.type)) text += " (orrery describe distribution)";
  return text;
}

std::string shape_help(const language::Key& key) {
  using language::Shape;
  switch (key.shape) {
    case Shape::value: return value_help(key.parameter);
    case Shape::fault_id: return "name, which may end in -DIGITS";
    case Shape::selector: return "selector (orrery describe selector)";
    case Shape::link: return "SELECTOR -> SELECTOR, or <-> for both directions (orrery describe link)";
    case Shape::zone_pair: return "ZONE <-> ZONE";
    case Shape::instant: return "instant, such as 2s, ID or 'ID.end + 500ms'";
    case Shape::moment: return "instant, or a time window from which one is chosen at random";
    case Shape::window: return "time window, such as 12s..30s";
    case Shape::path: return "setting path, such as system.server.count";
    case Shape::bound: return "value in the unit of the measured quantity";
    case Shape::sentence: return "text with computed values (orrery describe sentence)";
    case Shape::seeds: return "range or list of seeds";
    case Shape::words: return "list of names";
    case Shape::values: return "list of values of the setting";
    case Shape::range: return "range of the setting, MIN..MAX";
    case Shape::settings: return "map of PATH: VALUE";
    case Shape::factors: return "list of { PATH: [VALUE, ...] }";
    case Shape::texts: return "text, or list of texts";
    case Shape::text_map: return "map of texts";
    case Shape::reaction: return "ignore, or list of steps";
    case Shape::undo: return "operation, or list of steps";
    case Shape::table: return "list of rows";
    case Shape::faults: return "list of faults";
    case Shape::section: return "map";
    case Shape::section_map: return "map of named entries";
    case Shape::section_list: return "list";
  }
  return {};
}

std::string annotated_help(const Parameter& setting, std::string type, bool is_required) {
  if (is_required) type += "; required";
  if (!setting.default_text.empty()) type += fmt::format("; default {}", setting.default_text);
  return fmt::format("{} [{}]", setting.help, type);
}

std::string placeholder(std::string_view gap, const FieldList& fields) {
  std::vector<std::string_view> choices;
  for (std::size_t bar = gap.find('|'); bar != std::string_view::npos; bar = gap.find('|')) {
    gap.remove_prefix(bar + 1);
    if (const std::string_view choice = gap.substr(0, gap.find('|')); !choice.empty()) add_once(choices, choice);
  }
  if (choices.size() == 1) return std::string(choices.front());
  if (!choices.empty()) return fmt::format("({})", fmt::join(choices, " | "));
  if (gap == "s") return "s";
  const FieldType type = find_field(fields, gap).value_or(FieldValue()).type;
  if (type == FieldType::node || gap == "from") return "NODE";
  if (type == FieldType::duration) return "DURATION";
  if (gap == "link") return "LINK";
  if (gap == "on") return "GROUP";
  if (gap == "waited" || gap == "unanswered" || gap.ends_with(":ms") || gap.ends_with(":ns")) return "DURATION";
  if (gap.ends_with(":bytes")) return "SIZE";
  return gap == "reached" ? "REASON" : "N";
}

}  // namespace

std::string setting_help(const Parameter& setting) {
  if (is_derivable(setting)) return annotated_help(setting, value_help(setting) + "; optional if only one fits", false);
  return annotated_help(setting, value_help(setting), setting.default_text.empty());
}

std::string key_help(const language::Key& key) {
  std::string type = shape_help(key);
  if (key.section != nullptr) type += fmt::format(" (orrery describe {})", key.section->name);
  return annotated_help(key.parameter, type, key.required);
}

std::string_view section_role(const language::Section& section) {
  if (&section == &language::scenario) return "the top level of a scenario file";
  if (&section == &language::experiment) return "the top level of an experiment file";
  return &section == &language::published || &section == &language::target ? "a section of an experiment file"
                                                                           : "a section of a scenario file";
}

std::string_view duration_help(const FaultVerb& fault) {
  if (fault.name == kRolloutUndoVerb) return "Lasts until the rollback is complete.";
  if (fault.name == kRollingUpdateVerb)
    return "Lasts until the rollout is complete or another one begins. With `for: DURATION` or `during: WINDOW`, a new "
           "version or an incomplete rollout is rolled back at that time.";
  if (fault.takes != nullptr)
    return "Runs until it completes, unless `for: DURATION` or `during: WINDOW` ends it earlier. To refer to its end "
           "time elsewhere in the scenario (as `ID.end`, where ID is the fault's id), you must set `for` or `during`. "
           "With `every`, each repetition starts even if the previous one is still running.";
  if (fault.lasting) return "Lasts until the end of the run, unless `for: DURATION` or `during: WINDOW` limits it.";
  return "Happens at one instant and has no duration.";
}

std::string_view unit_help(MetricUnit unit) {
  switch (unit) {
    case MetricUnit::count: return "a count";
    case MetricUnit::duration: return "a duration";
    case MetricUnit::memory:
    case MetricUnit::bytes: return "a size";
    case MetricUnit::percent: return "a percentage";
    case MetricUnit::rate: return "a rate";
    case MetricUnit::ratio: return "a ratio";
  }
  return {};
}

std::string phrase_outline(std::string_view phrase, const FieldList& fields) {
  std::string text;
  for (std::size_t open = phrase.find('{'); open != std::string_view::npos; open = phrase.find('{')) {
    const std::size_t close = phrase.find('}', open);
    ORRERY_CHECK(close != std::string_view::npos, "every placeholder of a phrase to be closed");
    text += phrase.substr(0, open);
    text += placeholder(phrase.substr(open + 1, close - open - 1), fields);
    phrase.remove_prefix(close + 1);
  }
  text += phrase;
  std::erase_if(text, [](char c) { return c == '[' || c == ']'; });
  return text;
}

std::string field_names(const DomainEvent& event) {
  std::vector<std::string_view> names;
  for (const FieldValue& field : field_values(fields_of(event))) names.push_back(field.name);
  return fmt::format("{}", fmt::join(names, ", "));
}

}  // namespace orrery::reference
