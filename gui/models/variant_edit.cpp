#include "models/variant_edit.h"

#include <algorithm>

#include <fmt/format.h>
#include <QRegularExpression>

#include "models/qt_text.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_patch.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/editing/knob_values.h"
#include "scenario/language/settings.h"
#include "scenario/migration/migration.h"
#include "study/builder/part_form.h"
#include "study/builder/references.h"

namespace orrery::gui {

namespace {

constexpr std::string_view kOriginalId = "original";

// Returns why the change cannot be reverted; empty if it was.
std::string revert(YamlNode& file, const std::string& variant, const editing::SettingDifference& change) {
  if (!change.before && change.path.starts_with(editing::kFaultPathPrefix)) {
    const std::string id = change.path.substr(editing::kFaultPathPrefix.size());
    // What refers to the fault would go with it.
    const std::size_t expectations = items_at(file, "expect").size();
    builder::eraseFault(file, id);
    if (items_at(file, "expect").size() == expectations) return {};
    return fmt::format("an expectation refers to the fault '{}', so every variant needs it", id);
  }
  const auto set = editing::setSetting(file, variant, change.path, change.before ? flow_yaml(*change.before) : "");
  return set ? "" : set.error();
}

}  // namespace

std::vector<std::string> structureOf(const std::string& text) {
  std::vector<std::string> structure;
  for (const builder::ScenarioPart& part : builder::partsOf(editing::treeOf(text, {}).value_or(empty_map())))
    if (part.type == builder::ScenarioPart::Type::group || part.type == builder::ScenarioPart::Type::link)
      structure.push_back(part.name + part.link.text());
  return structure;
}

std::string variantIdFor(const std::string& text, const std::string& title) {
  static const QRegularExpression kNoLetters(QStringLiteral("[^a-z]+"));
  std::string name = qt(title).toLower().split(kNoLetters, Qt::SkipEmptyParts).mid(0, 4).join(u'-').toStdString();
  if (name.empty() || name == kOriginalId || name == "none") name = "changed";
  const YamlNode root = parse_map(text).value_or(empty_map());
  std::string id = name;
  const auto idOf = [](const YamlNode* variant) { return text_at(*variant, "id"); };
  for (int number = 2; std::ranges::count(items_at(root, "variants"), id, idOf) > 0; ++number)
    id = fmt::format("{}{}", name, number);
  return id;
}

EditedText withVariant(const std::string& text, const std::string& variant, const std::string& title,
                       const std::vector<editing::SettingDifference>& changes) {
  const std::string current = migration::editable_text(text);
  YamlNode root = parse_map(current).value_or(empty_map());
  for (const editing::SettingDifference& change : changes)
    if (const std::string error = revert(root, variant, change); !error.empty()) return tl::unexpected(error);
  const YamlNode settings = tree_as_run(root, variant), *own = variant_set(root, variant);
  YamlNode set = own != nullptr ? *own : empty_map();
  for (const editing::SettingDifference& change : changes) {
    const auto setting = find_setting(settings, change.path);
    const bool hasDefault = setting && !setting->is_optional && setting->parameter != nullptr;
    // Last, so that no earlier entry of the variant overwrites it.
    erase(set, change.path);
    const YamlNode unset = text_node(std::string(hasDefault ? setting->parameter->default_text : "none"));
    put(set, change.path, change.after.value_or(setting ? setting->inherited.value_or(unset) : unset));
  }
  const auto append = [&](std::string_view id, const std::string& words, const YamlNode& values) {
    YamlNode item = empty_map();
    put(item, "id", text_node(std::string(id)));
    put(item, "title", text_node(words));
    put(item, "set", values);
    return append_item(root, "variants", std::move(item));
  };
  if (items_at(root, "variants").empty()) append(kOriginalId, "Original", empty_map());
  if (!append(variantIdFor(text, title), title, set))
    return tl::unexpected(std::string("variants is not a list: edit it in the text"));
  return with_tree(current, root);
}

}  // namespace orrery::gui
