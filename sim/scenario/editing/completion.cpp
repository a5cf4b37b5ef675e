#include "scenario/editing/completion.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>

#include "base/core/form.h"
#include "base/core/statistic.h"
#include "base/text/quoted.h"
#include "parts/calls/policies.h"
#include "patterns/registry.h"
#include "scenario/editing/knob_values.h"
#include "scenario/language/language.h"
#include "scenario/system/regions.h"

namespace orrery::editing {

namespace {

using KeySpan = std::span<const std::string>;

constexpr const char* kWordCharacters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-";

std::string_view lastWordOf(std::string_view text, const std::string& moreCharacters = {}) {
  return text.substr(text.find_last_not_of(kWordCharacters + moreCharacters) + 1);
}

// Where a text ends, by its indentation and brackets: a parser refuses a text that is being written.
class TextOutline {
 public:
  explicit TextOutline(std::string_view text) {
    for (bool isLast = false; !isLast;) {
      const std::string_view whole = text.substr(0, text.find('\n')),
                             line = whole.substr(0, whole.find_first_of("#\r"));
      isLast = whole.size() == text.size();
      if (isLast || line.find_first_not_of(" \t") != line.npos) read(line);
      isProse |= isLast && line != whole;
      text.remove_prefix(whole.size() + (isLast ? 0 : 1));
    }
    if (isWan_ && zones.empty()) zones.insert(std::begin(kWanDefaultRegions), std::end(kWanDefaultRegions));
  }

  YamlPath path() const {
    YamlPath keys;
    for (const Open& one : open_) keys.push_back(one.key);
    return keys;
  }

  bool isValue = false;                      // of the last key of the path; otherwise a key under it comes next
  bool isProse = false;                      // a comment, or a text of several lines
  std::map<std::string, std::string> kinds;  // by group
  std::set<std::string_view> zones;
  const FaultVerb* verb = nullptr;  // of the latest fault

 private:
  struct Open {
    std::string key;
    std::size_t column;
    int brackets;
  };

  void read(std::string_view line) {
    const auto afterSpaces = [&](std::size_t from) { return std::min(line.find_first_not_of(' ', from), line.size()); };
    const bool isItem = line.substr(afterSpaces(0)).starts_with("- ");
    const std::size_t column = afterSpaces(isItem ? afterSpaces(0) + 1 : 0);
    if (isProse && !open_.empty() && column > open_.back().column) return;
    isProse = isValue = false;
    if (isItem) verb = nullptr;
    if (column == 0) brackets_ = 0;  // one that was left open
    if (brackets_ == 0) std::erase_if(open_, [&](const Open& one) { return one.column >= column; });
    for (std::size_t at = 0; at < line.size(); ++at) {
      const char sign = line[at];
      if (open_.size() == 2 && open_[1].key == "regions")
        for (const Region& region : regions())
          if (lastWordOf(line.substr(0, at + 1)) == region.name) zones.insert(region.name);
      if (sign == ':' && (at + 1 == line.size() || line[at + 1] == ' ')) {
        const std::string_view key = lastWordOf(line.substr(0, at), "."), value = line.substr(afterSpaces(at + 1));
        if (key.empty() || std::exchange(isValue, true)) continue;
        open_.push_back({std::string(key), column, brackets_});
        isProse = value.starts_with('>') || value.starts_with('|');
        if (open_.size() == 3 && open_[0].key == "system" && key == "kind")
          kinds[open_[1].key] = value.substr(0, value.find_first_not_of(kWordCharacters));
        if (open_.size() == 3 && open_[0].key == "network" && open_[1].key == "zones") zones.insert(key);
        isWan_ |= key == "preset" && value.starts_with("wan");
        if (verb == nullptr) verb = find_fault_verb(key);
      } else if (sign == '{' || sign == '[') {
        ++brackets_;
        isValue = false;
      } else if (brackets_ > 0 && (sign == '}' || sign == ']' || sign == ',')) {
        std::erase_if(open_, [&](const Open& one) { return one.brackets >= brackets_; });
        if (sign != ',') --brackets_;
        isValue = false;
      }
    }
  }

  std::vector<Open> open_;
  int brackets_ = 0;
  bool isWan_ = false;
};

class Offers {
 public:
  Offers(const TextOutline& here, const TextOutline& whole, std::string_view previous)
      : here_(here), kinds_(whole.kinds), zones_(whole.zones), previous_(previous) {
    if (!here.isProse) inSection(language::scenario, here.path(), nullptr);
  }
  std::vector<Completion> all;

 private:
  void offer(std::string_view word, std::string_view help) {
    const std::string text = std::string(word) + (here_.isValue ? "" : ": ");
    if (std::ranges::find(all, text, &Completion::text) == all.end()) all.push_back({text, std::string(help)});
  }
  void offerGroups() {
    for (const auto& [group, kind] : kinds_) offer(group, "a group of kind " + kind);
  }
  void offerSelectors() {
    const bool wantsZone =
        previous_ == "zone" || previous_ == "region" || previous_ == kOutsideZone || previous_ == "in";
    if (!wantsZone) offerGroups();
    if (wantsZone || previous_.empty() || previous_ == "and")
      for (const std::string_view zone : zones_)
        offer((wantsZone ? "" : "zone ") + std::string(zone), "a zone or region");
  }
  void offerValues(const Parameter& parameter) {
    const std::string_view help = parameter.help;
    if (parameter.type == ParameterType::group_name) return offerGroups();
    if (parameter.type == ParameterType::boolean)
      for (const char* word : {"true", "false"}) offer(word, help);
    if (parameter.type == ParameterType::choice)
      for (const std::string_view word : choice_words(parameter)) offer(word, help);
    if (parameter.type == ParameterType::statistic)
      for (const std::string_view name : kCommonStatistics) offer(name, statistic_named(name).in_words());
    if (parameter.forms != nullptr)
      for (const Form& form : parameter.forms->list)
        offer(form.name, arguments_text(form) + "  " + std::string(form.help));
    if (!parameter.default_text.empty()) offer(parameter.default_text, "the default");
  }

  void inParameters(const Parameters& parameters, KeySpan path) {
    for (const Parameter& parameter : parameters) {
      const YamlPath keys = keys_from_path(parameter.path);
      if (std::ranges::mismatch(path, keys).in1 != path.end()) continue;
      if (here_.isValue && keys.size() == path.size()) offerValues(parameter);
      if (!here_.isValue && keys.size() > path.size()) offer(keys[path.size()], parameter.help);
    }
  }

  // `own`: what a node kind, a verb or a call adds to the section's keys.
  void inSection(const language::Section& section, KeySpan path, const Parameters* own) {
    const bool isFault = &section == &language::fault;
    if (&section == &language::call) own = &call_policies;
    if (isFault && here_.verb != nullptr) own = here_.verb->options;
    if (path.empty()) {
      for (const language::Key& key : section.keys) offer(key.name(), key.parameter.help);
      if (isFault && here_.verb == nullptr)
        for (const FaultVerb& verb : fault_verbs()) offer(verb.name.text(), verb.help);
    } else if (const language::Key* key = section.find(path.front())) {
      return behindKey(*key, path.subspan(1));
    } else if (isFault && here_.isValue && find_fault_verb(path.back()) != nullptr) {
      return offerSelectors();
    }
    if (own != nullptr) inParameters(*own, path);
  }

  void behindKey(const language::Key& key, KeySpan rest) {
    if (rest.empty() && here_.isValue) return offerValuesOf(key);
    if (key.section == nullptr) return;
    if (key.shape != language::Shape::section_map) return inSection(*key.section, rest, nullptr);
    const bool isCall = key.section == &language::call;
    if (rest.empty()) return isCall ? offerGroups() : void();
    if (rest.size() == 1 && here_.isValue) return;
    const NodeKind* kind = key.section == &language::group ? find_node_kind(kinds_[rest.front()]) : nullptr;
    inSection(*key.section, rest.subspan(1), kind != nullptr ? kind->parameters : nullptr);
  }

  void offerValuesOf(const language::Key& key) {
    if (key.name() == "kind")
      for (const NodeKind& kind : node_kinds()) offer(kind.name, kind.help);
    if (key.name() == "metric")
      for (const Metric* metric : metrics()) offer(metric->name, metric->help);
    if (key.shape == language::Shape::selector || key.shape == language::Shape::link) offerSelectors();
    if (key.shape == language::Shape::value) offerValues(key.parameter);
  }

  const TextOutline& here_;
  std::map<std::string, std::string> kinds_;
  std::set<std::string_view> zones_;
  std::string_view previous_;  // the word before the one being typed
};

}  // namespace

Completions completionsAt(std::string_view text, std::string_view before) {
  const std::string_view typed = lastWordOf(before);
  before.remove_suffix(typed.size());
  const std::string_view previous = lastWordOf(before.substr(0, before.find_last_not_of(' ') + 1));
  Completions found{typed.size(), Offers(TextOutline(before), TextOutline(text), previous).all};
  std::erase_if(found.all, [&](const Completion& one) { return !one.text.starts_with(typed); });
  return found;
}

}  // namespace orrery::editing
