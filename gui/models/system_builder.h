// Builds a system by editing its scenario's text: groups, connections and settings. The loader decides what is valid.
// The text may be incomplete, as it is while a new client calls nobody. Without Qt.
#pragma once

#include <string>
#include <vector>

#include "kit/node_kind.h"
#include "models/setting_field.h"
#include "scenario/document/yaml_edit.h"
#include "scenario/loader.h"

namespace orrery::gui {

struct GroupLink {
  std::string from;
  std::string setting;  // that names the other group, such as `subscribes_to`; empty: a call
  std::string to;       // GROUP or GROUP/TOPIC
  friend bool operator==(const GroupLink&, const GroupLink&) = default;
};

class SystemBuilder {
 public:
  // Settings are shown and changed as they are in `variant`; empty: without a variant.
  SystemBuilder(ScenarioText source, std::string variant);

  // In the order of the text. None if it is not valid YAML.
  std::vector<std::string> groups() const;
  // The kind's name, with a suffix if a group has that name.
  std::string freeName(const NodeKind& kind) const;
  EditedText withGroup(const std::string& name, const NodeKind& kind, const std::string& count = {}) const;
  // Also removes the links to it.
  EditedText withoutGroup(const std::string& name) const;

  std::vector<GroupLink> links(const std::string& from) const;
  // The further links that validation accepts.
  std::vector<GroupLink> possibleLinks(const std::string& from) const;
  // Also adds what the link makes necessary, such as the mix of operations for a store.
  EditedText withLink(const GroupLink& link) const;
  EditedText withoutLink(const GroupLink& link) const;

  struct Form {
    std::string prefix;  // of the fields' paths: "system.web."
    std::vector<SettingField> fields;
  };
  Form scenarioForm() const;
  Form groupForm(const std::string& group) const;
  Form callForm(const GroupLink& call) const;
  // Fails on a value that its declaration does not allow.
  EditedText withSettings(const Form& form, const std::vector<SettingChange>& changes) const;

  // The first error of an edited text that this text does not have; empty if there is none.
  std::string newError(const std::string& edited) const;

 private:
  const NodeKind* kindOf(const std::string& group) const;
  std::vector<std::string> errorsOf(const std::string& text) const;
  std::string completed(std::string text) const;
  std::string textOfGroups(const std::string& text, const GroupLink& link) const;
  bool accepts(const GroupLink& link, const std::string& edited) const;
  GroupSpec specOf(const std::string& group) const;
  void readValues(Form& form) const;

  ScenarioText source_;
  std::string variant_;
  YamlNode root_;                                                                        // with the variant's settings
  mutable std::optional<std::pair<std::string, std::vector<std::string>>> lastChecked_;  // a text and its errors
  std::vector<std::string> errors_;
};

}  // namespace orrery::gui
