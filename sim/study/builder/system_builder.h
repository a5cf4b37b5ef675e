// Builds a system by editing its scenario's tree: groups, connections and settings. The loader decides what is valid.
// The text may be incomplete, as it is while a new client calls nobody.
#pragma once

#include <string>
#include <vector>

#include "parts/kit/node_kind.h"
#include "scenario/language/settings.h"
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
  const YamlNode& file() const { return file_; }
  const YamlNode& root() const { return root_; }  // with the variant's settings
  // The text for an edited copy of file().
  EditedText written(const YamlNode& file) const;
  const Diagnostics& diagnostics() const { return diagnostics_; }
  const std::vector<std::string>& errors() const { return errors_; }  // their texts

  // In the order of the text. None if it is not valid YAML.
  std::vector<std::string> groups() const;
  const NodeKind* kindOf(const std::string& group) const;
  // With a suffix if a group has that name.
  std::string freeName(const std::string& name) const;
  // With settings under which a fault of a few seconds has a visible effect.
  EditedText withGroup(const std::string& name, const NodeKind& kind) const;
  // Adds these entries of `system`. Fails if a name is invalid or taken.
  EditedText withEntries(const std::vector<YamlEntry>& groups) const;
  // Adds the groups of another scenario, under free names.
  EditedText withSystemOf(const std::string& scenario) const;

  // Whether the group has a kind of link at all, whichever groups there are.
  bool canConnect(const std::string& group) const;
  // The further links that validation accepts. A line can also be drawn the way that data flows, as from a broker to
  // its consumer.
  std::vector<GroupLink> possibleLinks(const std::string& from, const std::string& to) const;
  // A phrase, if there are none.
  std::string whyNoLink(const std::string& from, const std::string& to) const;
  // Also adds what the link makes necessary, such as the mix of operations for a store, or a step in each handler.
  EditedText withLink(const GroupLink& link) const;
  // The call and its steps go to the group instead. It keeps its policies and knobs.
  EditedText withCallRedirected(const GroupLink& call, const std::string& group) const;
  // The policies that a new call starts with, as YAML. `caller` need not exist yet.
  std::string startingPolicies(const std::string& caller, const std::string& target) const;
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
  // One way to make a link.
  struct Attempt {
    Overrides settings;
    std::vector<std::string> accepted;  // as for editing::addingStep()
  };

  std::vector<Attempt> attemptsFor(const GroupLink& link) const;
  EditedText withSettings(YamlNode file, const Overrides& settings) const;
  std::vector<GroupLink> candidates(const std::string& from, const std::string& to) const;
  std::string completed(std::string text) const;
  std::string textOfGroups(const std::string& text, const GroupLink& link) const;
  std::string objection(const GroupLink& link, const std::string& edited) const;
  std::string nameError(const std::string& name) const;

  ScenarioText source_;
  std::string variant_;
  std::string current_;  // source_.text with today's names
  YamlNode file_;        // the tree of current_; an empty map if that is not valid YAML
  YamlNode root_;        // file_ after the settings of variant_
  mutable std::optional<std::pair<std::string, Diagnostics>> lastChecked_;  // a text and its errors
  Diagnostics diagnostics_;                                                 // of source_, without those of knobs
  std::vector<std::string> errors_;                                         // one text for each of diagnostics_
};

}  // namespace orrery::builder
