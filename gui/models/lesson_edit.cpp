#include "models/lesson_edit.h"

#include <algorithm>
#include <optional>
#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "models/setting_field.h"
#include "scenario/document/yaml_extent.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/picture_name.h"

namespace orrery::gui {

namespace {

// A brace would start a gap.
std::string lessonScalar(std::string_view text) {
  std::string escaped;
  for (const char c : text) escaped.append(c == '{' ? 2 : 1, c);
  return escaped == "none" ? "\"none\"" : scalar_yaml(escaped);
}

std::string flowMap(const std::vector<std::string>& entries) {
  return fmt::format("{{ {} }}", fmt::join(entries, ", "));
}

bool declaresFault(const std::string& source, std::string_view id) {
  const std::optional<YamlNode> root = parse_map(source);
  const YamlNode* faults = root ? yaml_at(*root, {"faults"}) : nullptr;
  return faults != nullptr && std::ranges::any_of(faults->items, [&](const YamlNode& fault) {
           const YamlEntry* own = fault.find("id");
           return own != nullptr && own->value.text == id;
         });
}

std::string runInPlace(const run_file::Head& head, const std::string& scenario) {
  constexpr std::string_view kFaults = "faults.";
  std::vector<std::string> entries{"scenario: " + scalar_yaml(scenario)}, settings, faults;
  if (!head.variant.empty()) entries.push_back("variant: " + scalar_yaml(head.variant));
  entries.push_back(fmt::format("seed: {}", head.seed));
  for (auto change = head.overrides.begin(); change != head.overrides.end(); ++change) {
    const std::string& path = change->first;
    if (std::any_of(change + 1, head.overrides.end(), [&](const auto& later) { return later.first == path; })) continue;
    std::optional<YamlNode> parsed = parse_map("value: " + change->second);
    YamlNode* value = parsed && parsed->entries.size() == 1 ? &parsed->entries.front().value : nullptr;
    const std::string id = path.starts_with(kFaults) ? path.substr(kFaults.size()) : std::string();
    // `set` is applied before `faults`, so a fault that another setting changes stays there.
    const bool isChanged = std::ranges::any_of(
        head.overrides, [prefix = path + '.'](const auto& other) { return other.first.starts_with(prefix); });
    if (value == nullptr || !value->is_map() || id.empty() || id.find('.') != std::string::npos || isChanged ||
        declaresFault(head.source, id)) {
      settings.push_back(
          fmt::format("{}: {}", scalar_yaml(path), value != nullptr ? flow_yaml(*value) : scalar_yaml(change->second)));
      continue;
    }
    if (value->find("id") == nullptr) {
      YamlEntry named{"id", {}, {}};
      named.value.kind = YamlNode::Kind::text;
      named.value.text = id;
      value->entries.insert(value->entries.begin(), named);
    }
    faults.push_back(flow_yaml(*value));
  }
  if (!settings.empty()) entries.push_back("set: " + flowMap(settings));
  if (!faults.empty()) entries.push_back(fmt::format("faults: [{}]", fmt::join(faults, ", ")));
  return flowMap(entries);
}

// One line each.
std::vector<std::string> stepEntries(const run_file::Head& head, const MomentStep& step) {
  std::vector<std::string> entries, marked;
  if (!step.title.empty()) entries.push_back("title: " + lessonScalar(step.title));
  entries.push_back("run: " + runInPlace(head, step.scenario));
  entries.push_back("stop: " + step.stop);
  const std::string picture = step.diagram.empty() ? "stage" : scalar_yaml(diagram_name(step.diagram));
  entries.push_back(step.panel.empty() ? "view: " + picture
                                       : fmt::format("view: [{}, {}]", picture, panel_name(step.panel)));
  if (!step.node.empty()) marked.push_back("nodes: " + lessonScalar(step.node));
  if (!step.label.empty()) marked.push_back("labels: " + lessonScalar(step.label));
  if (!step.event.empty()) marked.push_back("event: " + step.event);
  if (!marked.empty()) entries.push_back("highlight: " + flowMap(marked));
  if (!step.say.empty()) entries.push_back("say: " + lessonScalar(step.say));
  if (!step.notes.empty()) entries.push_back("notes: " + lessonScalar(step.notes));
  return entries;
}

std::size_t textOffset(const std::string& text, Place place) {
  std::size_t line = 0;
  for (int at = 1; at < place.line; ++at) line = std::min(text.find('\n', line), text.size() - 1) + 1;
  return std::min(line + static_cast<std::size_t>(place.column - 1), text.size());
}

std::string appendedToSteps(std::string text, const YamlEntry& steps, const std::vector<std::string>& entries) {
  const std::string newline = text.find("\r\n") == std::string::npos ? "\n" : "\r\n";
  const std::size_t key = textOffset(text, steps.key_place), column = key - line_begin(text, key);
  const std::size_t from = std::min(text.find(':', key), text.size() - 1) + 1;
  const YamlExtent list = block_extent(text, from, column + 1);
  if (!list.is_empty() && text[list.begin] == '[') {
    std::size_t last = list.begin + 1;
    for (std::size_t at = last; at < list.end;) {
      const YamlExtent item = flow_extent(text, at);
      if (!item.is_empty()) last = item.end;
      at = item.stop < text.size() && text[item.stop] == ',' ? item.stop + 1 : list.end;
    }
    return text.insert(last, (steps.value.items.empty() ? "" : ", ") + flowMap(entries));
  }
  const std::string indentation(list.is_empty() ? column + 2 : list.begin - line_begin(text, list.begin), ' ');
  const std::string separator = fmt::format("{}{}  ", newline, indentation);
  return text.insert(line_end(text, list.end),
                     fmt::format("{}{}- {}", newline, indentation, fmt::join(entries, separator)));
}

}  // namespace

EditedText withLessonStep(const std::string& text, const std::string& title, const run_file::Head& head,
                          const MomentStep& step) {
  std::string before = text;
  if (text.find_first_not_of(" \t\r\n") == std::string::npos)
    before = fmt::format("lesson: 1\ntitle: {}\nsteps:\n", scalar_yaml(title));
  std::optional<YamlNode> root = parse_map(before);
  if (!root) return tl::unexpected(std::string("it is not a valid lesson file: fix its YAML first"));
  if (root->find("lesson") == nullptr)
    return tl::unexpected(std::string("it is not a lesson file: it has no `lesson: 1`"));
  if (root->find("steps") == nullptr) {
    const char* newline = before.find("\r\n") == std::string::npos ? "\n" : "\r\n";
    before += fmt::format("{}steps:{}", before.ends_with('\n') ? "" : newline, newline);
    root = parse_map(before);
  }
  YamlEntry* steps = root ? root->find("steps") : nullptr;
  const std::vector<std::string> entries = stepEntries(head, step);
  const std::optional<YamlNode> added = parse_map(flowMap(entries));
  if (root && steps != nullptr && added && !steps->value.is_map()) {
    std::string after = appendedToSteps(before, *steps, entries);
    steps->value.kind = YamlNode::Kind::list;
    steps->value.items.push_back(*added);
    if (const auto edited = parse_map(after); edited && flow_yaml(*edited) == flow_yaml(*root)) return after;
  }
  return tl::unexpected(
      std::string("a step cannot be appended without changing the rest: write `steps` as a list, one `- ` a step"));
}

}  // namespace orrery::gui
