#include "scenario/editing/handlers.h"

#include <algorithm>

#include "base/text/quoted.h"
#include "engine/faults/fault.h"
#include "patterns/registry.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_patch.h"
#include "scenario/editing/knob_values.h"
#include "scenario/language/language.h"
#include "scenario/language/settings.h"

namespace orrery::editing {

namespace {

std::string targetOfStep(const YamlNode& step) {
  return step.is_none() ? "" : step.is_text() ? step.text : text_at(step, "call");
}

bool startsWithKeys(const YamlPath& path, const YamlPath& start) {
  return std::ranges::mismatch(path, start).in2 == start.end();
}

// `owner` is a handler or a step.
template <class Node, class Visit>
void forEachStep(Node& owner, const YamlPath& above, const Visit& visit) {
  for (auto& entry : owner.entries)
    for (std::size_t i = 0; holdsSteps(entry.key) && i < entry.value.items.size(); ++i) {
      YamlPath keys = above;
      keys.insert(keys.end(), {entry.key, std::to_string(i + 1)});
      visit(entry.value.items[i], keys);
      forEachStep(entry.value.items[i], keys, visit);
    }
}

void sendAccepted(YamlNode& step, const std::string& inherited, const std::vector<std::string>& accepted) {
  const std::string own = text_at(step, "operation");
  if (accepted.empty() || std::ranges::count(accepted, own.empty() ? inherited : own) > 0) return;
  if (step.is_text()) {
    const YamlNode target = std::exchange(step, empty_map());
    put(step, "call", target);
  }
  put(step, "operation", text_node(accepted.front()));
}

// An alternative that does nothing, and is drawn as often as this one.
YamlNode idleAlternative(const YamlNode& step) {
  YamlNode idle = empty_map();
  put(idle, "steps", list_node({}));
  if (const YamlNode* weight = child(step, "weight")) put(idle, "weight", *weight);
  return idle;
}

// True if the handler or step has lost all its own steps. Reactions and compensations do not count.
bool eraseStepsTo(YamlNode& owner, const std::string& target, bool keepsPositions) {
  bool isEmptied = false;
  for (std::size_t at = owner.entries.size(); at-- > 0;) {
    const std::string key = owner.entries[at].key;
    std::vector<YamlNode>& steps = owner.entries[at].value.items;
    if (!holdsSteps(key) || steps.empty()) continue;
    std::vector<YamlNode> kept;
    bool hasStep = false;
    for (YamlNode& step : steps) {
      if (targetOfStep(step) != target && !eraseStepsTo(step, target, keepsPositions)) {
        hasStep = true;
        kept.push_back(std::move(step));
      } else if (key == "one_of" || keepsPositions) {
        kept.push_back(key == "one_of" ? idleAlternative(step) : text_node("none"));
      }
    }
    steps = std::move(kept);
    if (hasStep) continue;
    erase(owner, key);
    isEmptied = isEmptied || language::step.find(key)->shape == language::Shape::section_list;
  }
  return isEmptied;
}

// `value` is what a path with these keys sets: something around the handlers at `handles`, or a part of one handler.
void editHandlersIn(YamlNode& value, const YamlPath& keys, const YamlPath& handles, const HandlerEdit& edit) {
  if (startsWithKeys(handles, keys)) {
    if (YamlNode* all = yaml_at(value, {handles.begin() + std::ssize(keys), handles.end()})) editHandlers(*all, edit);
    return;
  }
  if (!startsWithKeys(keys, handles) || value.is_none()) return;
  const std::string& name = keys[handles.size()];
  const std::size_t depth = keys.size() - handles.size();
  if (depth == 1) return edit(name, value);
  const bool isList = value.is_list() && holdsSteps(keys.back());
  if (!isList && !holdsSteps(keys[keys.size() - 2])) return;
  // A part becomes the first step of a handler, so that an appended step does not end up in it.
  YamlNode handler = empty_map(), step = isList ? empty_map() : value;
  if (isList) put(step, "steps", value);
  put(handler, "steps", list_node({step}));
  edit(name, depth == 2 ? step : handler);
  if (depth > 2) step = items_at(handler, "steps").empty() ? text_node("none") : *items_at(handler, "steps").front();
  value = !isList ? step : child(step, "steps") != nullptr ? *child(step, "steps") : list_node({});
}

}  // namespace

bool holdsSteps(std::string_view key) {
  const language::Key* declared = language::step.find(key);
  return declared != nullptr && declared->section == &language::step;
}

void editHandlers(YamlNode& handles, const HandlerEdit& edit) {
  for (YamlEntry& handler : handles.entries)
    if (!handler.value.is_none()) edit(handler.key, handler.value);
}

void editHandlers(YamlNode& file, const std::string& group, const HandlerEdit& edit) {
  const auto editSets = [&](const char* list, const YamlPath& handles, const auto& concerns) {
    if (YamlNode* items = yaml_at(file, {list}))
      for (YamlNode& item : items->items)
        if (YamlNode* set = yaml_at(item, {"set"}); set != nullptr && concerns(item))
          for (YamlEntry& change : set->entries)
            editHandlersIn(change.value, keys_from_path(change.key), handles, edit);
  };
  editHandlersIn(file, {}, {"system", group, "handles"}, edit);
  editSets("variants", {"system", group, "handles"}, [](const YamlNode&) { return true; });
  editSets("faults", {"handles"},
           [&](const YamlNode& fault) { return text_at(fault, kRollingUpdateVerb.text()) == group; });
}

void editHandlersOfCall(YamlNode& file, const std::string& variant, const std::string& group, const std::string& target,
                        const HandlerEdit& edit) {
  const YamlPath call{"system", group, "calls", target}, handles{"system", group, "handles"};
  YamlNode* set = variant_set(file, variant);
  if (set == nullptr) return editHandlers(file, group, edit);
  // The steps change where the call is added or removed.
  YamlNode root = tree_as_run(file, variant), tried = file;
  std::ignore = setSetting(tried, variant, path_from_keys(call), yaml_at(root, call) == nullptr ? "{}" : "");
  if ((yaml_at(tried, call) == nullptr) != (yaml_at(file, call) == nullptr)) return editHandlers(file, group, edit);
  YamlNode* own = yaml_at(root, handles);
  if (own == nullptr) return;
  const YamlNode before = *own;
  editHandlers(*own, edit);
  if (is_same_tree(before, *own, handles)) return;
  std::erase_if(set->entries, [&](const YamlEntry& one) { return startsWithKeys(keys_from_path(one.key), handles); });
  put(*set, path_from_keys(handles), *own);
}

HandlerEdit addingStep(std::string target, std::vector<std::string> accepted) {
  return [target = std::move(target), accepted = std::move(accepted)](const std::string& name, YamlNode& handler) {
    YamlNode step = text_node(target);
    sendAccepted(step, name, accepted);
    if (!handler.is_map()) handler = empty_map();
    append_item(handler, "steps", std::move(step));
  };
}

HandlerEdit redirectingSteps(std::string from, std::string to, std::vector<std::string> accepted,
                             std::string operation) {
  return [from = std::move(from), to = std::move(to), accepted = std::move(accepted), operation = std::move(operation)](
             const std::string& name, YamlNode& handler) {
    forEachStep(handler, {}, [&](YamlNode& step, const YamlPath&) {
      if (targetOfStep(step) != from) return;
      (step.is_text() ? step : step.find("call")->value).text = to;
      sendAccepted(step, operation.empty() ? name : operation, accepted);
    });
  };
}

HandlerEdit erasingSteps(std::string target, bool keepsPositions) {
  return [target = std::move(target), keepsPositions](const std::string&, YamlNode& handler) {
    eraseStepsTo(handler, target, keepsPositions);
  };
}

bool namesStepByPosition(const YamlNode& file, const std::string& group) {
  const auto isOfStep = [&](const std::string& path) {
    const YamlPath keys = spell_path(file, path).file_keys;
    return keys.size() > 5 && startsWithKeys(keys, {"system", group, "handles"});
  };
  for (const YamlNode* variant : items_at(file, "variants"))
    if (const YamlNode* set = child(*variant, "set");
        set != nullptr && std::ranges::any_of(set->entries, isOfStep, &YamlEntry::key))
      return true;
  return std::ranges::any_of(items_at(file, "knobs"),
                             [&](const YamlNode* knob) { return isOfStep(text_at(*knob, "path")); });
}

std::vector<HandlerStep> stepsOf(const YamlNode& handles) {
  std::vector<HandlerStep> steps;
  for (const YamlEntry& handler : handles.entries)
    forEachStep(handler.value, {}, [&](const YamlNode& step, const YamlPath& keys) {
      if (!step.is_none()) steps.push_back({handler.key, keys, &step, targetOfStep(step)});
    });
  return steps;
}

}  // namespace orrery::editing
