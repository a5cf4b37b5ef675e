#include "models/lesson_edit.h"

#include <algorithm>
#include <optional>
#include <string_view>

#include <fmt/format.h>

#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/picture_name.h"

namespace orrery::gui {

namespace {

// Does nothing with an empty text. A brace is doubled, because it would start a gap.
void putLessonText(YamlNode& map, std::string_view key, std::string_view text) {
  YamlNode node = text_node({});
  for (const char c : text) node.text.append(c == '{' ? 2 : 1, c);
  node.is_quoted = true;
  if (!text.empty()) put(map, key, std::move(node));
}

bool declaresFault(const std::string& source, std::string_view id) {
  const YamlNode root = parse_map(source).value_or(empty_map());
  return std::ranges::any_of(items_at(root, "faults"), [&](const YamlNode* one) { return text_at(*one, "id") == id; });
}

YamlNode runInPlace(const run_file::Head& head, const std::string& scenario) {
  constexpr std::string_view kFaults = "faults.";
  YamlNode run = empty_map(), settings = empty_map(), faults = list_node({});
  put(run, "scenario", text_node(scenario));
  if (!head.variant.empty()) put(run, "variant", text_node(head.variant));
  put(run, "seed", text_node(std::to_string(head.seed)));
  for (auto change = head.overrides.begin(); change != head.overrides.end(); ++change) {
    const std::string& path = change->first;
    if (std::any_of(change + 1, head.overrides.end(), [&](const auto& later) { return later.first == path; })) continue;
    YamlNode value = value_node(change->second);
    const std::string id = path.starts_with(kFaults) ? path.substr(kFaults.size()) : std::string();
    // `set` is applied before `faults`, so a fault that another setting changes stays there.
    const bool isChanged = std::ranges::any_of(
        head.overrides, [prefix = path + '.'](const auto& other) { return other.first.starts_with(prefix); });
    if (!value.is_map() || id.empty() || id.find('.') != std::string::npos || isChanged ||
        declaresFault(head.source, id)) {
      put(settings, path, std::move(value));
      continue;
    }
    if (value.find("id") == nullptr) value.entries.insert(value.entries.begin(), {"id", {}, text_node(id)});
    faults.items.push_back(std::move(value));
  }
  if (!settings.entries.empty()) put(run, "set", std::move(settings));
  if (!faults.items.empty()) put(run, "faults", std::move(faults));
  return run;
}

YamlNode stepNode(const run_file::Head& head, const MomentStep& step) {
  YamlNode node = empty_map(), marked = empty_map();
  putLessonText(node, "title", step.title);
  put(node, "run", runInPlace(head, step.scenario));
  put(node, "stop", value_node(step.stop));
  const YamlNode picture = text_node(step.diagram.empty() ? "stage" : diagram_name(step.diagram));
  put(node, "view", step.panel.empty() ? picture : list_node({picture, text_node(panel_name(step.panel))}));
  putLessonText(marked, "nodes", step.node);
  putLessonText(marked, "labels", step.label);
  if (!step.event.empty()) put(marked, "event", value_node(step.event));
  if (!marked.entries.empty()) put(node, "highlight", std::move(marked));
  putLessonText(node, "say", step.say);
  putLessonText(node, "notes", step.notes);
  return node;
}

}  // namespace

EditedText withLessonStep(const std::string& text, const std::string& title, const run_file::Head& head,
                          const MomentStep& step) {
  std::string before = text;
  if (text.find_first_not_of(" \t\r\n") == std::string::npos)
    before = fmt::format("lesson: 2\ntitle: {}\nsteps:\n", scalar_yaml(title));
  const std::optional<YamlNode> root = parse_map(before);
  if (!root) return tl::unexpected(std::string("it is not a valid lesson file: fix its YAML first"));
  if (root->find("lesson") == nullptr)
    return tl::unexpected(std::string("it is not a lesson file: it has no `lesson: 2`"));
  if (EditedText after = with_item(before, "steps", stepNode(head, step))) return after;
  return tl::unexpected(
      std::string("a step cannot be appended without changing the rest: write `steps` as a list, one `- ` a step"));
}

}  // namespace orrery::gui
