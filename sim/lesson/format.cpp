#include "lesson/format.h"

#include <algorithm>
#include <cstdint>
#include <span>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "core/value_text.h"
#include "scenario/fields.h"

namespace orrery::lesson {

namespace {

enum class KeyForm : std::uint8_t {
  text,
  whole,     // a number from 0
  flag,      // true or false
  duration,  // not negative
  texts,     // a list of texts, or one text
  labelled,  // a map of texts
  rows,      // a list of lists of texts
  values,    // a list that the scenario reader checks
  settings,  // a map that the scenario reader checks
  one,       // a section
  list,      // of sections
  named,     // a map of sections
  choices,   // a list of sections, or `nodes: GROUP`
};

struct FormatKey {
  std::string_view name;
  KeyForm form;
  std::string_view help;
  std::string_view section = {};
  bool is_required = false;
};

struct FormatSection {
  std::string_view name;
  std::span<const FormatKey> keys;
  bool may_be_text = false;
};

using enum KeyForm;

constexpr FormatKey kLessonKeys[] = {
    {"lesson", whole, "Version of the file format; must be 1", {}, true},
    {"title", text, "Title of the lesson", {}, true},
    {"summary", text, "One or two sentences for the gallery and the first step"},
    {"pattern", text, "The pattern that it teaches"},
    {"minutes", whole, "Its length in class"},
    {"order", whole, "Its position in a course"},
    {"goals", texts, "Learning goals"},
    {"terms", texts, "Glossary terms that it uses"},
    {"exercise", text, "The exercise that the closing step names"},
    {"runs", named, "Runs by name", "run"},
    {"moments", named, "Moments by name; each can be used in any run", "moment"},
    {"steps", list, "The steps, in order", "step", true},
};
constexpr FormatKey kRunKeys[] = {
    {"scenario", text, "A shipped scenario's name, or a path relative to the lesson", {}, true},
    {"title", text, "Caption of the run"},
    {"variant", text, "The variant to run"},
    {"seed", whole, "A fixed seed; by default the lesson's"},
    {"set", settings, "Settings to override, as PATH: VALUE"},
    {"faults", values, "Faults and admin commands to add"},
};
constexpr FormatKey kMomentKeys[] = {
    {"event", text, "An event's name"},
    {"fault", text, "A fault's id, or ID.end"},
    {"message", text, "A message that arrives, or any"},
    {"lost", text, "A message that is lost, or any"},
    {"timer", text, "A timer that fires, or any"},
    {"state", text, "A field that changes"},
    {"request", text, "A client operation that starts, or any"},
    {"response", text, "A client operation that ends, or any"},
    {"at", one, "Another moment", "moment"},
    {"of", text, "The node or group at which it happens"},
    {"where", labelled, "Properties and their values; a value may start with a comparison, such as > 3"},
    {"after", one, "Only matches after this moment", "moment"},
    {"before", one, "Only matches before this moment", "moment"},
    {"nth", text, "Which match: a number from 1, or last"},
    {"plus", duration, "Stop this much later"},
    {"minus", duration, "Stop this much earlier"},
};
constexpr FormatKey kStepKeys[] = {
    {"title", text, "Heading, which later steps keep"},
    {"say", text, "One or two sentences"},
    {"notes", text, "Speaker notes"},
    {"run", one, "The run to show; by default that of the step before", "run"},
    {"from", one, "Where playback starts", "moment"},
    {"stop", one, "Where playback stops", "moment"},
    {"view", texts, "stage or a diagram, a panel, or one of each"},
    {"highlight", one, "What to mark in the picture", "highlight"},
    {"figures", labelled, "Labels and texts shown with the picture"},
    {"check", texts, "Conditions that the step's words rely on"},
    {"points", texts, "A list shown instead of a picture"},
    {"table", rows, "Rows shown instead of a picture; the first is the heading"},
    {"compare", list, "Two runs side by side", "run"},
    {"ask", one, "A question, asked while the future is hidden", "ask"},
    {"try", one, "A goal to reach with knobs or commands", "try"},
};
constexpr FormatKey kHighlightKeys[] = {
    {"nodes", texts, "Nodes or groups"},
    {"labels", texts, "Texts in the diagram"},
    {"event", one, "An event or message", "moment"},
};
constexpr FormatKey kAskKeys[] = {
    {"question", text, "The question", {}, true},
    {"context", text, "The situation, for worksheets and Moodle; by default `say`"},
    {"choices", choices, "A list of choices, or { nodes: GROUP }", "choice", true},
    {"answer", text, "The text of the right choice"},
    {"multiple", flag, "Whether several choices can be right"},
    {"reveal", one, "The moment that shows the answer", "moment"},
    {"highlight", one, "What to mark with the answer", "highlight"},
    {"figures", labelled, "Labels and texts shown with the answer"},
    {"explanation", text, "Why the answer is right", {}, true},
};
constexpr FormatKey kChoiceKeys[] = {
    {"text", text, "The choice", {}, true},
    {"when", texts, "Conditions under which it is right, or otherwise"},
    {"feedback", text, "Shown to a student who picks it"},
};
constexpr FormatKey kNodeChoiceKeys[] = {{"nodes", texts, "Groups or nodes; each node is a choice", {}, true}};
constexpr FormatKey kTryKeys[] = {
    {"goal", texts, "Conditions to meet", {}, true},
    {"knobs", list, "Settings that the student can change", "knob"},
    {"commands", list, "Faults or admin commands that the student can add", "command"},
    {"hint", text, "Shown while the goal is missed"},
    {"explanation", text, "Shown once the goal is met", {}, true},
};
constexpr FormatKey kKnobKeys[] = {
    {"path", text, "The setting's path", {}, true},
    {"label", text, "Its name on the screen", {}, true},
    {"values", values, "Its values; the first is the initial one", {}, true},
};
constexpr FormatKey kCommandKeys[] = {
    {"label", text, "Its name on the screen", {}, true},
    {"fault", settings, "The fault or admin command, as in a scenario", {}, true},
};

constexpr FormatSection kFormatSections[] = {
    {"lesson", kLessonKeys}, {"run", kRunKeys, true},       {"moment", kMomentKeys, true}, {"step", kStepKeys},
    {"ask", kAskKeys},       {"choice", kChoiceKeys, true}, {"highlight", kHighlightKeys}, {"try", kTryKeys},
    {"knob", kKnobKeys},     {"command", kCommandKeys},     {"choices", kNodeChoiceKeys},
};

class FormatCheck {
 public:
  explicit FormatCheck(Reporter& reporter) : reporter_(reporter) {}

  void section(const YamlNode& node, std::string_view name) {
    const FormatSection& declared = *std::ranges::find(kFormatSections, name, &FormatSection::name);
    if (declared.may_be_text && node.is_text()) return;
    if (!expect(node.is_map(), node, name, declared.may_be_text ? "a text or a map" : "a map")) return;
    std::vector<std::string_view> known;
    known.reserve(declared.keys.size());
    for (const FormatKey& key : declared.keys) known.push_back(key.name);
    for (const FormatKey& key : declared.keys) {
      if (const YamlNode* given = child(node, key.name))
        value(*given, key);
      else if (key.is_required && !is_misspelt(node, key.name, known))
        reporter_.error(node.place, fmt::format("{} needs the key '{}'", name, key.name), std::string(key.help));
    }
    for (const YamlEntry& entry : node.entries) {
      if (std::ranges::find(known, entry.key) != known.end()) continue;
      const std::string meant = did_you_mean(entry.key, known);
      reporter_.error(entry.key_place, fmt::format("unknown key {} in {}", in_quotes(entry.key), name),
                      meant.empty() ? fmt::format("expected {}", one_of(known, known.size())) : meant);
    }
  }

 private:
  bool expect(bool holds, const YamlNode& node, std::string_view key, std::string_view form) {
    if (holds) return true;
    const bool may_be_gap =
        node.is_map() && node.entries.size() == 1 && node.entries.front().value.kind == YamlNode::Kind::nothing;
    reporter_.error(node.place, fmt::format("{}: expected {}, found {}", key, form, found_text(node)),
                    may_be_gap ? "put quotes around a text that starts with {" : "");
    return false;
  }

  void text_list(const YamlNode& node, std::string_view key) {
    if (!expect(node.is_list() && !node.items.empty(), node, key, "a list of texts")) return;
    for (const YamlNode& item : node.items) expect(item.is_text(), item, key, "a text");
  }

  void value(const YamlNode& node, const FormatKey& key) {
    const auto needs = [&](bool holds, std::string_view form) { return expect(holds, node, key.name, form); };
    switch (key.form) {
      case text: needs(node.is_text(), "a text"); break;
      case whole: needs(read_integer(node.text).value_or(-1) >= 0, "a whole number from 0"); break;
      case flag: needs(read_boolean(node.text).has_value(), "true or false"); break;
      case duration: {
        const auto length = read_duration(node.text);
        needs(length && *length >= Duration{}, "a duration such as 150ms");
        break;
      }
      case texts:
        if (!node.is_text()) text_list(node, key.name);
        break;
      case labelled:
        if (needs(node.is_map(), "a map"))
          for (const YamlEntry& entry : node.entries) expect(entry.value.is_text(), entry.value, entry.key, "a text");
        break;
      case rows:
        if (!needs(node.is_list() && !node.items.empty(), "a list of rows")) break;
        for (const YamlNode& row : node.items) {
          text_list(row, key.name);
          if (row.is_list() && row.items.size() != node.items.front().items.size())
            reporter_.error(row.place, "this row has another number of cells than the first");
        }
        break;
      case values: needs(node.is_list(), "a list"); break;
      case settings: needs(node.is_map(), "a map"); break;
      case one: section(node, key.section); break;
      case choices:
        if (node.is_map()) {
          section(node, "choices");
          break;
        }
        [[fallthrough]];
      case list:
        if (needs(node.is_list() && !node.items.empty(), "a list with at least one item"))
          for (const YamlNode& item : node.items) section(item, key.section);
        break;
      case named:
        if (!needs(node.is_map(), "a map")) break;
        for (const YamlEntry& entry : node.entries) {
          if (entry.key.empty() || entry.key.find_first_of(" .:{}") != std::string::npos)
            reporter_.error(entry.key_place, "a name cannot contain spaces, dots, colons or braces");
          section(entry.value, key.section);
        }
        break;
    }
  }

  Reporter& reporter_;
};

using SchemaJson = nlohmann::ordered_json;

SchemaJson key_schema(const FormatKey& key) {
  const auto typed = [](const char* type) { return SchemaJson::object({{"type", type}}); };
  const auto list_of = [](const SchemaJson& item) { return SchemaJson::object({{"type", "array"}, {"items", item}}); };
  const auto map_of = [](const SchemaJson& item) {
    return SchemaJson::object({{"type", "object"}, {"additionalProperties", item}});
  };
  const auto either = [](const SchemaJson& a, const SchemaJson& b) {
    return SchemaJson::object({{"anyOf", SchemaJson::array({a, b})}});
  };
  const auto reference = [](std::string_view name) {
    return SchemaJson::object({{"$ref", fmt::format("#/$defs/{}", name)}});
  };
  switch (key.form) {
    case text: return reference("text");
    case whole: return SchemaJson::object({{"type", "integer"}, {"minimum", 0}});
    case flag: return typed("boolean");
    case duration: return typed("string");
    case texts: return either(reference("text"), list_of(reference("text")));
    case labelled: return map_of(reference("text"));
    case rows: return list_of(list_of(reference("text")));
    case values: return typed("array");
    case settings: return typed("object");
    case one: return reference(key.section);
    case list: return list_of(reference(key.section));
    case named: return map_of(reference(key.section));
    case choices: return either(list_of(reference(key.section)), reference("choices"));
  }
  return {};
}

}  // namespace

const YamlNode* child(const YamlNode& map, std::string_view key) {
  const YamlEntry* entry = map.find(key);
  return entry == nullptr ? nullptr : &entry->value;
}

std::string text_at(const YamlNode& map, std::string_view key) {
  const YamlNode* node = child(map, key);
  return node == nullptr ? std::string() : node->text.substr(0, node->text.find_last_not_of(" \n") + 1);
}

std::vector<const YamlNode*> items_at(const YamlNode& map, std::string_view key) {
  const YamlNode* node = child(map, key);
  if (node == nullptr) return {};
  if (!node->is_list()) return {node};
  std::vector<const YamlNode*> items;
  items.reserve(node->items.size());
  for (const YamlNode& item : node->items) items.push_back(&item);
  return items;
}

void check_format(const YamlNode& root, Reporter& reporter) {
  const YamlNode* version = child(root, "lesson");
  if (version != nullptr && read_integer(version->text).value_or(1) != 1)
    return reporter.error(version->place, fmt::format("this Orrery reads lesson format 1, not {}", version->text));
  FormatCheck(reporter).section(root, "lesson");
}

std::string schema_text() {
  const SchemaJson scalar = SchemaJson::array({"string", "number", "boolean"});
  SchemaJson sections = SchemaJson::object({{"text", SchemaJson::object({{"type", scalar}})}});
  for (const FormatSection& section : kFormatSections) {
    SchemaJson& out = sections[std::string(section.name)];
    out["type"] = section.may_be_text ? scalar : SchemaJson::array();
    out["type"].push_back("object");
    out["additionalProperties"] = false;
    for (const FormatKey& key : section.keys) {
      SchemaJson property = key_schema(key);
      property["description"] = key.help;
      out["properties"][std::string(key.name)] = std::move(property);
      if (key.is_required) out["required"].push_back(key.name);
    }
  }
  const SchemaJson schema = {{"$schema", "https://json-schema.org/draft/2020-12/schema"},
                             {"title", "Orrery lesson"},
                             {"$ref", "#/$defs/lesson"},
                             {"$defs", sections}};
  return schema.dump(2) + "\n";
}

}  // namespace orrery::lesson
