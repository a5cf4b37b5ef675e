// The parts of a scenario that have settings, and the form of each. The forms derive from the declarations.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "parts/kit/node_kind.h"
#include "scenario/document/yaml_edit.h"
#include "scenario/editing/setting_field.h"

namespace orrery::builder {

struct GroupLink {
  std::string from;
  std::string setting;  // that names the other group, such as `subscribes_to`; empty: a call
  std::string to;       // GROUP or GROUP/TOPIC

  std::string target() const { return to.substr(0, to.find('/')); }
  std::string path() const;  // "system.web.calls.stock"
  std::string text() const;  // "web calls stock"
  friend bool operator==(const GroupLink&, const GroupLink&) = default;
};

struct ScenarioPart {
  enum class Type : std::uint8_t { scenario, group, link, fault, expectation };
  Type type = Type::scenario;
  std::string name = {};  // of a group; a fault's id; an expectation's position from 0
  GroupLink link = {};
};

struct PartForm {
  std::string title = {}, subtitle = {};
  std::string prefix = {};                         // of the fields' paths as settings: "system.web."
  std::vector<editing::SettingField> fields = {};  // the main ones first; none if the scenario has no such part

  // The setting behind a field. The form of a call also has fields of the caller's steps, whose paths are complete.
  std::string pathOf(const std::string& field) const { return field.starts_with("system.") ? field : prefix + field; }
};

// The path of the field that renames a group.
inline constexpr std::string_view kNameField = "name";

// `root` has the settings of the variant, as from treeOf().
PartForm formOf(const YamlNode& root, const ScenarioPart& part);
// With the values that are valid by themselves. The group's kind must be known. Input files are in `directory`.
GroupSpec specIn(const YamlNode& root, const std::string& group, const std::string& directory = ".");
// One instance of the group takes the writes, and the others redirect their callers to it.
bool hasLeader(const YamlNode& root, const std::string& group);
// The value of an optional section that is switched on.
std::string startingSection(const YamlNode& root, const ScenarioPart& part, std::string_view path);
// The group's links, in the order of their declaration.
std::vector<GroupLink> linksOf(const YamlNode& root, const std::string& group);
// Each group followed by its links, then the faults, the expectations and the scenario itself.
std::vector<ScenarioPart> partsOf(const YamlNode& root);

}  // namespace orrery::builder
