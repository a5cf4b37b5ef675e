// Builds a system by editing its scenario's text: groups, connections and settings. The loader decides what is valid.
// The text may be incomplete, as it is while a new client calls nobody.
#pragma once

#include <string>
#include <vector>

#include "parts/kit/node_kind.h"
#include "scenario/loader.h"
#include "study/builder/part_form.h"

namespace orrery::builder {

class SystemBuilder {
 public:
  // Settings are shown and changed as they are in `variant`; empty: without a variant.
  SystemBuilder(ScenarioText source, std::string variant);
  // The same for an edited text.
  SystemBuilder with(std::string text) const;

  const ScenarioText& source() const { return source_; }
  const std::string& text() const { return source_.text; }
  const std::string& variant() const { return variant_; }
  const YamlNode& root() const { return root_; }  // with the variant's settings
  const Diagnostics& diagnostics() const { return diagnostics_; }
  const std::vector<std::string>& errors() const { return errors_; }  // their texts

  // In the order of the text. None if it is not valid YAML.
  std::vector<std::string> groups() const;
  const NodeKind* kindOf(const std::string& group) const;
  // With a suffix if a group has that name.
  std::string freeName(const std::string& name) const;
  // With settings under which a fault of a few seconds has a visible effect.
  EditedText withGroup(const std::string& name, const NodeKind& kind) const;
  // Adds the groups of another scenario, under free names.
  EditedText withSystemOf(std::string scenario) const;

  // Whether the group has a kind of link at all, whichever groups there are.
  bool canConnect(const std::string& group) const;
  // The further links that validation accepts. A line can also be drawn the way that data flows, as from a broker to
  // its consumer.
  std::vector<GroupLink> possibleLinks(const std::string& from, const std::string& to) const;
  // A phrase, if there are none.
  std::string whyNoLink(const std::string& from, const std::string& to) const;
  // Also adds what the link makes necessary, such as the mix of operations for a store.
  EditedText withLink(const GroupLink& link) const;
  // The call goes to the group instead, and keeps its policies and knobs.
  EditedText withCallRedirected(const GroupLink& call, const std::string& group) const;
  // The policies that a new call starts with, as YAML. `caller` need not exist yet.
  std::string startingPolicies(const std::string& caller, const std::string& target) const;
  // With the values that are valid by themselves.
  GroupSpec specOf(const std::string& group) const;

  // Fails on a value that its declaration does not allow.
  EditedText withSetting(const ScenarioPart& part, const editing::SettingChange& change) const;
  // Also removes what refers to the part.
  EditedText without(const ScenarioPart& part) const;

  // The first error of an edited text that this text does not have; empty if there is none.
  std::string newError(const std::string& edited) const;

 private:
  const Diagnostics& diagnosticsOf(const std::string& text) const;
  std::vector<std::string> errorsOf(const std::string& text) const;
  EditedText withEntry(const std::string& name, const std::string& yaml) const;
  std::vector<GroupLink> candidates(const std::string& from, const std::string& to) const;
  std::string completed(std::string text) const;
  std::string textOfGroups(const std::string& text, const GroupLink& link) const;
  std::string objection(const GroupLink& link, const std::string& edited) const;
  std::string nameError(const std::string& name) const;

  ScenarioText source_;
  std::string variant_;
  YamlNode root_;
  mutable std::optional<std::pair<std::string, Diagnostics>> lastChecked_;  // a text and its errors
  Diagnostics diagnostics_;
  std::vector<std::string> errors_;
};

}  // namespace orrery::builder
