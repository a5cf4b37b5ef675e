#include "scenario/document/check_form.h"

#include <fmt/format.h>

#include "base/core/check.h"
#include "base/core/value_text.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/language/fields.h"

namespace orrery {

namespace {

class FormCheck {
 public:
  FormCheck(std::string_view file, Reporter& reporter) : file_(file), load_{reporter, {}} {}

  void check_section(const YamlNode& node, const language::Section& section) {
    if (section.may_be_text && node.is_text()) return;
    if (!expect(node.is_map(), node, section.name, section.may_be_text ? "a text or a map" : "a map")) return;
    const Fields fields(load_, node, section, std::string(section.name), node.place, {}, file_);
    for (const language::Key& key : section.keys)
      if (const YamlNode* given = fields.node(key.name())) check_value(*given, key);
  }

 private:
  bool expect(bool holds, const YamlNode& node, std::string_view key, std::string_view form) {
    if (holds) return true;
    const bool may_be_gap = node.entries.size() == 1 && node.entries.front().value.kind == YamlNode::Kind::nothing;
    const std::string found = node.is_list() && node.items.empty() ? "an empty list" : found_text(node);
    load_.reporter.error(node.place, fmt::format("{}: expected {}, found {}", key, form, found),
                         may_be_gap ? "put quotes around a text that starts with {" : "");
    return false;
  }

  void check_texts(const YamlNode& node, std::string_view key) {
    if (!expect(!node.items.empty(), node, key, "a list of texts")) return;
    for (const YamlNode& item : node.items) expect(item.is_text(), item, key, "a text");
  }

  void check_value(const YamlNode& node, const language::Key& key) {
    using language::Shape;
    const auto needs = [&](bool holds, std::string_view form) { return expect(holds, node, key.name(), form); };
    switch (key.shape) {
      case Shape::value:
        if (key.parameter.type == ParameterType::text)
          needs(node.is_text(), "a text");
        else
          read_value(load_, key.parameter, node);
        break;
      case Shape::texts:
        if (!node.is_text()) check_texts(node, key.name());
        break;
      case Shape::text_map:
        needs(node.is_map(), "a map");
        for (const YamlEntry& entry : node.entries) expect(entry.value.is_text(), entry.value, entry.key, "a text");
        break;
      case Shape::table:
        needs(!node.items.empty(), "a list of rows");
        for (const YamlNode& row : node.items) {
          check_texts(row, key.name());
          if (row.is_list() && row.items.size() != node.items.front().items.size())
            load_.reporter.error(row.place, "this row has another number of cells than the first");
        }
        break;
      case Shape::faults:
      case Shape::values: needs(node.is_list(), "a list"); break;
      case Shape::settings: needs(node.is_map(), "a map"); break;
      case Shape::section: check_section(node, *key.section); break;
      case Shape::section_list:
        if (node.is_map() && key.short_form != nullptr) return check_section(node, *key.short_form);
        needs(!node.items.empty(), "a list with at least one item");
        for (const YamlNode& item : node.items) check_section(item, *key.section);
        break;
      case Shape::section_map:
        needs(node.is_map(), "a map");
        for (const YamlEntry& entry : node.entries) {
          if (entry.key.empty() || entry.key.find_first_of(" .:{}") != std::string::npos)
            load_.reporter.error(entry.key_place, "a name cannot contain spaces, dots, colons or braces");
          check_section(entry.value, *key.section);
        }
        break;
      default: check_failed("a shape that can be checked without a scenario", __FILE__, __LINE__);
    }
  }

  std::string_view file_;
  LoadContext load_;
};

}  // namespace

void check_form(const YamlNode& root, const language::Section& file, Reporter& reporter) {
  const YamlNode* version = child(root, file.keys.front().name());
  if (version != nullptr && read_integer(version->text).value_or(file.version) != file.version)
    reporter.error(version->place,
                   fmt::format("this Orrery reads {} format {}, not {}", file.name, file.version, version->text));
  else
    FormCheck(file.name, reporter).check_section(root, file);
}

}  // namespace orrery
