#include <algorithm>
#include <map>
#include <set>

#include "base/text/ascii.h"
#include "base/text/quoted.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/migration/other_files.h"
#include "scenario/migration/scenario_step.h"

namespace orrery::migration {

namespace {

class LessonStep {
 public:
  LessonStep(const std::string& directory, Respelling& respelling)
      : directory_(directory), respelling_(respelling), shown_(respelling) {}

  void run(YamlNode& root) {
    if (YamlNode* runs = node_below(root, "runs")) {
      for (YamlEntry& run : runs->entries) runs_.emplace(run.key, migrate_run(run.value));
      if (!runs->entries.empty()) shown_ = runs_.at(runs->entries.front().key);
    }
    if (YamlNode* moments = node_below(root, "moments")) {
      for (const YamlEntry& moment : moments->entries) {
        own_names_.insert(moment.key);
        moment_events_[moment.key] = rename_in(moment.value);
      }
      for (YamlEntry& moment : moments->entries) migrate_moment(moment.value);
    }
    for_each_below(root, "steps", [&](YamlNode& step) { migrate_in_step("", step); });
  }

 private:
  // Returns the step for the settings of this run.
  ScenarioStep migrate_run(YamlNode& run) {
    if (const auto named = runs_.find(run.text); run.is_text() && named != runs_.end()) return named->second;
    const YamlNode scenario = named_scenario(directory_, run.is_text() ? run.text : text_at(run, "scenario"));
    for (const YamlNode* holder : {&scenario, &std::as_const(run)})
      for (const YamlNode* fault : items_at(*holder, "faults")) own_names_.insert(text_at(*fault, "id"));
    ScenarioStep step(respelling_);
    step.learn(scenario, text_at(run, "variant"));
    if (YamlNode* set = node_below(run, "set")) step.migrate_changes(*set);
    if (YamlNode* faults = node_below(run, "faults")) step.migrate_value({"faults"}, *faults);
    return step;
  }

  WordChanges changes_in_moment_name(std::string_view name) const {
    return own_names_.contains(name) ? WordChanges() : changes_in_name(NameKind::event, name);
  }

  static const Rename* rename_in(const YamlNode& moment) {
    return find_rename(NameKind::event, text_at(moment, "event"));
  }

  void migrate_moment(YamlNode& moment) {
    const Rename* rename = rename_in(moment);
    if (moment.is_text()) respelling_.change_text(moment, changes_in_moment_name(moment.text));
    if (YamlNode* event = node_below(moment, "event"))
      respelling_.change_text(*event, changes_in_name(NameKind::event, event->text));
    if (YamlNode* where = node_below(moment, "where"); where != nullptr && rename != nullptr)
      for (YamlEntry& property : where->entries) property.key = rename->field_for(property.key);
    if (YamlNode* where = node_below(moment, "where")) migrate_in_step("figures", *where);
    for (const char* key : {"at", "after", "before"})
      if (YamlNode* other = node_below(moment, key)) migrate_moment(*other);
  }

  // `reference` is MOMENT or MOMENT.PROPERTY.
  WordChanges changes_in_reference(std::string_view reference) const {
    const std::string_view name = reference.substr(0, reference.find('.'));
    WordChanges changes = changes_in_moment_name(name);
    const auto own = moment_events_.find(name);
    const Rename* rename = own != moment_events_.end() ? own->second : find_rename(NameKind::event, name);
    if (const std::string_view property = reference.substr(std::min(name.size() + 1, reference.size()));
        rename != nullptr && rename->field_for(property) != property)
      changes.push_back({property, rename->field_for(property)});
    return changes;
  }

  // `key` is the key of the node, or of the list that holds it.
  void migrate_in_step(std::string_view key, YamlNode& node) {
    if (key == "from" || key == "stop" || key == "reveal" || key == "event") return migrate_moment(node);
    if (key == "fault") return shown_.migrate_value({"faults", "item"}, node);
    if (key == "knobs") return shown_.migrate_value({"knobs"}, node);
    if (key == "run") return;
    for_each_below(node, "run", [&](YamlNode& run) { shown_ = migrate_run(run); });
    for_each_below(node, "compare", [&](YamlNode& run) { migrate_run(run); });
    if (node.is_text()) respelling_.change_text(node, changes_in_gaps(node.text));
    for (YamlNode& item : node.items) migrate_in_step(key, item);
    for (YamlEntry& entry : node.entries)
      if (key == "figures")  // its keys are the author's labels
        respelling_.change_text(entry.value, changes_in_gaps(entry.value.text));
      else if (entry.key != "compare")
        migrate_in_step(entry.key, entry.value);
  }

  WordChanges changes_in_gaps(std::string_view text) const {
    WordChanges changes;
    for (const std::string_view gap : placeholders_of(text)) {
      // A window may contain + and -, so it belongs to the last term.
      const std::size_t window = find_unquoted(gap, " during ");
      std::vector<std::string_view> terms{gap.substr(0, window)};
      for (const std::string_view sign : {" + ", " - ", " * ", " / ", " mod "})
        for (const std::string_view term : std::exchange(terms, {}))
          for (const std::string_view part : unquoted_parts(term, sign)) terms.push_back(part);
      const ScenarioStep* run = &shown_;
      for (const std::string_view term : terms) append(changes, changes_in_term(term, run));
    }
    return changes;
  }

  // "RUN:" sets `run` for the terms that follow too.
  WordChanges changes_in_term(std::string_view term, const ScenarioStep*& run) const {
    if (const std::size_t colon = find_unquoted(term, ":"); colon != std::string_view::npos) {
      if (const auto named = runs_.find(ascii::trimmed(term.substr(0, colon))); named != runs_.end())
        run = &named->second;
      term.remove_prefix(colon + 1);
    }
    term = ascii::trimmed(term);
    const auto skip = [&](std::string_view word) {
      if (!term.starts_with(word)) return false;
      term = ascii::trimmed(term.substr(word.size()));
      return true;
    };
    if (skip("setting ")) return run->changes_in_path(term);
    const bool has_moments =
        skip("count ") || skip("all ") || skip("time from ") || (term.contains('.') && !term.contains(' '));
    if (!has_moments) return changes_in_words(term);
    WordChanges changes;
    for (const std::string_view moment : unquoted_parts(term, " to ")) append(changes, changes_in_reference(moment));
    return changes;
  }

  const std::string& directory_;
  Respelling& respelling_;
  ScenarioStep shown_;  // of the run that the current step shows
  std::map<std::string, ScenarioStep, std::less<>> runs_;
  std::map<std::string, const Rename*, std::less<>> moment_events_;  // by the name of a moment
  std::set<std::string, std::less<>> own_names_;  // of moments and faults, which hide an event of the same name
};

}  // namespace

void migrate_lesson(YamlNode& root, const std::string& directory, Respelling& respelling) {
  LessonStep(directory, respelling).run(root);
}

}  // namespace orrery::migration
