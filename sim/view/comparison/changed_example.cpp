#include "view/comparison/changed_example.h"

#include <algorithm>
#include <map>

#include <fmt/ranges.h>

#include "base/text/quoted.h"
#include "run/goals.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_patch.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/editing/setting_differences.h"
#include "scenario/expectations/condition_words.h"

namespace orrery::view {

namespace {

constexpr std::string_view kChangedMark = "# Changed example.";
constexpr std::string_view kSetAsideHeading = " These parts describe only the original, so they are set aside:";

std::string withComment(const std::string& text, const std::string& rest) {
  return fmt::format("{}{}\n{}{}\n", text, text.ends_with('\n') ? "" : "\n", kChangedMark, rest);
}

// What stands outside the braces of a `result`, and each placeholder.
struct ResultParts {
  std::string words;
  std::vector<std::string> placeholders;

  explicit ResultParts(const YamlNode& root) {
    const std::string text = text_at(root, "result");
    for (std::size_t at = 0; at < text.size(); ++at) {
      const std::size_t close = text[at] == '{' ? find_closing_brace(text, at) : std::string::npos;
      if (close == std::string::npos) {
        words += text[at];
        continue;
      }
      placeholders.push_back(text.substr(at, close + 1 - at));
      at = close;
    }
  }
};

// Edits one text. Each part is compared with that of the original, so that the user's own parts stay.
class ExampleEdit {
 public:
  ExampleEdit(std::string text, const YamlNode& original)
      : text_(std::move(text)), root_(parse_map(text_).value_or(empty_map())), edited_(root_), original_(original) {}

  // Both lists have lines of the original. The goals of `standard` apply to all variants from now on.
  std::string finish(const std::vector<int>& removed, const std::vector<int>& standard) {
    editResult();
    editExpectations(removed, standard);
    editAccept({});
    const std::vector<const YamlNode*> variants = items_at(root_, "variants");
    for (std::size_t i = 0; i < variants.size(); ++i) editAccept({"variants", std::to_string(i), "set"});
    if (notes_.empty()) return text_;
    return withComment(with_tree(text_, edited_).value_or(text_),
                       fmt::format("{}\n#   {}", kSetAsideHeading, fmt::join(notes_, "\n#   ")));
  }

 private:
  void editResult() {
    const ResultParts own(root_);
    if (own.words.empty() || own.words != ResultParts(original_).words) return;
    if (own.placeholders.empty())
      erase(edited_, "result");
    else
      put(edited_, "result", text_node(fmt::to_string(fmt::join(own.placeholders, "; "))));
    notes_.emplace_back("the words of result");
  }

  // A renamed group has another name in every part that refers to it.
  bool hasLost(std::string_view selector) const {
    const YamlNode *before = child(original_, "system"), *now = child(root_, "system");
    return before != nullptr && now != nullptr && std::ranges::any_of(before->entries, [&](const YamlEntry& group) {
             return now->find(group.key) == nullptr && selector.find(group.key) != std::string_view::npos;
           });
  }

  bool isSameExpectation(const YamlNode& original, const YamlNode& own) const {
    YamlNode before = expectation_map(original), now = expectation_map(own);
    if (hasLost(text_at(before, "of"))) {
      erase(before, "of");
      erase(now, "of");
    }
    return flow_text(before) == flow_text(now);
  }

  void editExpectations(const std::vector<int>& removed, const std::vector<int>& standard) {
    const std::vector<const YamlNode*> own = items_at(root_, "expect");
    std::map<std::size_t, int> lines;  // by position in this text
    for (const YamlNode* item : items_at(original_, "expect"))
      for (std::size_t i = 0; i < own.size(); ++i)
        if (isSameExpectation(*item, *own[i]) && lines.emplace(i, item->place.line).second) break;
    std::size_t gone = 0;
    for (const auto& [position, line] : lines) {
      const std::string at = std::to_string(position - gone), written = flow_yaml(*own[position]);
      if (std::ranges::count(standard, line) > 0) {
        erase_at(edited_, {"expect", at, "variant"});
        notes_.push_back("the variant of the goal " + written);
      } else if (std::ranges::count(removed, line) > 0) {
        erase_item(edited_, {"expect", at});
        ++gone;
        notes_.push_back("- " + written);
      }
    }
  }

  void editAccept(YamlPath path) {
    const YamlNode *map = yaml_at(root_, path), *before = yaml_at(original_, path);
    if (map == nullptr || before == nullptr) return;
    const std::vector<const YamlNode*> shipped = items_at(*before, "accept");
    std::vector<YamlNode> kept, gone;
    for (const YamlNode* harm : items_at(*map, "accept")) {
      const auto isSame = [&](const YamlNode* other) {
        const std::size_t subject = other->text.rfind(" at ");
        return other->text == harm->text || (subject != std::string::npos && hasLost(other->text.substr(subject)) &&
                                             harm->text.starts_with(other->text.substr(0, subject)));
      };
      (std::ranges::any_of(shipped, isSame) ? gone : kept).push_back(*harm);
    }
    if (gone.empty()) return;
    const std::string where = path.empty() ? "" : " in " + text_at(*yaml_at(root_, {path[0], path[1]}), "id");
    path.emplace_back("accept");
    if (kept.empty())
      erase_at(edited_, path);
    else
      node_made_at(edited_, path) = list_node(kept);
    notes_.push_back(fmt::format("accept: {}{}", flow_yaml(list_node(gone)), where));
  }

  const std::string text_;
  const YamlNode root_;  // of text_
  YamlNode edited_;      // root_ without the parts that notes_ lists
  const YamlNode& original_;
  std::vector<std::string> notes_;
};

std::string editedExample(const ScenarioText& source, const ScenarioText& original, const LoadOptions& options) {
  const auto variants = ParsedScenario(original).load_each();
  if (!variants) return source.text;
  std::vector<Expectation> all;
  for (const Scenario& variant : *variants) {
    // A program must meet every expectation.
    if (std::ranges::any_of(variant.groups, [](const Group& one) { return is_program(*one.kind); })) return source.text;
    all.insert(all.end(), variant.expectations.begin(), variant.expectations.end());
  }
  std::vector<int> removed;
  for (const Expectation& one : all)
    if (describes_only_original(one)) removed.push_back(one.line);
  const YamlNode root = parse_map(original.text).value_or(empty_map());
  // The goal of one variant can name a client that another lacks.
  for (const std::vector<int>& standard : {common_success_goals(all), std::vector<int>()}) {
    ScenarioText edited = source;
    edited.text = ExampleEdit(source.text, root).finish(removed, standard);
    if (load_scenario_text(edited, options)) return edited.text;
  }
  return source.text;
}

bool differsInRun(const std::string& original, const std::string& text) {
  const std::optional<YamlNode> before = parse_map(original), after = parse_map(text);
  if (!before || !after) return false;
  const auto settingsOf = [](const YamlNode& root) {
    std::string all;
    for (const YamlNode* variant : items_at(root, "variants")) {
      YamlNode set = child(*variant, "set") != nullptr ? *child(*variant, "set") : empty_map();
      erase(set, "accept");
      all += flow_text(set);
    }
    return all;
  };
  return !editing::treeDifferences(*before, *after).empty() || settingsOf(*before) != settingsOf(*after);
}

}  // namespace

std::string withOriginalSetAside(const ScenarioText& source, const LoadOptions& options) {
  if (source.name == source.path) return source.text;
  const auto original = read_scenario_text(source.name);
  if (!original) return source.text;
  const auto changesRun = [](const auto& change) { return change.first != "accept"; };
  const bool isChanged =
      std::ranges::any_of(options.overrides, changesRun) || differsInRun(original->text, source.text);
  if (source.text.find(kChangedMark) == std::string::npos)
    return isChanged ? editedExample(source, *original, options) : source.text;
  return !isChanged && source.text == withOriginalTakenOut(*original) ? original->text : source.text;
}

std::string withOriginalTakenOut(const ScenarioText& original) { return editedExample(original, original, {}); }

std::string withOriginalKept(const std::string& text) {
  return text.find(kChangedMark) == std::string::npos ? withComment(text, {}) : text;
}

bool hasOriginalSetAside(const std::string& text) { return text.find(kSetAsideHeading) != std::string::npos; }

}  // namespace orrery::view
