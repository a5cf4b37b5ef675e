#include "scenario/reference/glossary.h"

#include "scenario/document/yaml_tree.h"

namespace orrery::reference {

namespace {

std::vector<std::string> read_names(const YamlNode& list, Reporter& reporter) {
  if (!list.is_list()) reporter.error(list.place, "expected a list of names, found " + found_text(list));
  std::vector<std::string> names;
  for (const YamlNode& item : list.items) {
    if (!item.is_text()) reporter.error(item.place, "expected a name, found " + found_text(item));
    names.push_back(item.text);
  }
  return names;
}

Category read_type(const YamlNode& type, Reporter& reporter) {
  for (const Category category : {Category::term, Category::product, Category::product_setting, Category::not_modelled})
    if (category_name(category) == type.text) return category;
  reporter.error(type.place, "expected term, product, product-setting or not-modelled, found " + found_text(type));
  return Category::term;
}

Entry read_entry(const YamlNode& node, Reporter& reporter) {
  Entry entry;
  for (const auto& [key, place, value] : node.entries) {
    if (key == "term")
      entry.name = value.text;
    else if (key == "type")
      entry.category = read_type(value, reporter);
    else if (key == "definition")
      entry.summary = value.text;
    else if (key == "synonyms")
      entry.synonyms = read_names(value, reporter);
    else if (key == "related")
      entry.related = read_names(value, reporter);
    else if (key == "see")
      entry.see = read_names(value, reporter);
    else
      reporter.error(place, "unknown key '" + key + "'",
                     "valid keys are term, type, definition, synonyms, related and see");
  }
  if (entry.name.empty() || entry.summary.empty()) reporter.error(node.place, "an entry needs a term and a definition");
  return entry;
}

}  // namespace

std::vector<Entry> read_glossary(const GlossaryFile& file, Reporter& reporter) {
  const std::string text(file.text);
  const auto root = parse_yaml(text, reporter, reporter.add_source(std::string(file.path), text));
  if (!root) return {};
  if (!root->is_list()) reporter.error(root->place, "expected a list of entries, found " + found_text(*root));
  std::vector<Entry> entries;
  for (const YamlNode& node : root->items) {
    entries.push_back(read_entry(node, reporter));
    entries.back().patterns.emplace_back(file.pattern);
  }
  return entries;
}

}  // namespace orrery::reference
