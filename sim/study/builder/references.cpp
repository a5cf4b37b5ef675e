#include "study/builder/references.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/text/quoted.h"
#include "base/text/replace.h"
#include "base/text/words.h"
#include "patterns/registry.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/editing/handlers.h"
#include "scenario/editing/knob_values.h"
#include "scenario/expectations/condition_words.h"
#include "scenario/faults/read_faults.h"

namespace orrery::builder {

namespace {

struct Mention {
  YamlPath path;
  bool isKey = false;
  std::string renamed;  // the key or value with the new name
};

bool isOneOf(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::ranges::count(words, word) > 0;
}

bool endsWithWord(std::string_view text, std::initializer_list<std::string_view> words) {
  return std::ranges::any_of(words, [&](std::string_view word) {
    return text.ends_with(word) && can_start_name(text.substr(0, text.size() - word.size()));
  });
}

// Whether a name can stand at the start of `rest`.
using NameContext = bool (*)(std::string_view before, std::string_view rest);

bool anywhere(std::string_view before, std::string_view /*rest*/) { return can_start_name(before); }
// In `GET /cart of users`, the word cart is no group.
bool isInOperation(std::string_view rest) { return rest.find(" of ") < std::min(rest.find(" and "), rest.find("->")); }
bool inFigure(std::string_view before, std::string_view rest) {
  return endsWithWord(before, {"of ", "and ", "any ", "each "}) && !isInOperation(rest.substr(0, rest.find('}')));
}
bool inGroupPath(std::string_view before, std::string_view /*rest*/) {
  return before == "system." || endsWithWord(before, {"calls."});
}
bool inFaultPath(std::string_view before, std::string_view /*rest*/) { return before == "faults."; }
bool inWindow(std::string_view before, std::string_view /*rest*/) {
  return before.ends_with("..") || endsWithWord(before, {"during "});
}

// Neither word of `zone east` is a group, nor is the last of `server in east`.
bool inSelector(std::string_view before, std::string_view rest) {
  const std::vector<std::string_view> next = words(rest);
  const bool startsPlace = next.size() > 1 && isOneOf(next[0], {"zone", "region", "outside"}) &&
                           ascii::is_lower(next[1][0]) && !isOneOf(next[1], {"and", "in"});
  return can_start_name(before) && !startsPlace && !endsWithWord(before, {"zone ", "region ", "outside ", "in "});
}

bool inExpectedOf(std::string_view before, std::string_view rest) {
  return inSelector(before, rest) && !isInOperation(rest);
}

// Applies the context of a key of an expectation to the same part of one in words.
template <std::optional<std::string_view> MeasureWords::* Part, NameContext Context>
bool inCondition(std::string_view before, std::string_view rest) {
  const std::string text = fmt::format("{}{}", before, rest);
  const auto condition = split_condition(text);
  const std::optional<std::string_view> part = condition ? condition->measure_words().*Part : std::nullopt;
  if (!part) return false;
  const auto begin = static_cast<std::size_t>(part->data() - text.data());
  if (before.size() < begin || before.size() >= begin + part->size()) return false;
  return Context(before.substr(begin), part->substr(before.size() - begin));
}

// Finds the mentions of a name, each key after everything below it.
class MentionFinder {
 public:
  enum class Of : std::uint8_t { group, fault, anyWord };

  MentionFinder(const YamlNode& root, Of of, const std::string& name, const std::string& newName = {})
      : root_(root), of_(of), name_(name), newName_(newName) {
    visit(root);
  }
  const std::vector<Mention>& found() const { return found_; }

 private:
  void visit(const YamlNode& node) {
    if (node.is_text())
      match(node.text, of_ == Of::anyWord ? anywhere : of_ == Of::group ? groupContext() : faultContext(), false);
    const YamlPath own = path_;
    for (std::size_t i = 0; i < node.items.size() + node.entries.size(); ++i) {
      const std::string key = node.is_list() ? std::to_string(i) : node.entries[i].key;
      place_.push_back(key);
      path_.push_back(key);
      const NameContext ofKey = node.is_list() || of_ == Of::anyWord ? nullptr : keyContext();
      // What a variant sets is read as if it stood at its path.
      if (place_.size() == 4 && place_[0] == "variants") path_ = keys_from_path(key);
      visit(node.is_list() ? node.items[i] : node.entries[i].value);
      match(key, ofKey, true);
      place_.pop_back();
      path_ = own;
    }
  }

  NameContext pathContext() const { return of_ == Of::group ? inGroupPath : inFaultPath; }

  // These are null where the name cannot stand.
  NameContext keyContext() const {
    const bool isCall = path_.size() == 4 && path_[2] == "calls";
    if (path_[0] == "system") return of_ == Of::group && (path_.size() == 2 || isCall) ? anywhere : nullptr;
    if (path_[0] == "show") return of_ == Of::group && path_.size() == 3 && path_[1] == "places" ? anywhere : nullptr;
    return path_.size() == 4 && path_[2] == "set" ? pathContext() : nullptr;
  }

  NameContext faultContext() const {
    if (path_[0] == "result") return inWindow;
    if (path_[0] == "expect" && path_.size() == 2) return inCondition<&MeasureWords::during, anywhere>;
    if (path_[0] == "knobs" && path_.back() == "path") return pathContext();
    const bool isTime = isOneOf(path_.back(), {"at", "during", "after", "fault"});
    return isTime && isOneOf(path_[0], {"faults", "expect", "nemesis"}) ? anywhere : nullptr;
  }

  NameContext groupContext() const {
    const std::string &top = path_[0], key = path_.size() > 2 ? path_[2] : path_.back();
    if (top == "result" || (top == "show" && key == "claim")) return inFigure;
    if (top == "accept") return [](std::string_view before, std::string_view) { return before.ends_with(" at "); };
    if (top == "knobs") return key == "path" ? pathContext() : nullptr;
    if (top == "system") return path_.size() > 2 && namesGroupInSystem() ? anywhere : nullptr;
    if (top == "expect" && path_.size() == 2) return inCondition<&MeasureWords::of, inExpectedOf>;
    if (top == "expect" && path_.back() == "of") return inExpectedOf;
    const bool isTarget =
        top == "faults" && (find_fault_verb(key) != nullptr || isOneOf(key, {"to", "endpoint", "call"}));
    const bool isSelector =
        isTarget || (top == "expect" && key == "of") || (top == "network" && path_.back() == "link") ||
        (path_.size() > 1 && isOneOf(top, {"nemesis", "show"}) && isOneOf(path_[1], {"of", "hide"}));
    return isSelector && !isOneOf(path_.back(), {"role", "zone", "region", "pick"}) ? inSelector : nullptr;
  }

  bool namesGroupInSystem() const {
    if (path_[2] == "handles") return path_.back() == "call" || editing::holdsSteps(path_[path_.size() - 2]);
    const NodeKind* kind = editing::kindOfGroup(root_, path_[1]);
    const Parameter* setting =
        kind != nullptr ? kind->parameters->find(fmt::format("{}", fmt::join(path_.begin() + 2, path_.end(), ".")))
                        : nullptr;
    return path_[2] == "beside" || (setting != nullptr && setting->type == ParameterType::group_name);
  }

  void match(const std::string& text, NameContext context, bool isKey) {
    if (context == nullptr) return;
    bool isFound = false;
    std::string renamed = replaced_if(text, name_, newName_, [&](std::string_view before, std::string_view after) {
      // An instance of a group is GROUP-NUMBER.
      const std::size_t digits =
          of_ != Of::fault && after.starts_with('-') ? ascii::leading_digits(after.substr(1)) : 0;
      const bool fits = can_end_name(after.substr(digits > 0 ? digits + 1 : 0)) &&
                        context(before, std::string_view(text).substr(before.size()));
      isFound = isFound || fits;
      return fits;
    });
    if (isFound) found_.push_back({place_, isKey, std::move(renamed)});
  }

  const YamlNode& root_;
  Of of_;
  std::string name_, newName_;
  YamlPath place_, path_;  // in the text, and as a setting
  std::vector<Mention> found_;
};

// The part of the scenario that makes no sense without what is mentioned there.
YamlPath dependentPart(YamlPath path) {
  if (path[0] == "variants" && path.size() > 3 && path[3] == "accept") return path;
  const std::size_t length = isOneOf(path[0], {"faults", "expect", "knobs"}) ? 2
                             : path[0] == "network"                          ? 3
                             : path[0] == "variants"                         ? 4
                             : path[0] == "nemesis"                          ? 1
                                                                             : path.size();
  path.resize(std::min(length, path.size()));
  return path;
}

// One at a time, because each removal shifts the later positions.
void eraseUses(YamlNode& root, MentionFinder::Of of, const std::string& name) {
  const MentionFinder finder(root, of, name);
  for (const Mention& mention : finder.found()) {
    const YamlPath part = dependentPart(mention.path);
    if (part[0] == "system") continue;
    if (part[0] == "faults" && part.size() == 2 && yaml_at(root, {"faults"})->is_list())
      eraseFault(root, fault_id(*yaml_at(root, part), std::stoul(part[1])));
    else
      erase_item(root, part);
    return eraseUses(root, of, name);
  }
}

// The settings that name the group by their default.
std::vector<YamlPath> defaultMentions(const YamlNode& root, const std::string& name) {
  std::vector<YamlPath> found;
  if (const YamlNode* system = yaml_at(root, {"system"}); system != nullptr && name != "none")
    for (const YamlEntry& group : system->entries)
      if (const NodeKind* kind = editing::kindOfGroup(root, group.key))
        for (const Parameter& setting : *kind->parameters)
          if (const YamlPath path{"system", group.key, std::string(setting.path)};
              setting.type == ParameterType::group_name && setting.default_text == name &&
              yaml_at(root, path) == nullptr)
            found.push_back(path);
  return found;
}

}  // namespace

void renameGroup(YamlNode& root, const std::string& from, const std::string& to) {
  if (yaml_at(root, {"system", from}) != nullptr)
    for (const YamlPath& path : defaultMentions(root, from)) node_made_at(root, path) = text_node(from);
  const MentionFinder finder(root, MentionFinder::Of::group, from, to);
  for (const auto& [path, isKey, renamed] : finder.found()) {
    if (isKey)
      rename_key(root, path, renamed);
    else
      node_made_at(root, path).text = renamed;
  }
}

void renameInFreeText(YamlNode& root, const std::string& from, const std::string& to,
                      const std::function<std::size_t(const YamlNode&)>& countErrors) {
  const MentionFinder others(root, MentionFinder::Of::anyWord, from, to);
  std::size_t errors = countErrors(root);
  for (const Mention& mention : others.found()) {
    if (errors == 0) return;
    std::string& text = node_made_at(root, mention.path).text;
    const std::string old = std::exchange(text, mention.renamed);
    if (const std::size_t left = countErrors(root); left < errors)
      errors = left;
    else
      text = old;
  }
}

void eraseUsesOfGroup(YamlNode& root, const std::string& group) { eraseUses(root, MentionFinder::Of::group, group); }

void eraseFault(YamlNode& root, const std::string& id) {
  YamlNode* faults = yaml_at(root, {"faults"});
  for (std::size_t i = 0; faults != nullptr && i < faults->items.size(); ++i) {
    if (fault_id(faults->items[i], i) != id) continue;
    // A fault without an id is named by its position, which is about to change.
    for (std::size_t later = i + 1; later < faults->items.size(); ++later)
      if (YamlNode& fault = faults->items[later]; fault.is_map() && fault.find("id") == nullptr)
        put(fault, "id", text_node(fault_id(fault, later)));
    erase_item(root, {"faults", std::to_string(i)});
    break;
  }
  eraseUses(root, MentionFinder::Of::fault, id);
}

}  // namespace orrery::builder
