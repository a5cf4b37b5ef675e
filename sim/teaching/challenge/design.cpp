#include "teaching/challenge/design.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/labels.h"
#include "base/core/value_text.h"
#include "base/text/safe_text.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/editing/knob_values.h"
#include "scenario/migration/migration.h"
#include "teaching/challenge/normal_form.h"
#include "teaching/challenge/offers.h"
#include "teaching/challenge/rebuild.h"
#include "teaching/challenge/trees.h"

namespace orrery::challenge {

namespace {

// The largest design of a shipped challenge has a few kilobytes.
constexpr std::size_t kTextKilobytesMax = 100;
constexpr std::size_t kProblemsMax = 20;

std::string unreadable_text(const std::string& why) { return fmt::format("The text cannot be read: {}.", why); }

// The loader begins its reason with the key.
std::string refusal_text(const std::string& path, std::string_view prefix, std::string_view why) {
  if (why.starts_with(prefix)) why.remove_prefix(prefix.size());
  return fmt::format("{} cannot have this value: {}{}", path, why, why.ends_with('?') ? "" : ".");
}

std::string sentence_about(const Difference& change, const Rebuilt& rebuilt) {
  const std::string path = change.path();
  if (change.keys.size() == 2 && change.keys.front() == "system") {
    if (change.found == nullptr) return fmt::format("The group {} may not be removed or renamed.", change.keys.back());
    if (change.expected == nullptr && !rebuilt.name_error.empty())
      return fmt::format("A new group has an invalid name: {}.", rebuilt.name_error);
    if (change.expected == nullptr)
      return fmt::format("The group {} may not be added. No part adds such a group at this place.", change.keys.back());
  }
  if (change.found == nullptr)
    return fmt::format("{} is missing. It must be {}.", path,
                       change.keys.size() > 1 ? flow_yaml(*change.expected) : "as at the start");
  for (const auto& [setting, why] : rebuilt.refusals)
    if (overlap(path, setting)) return refusal_text(path, change.keys.back() + ": ", why);
  if (change.keys.back().find('.') != std::string::npos)
    return fmt::format("{} is a path. Write each of its keys inside the one before.", change.keys.back());
  if (const auto setter = rebuilt.setters.find(path); setter != rebuilt.setters.end())
    return fmt::format(
        "{} may not change in this way. With the present parts it must be {}. “{}” changes it, as the task shows.",
        path, change.expected != nullptr ? flow_yaml(*change.expected) : "left out", setter->second->name);
  if (change.expected == nullptr)
    return fmt::format("{} may not be added. No part that fits this design sets it.", path);
  return fmt::format("{} may not change in this challenge. It must be {}.", path, flow_yaml(*change.expected));
}

// The normal forms decide what has changed. The sentences use the spellings and the lines of the texts.
std::vector<Problem> forbidden_changes(const Rebuilt& rebuilt, const YamlNode& wanted) {
  Reporter unread, reporter;
  const YamlNode expected = expanded_tree(rebuilt.tree, unread), found = expanded_tree(wanted, reporter);
  std::vector<Problem> problems;
  const auto add = [&](Place place, const std::string& text) {
    if (problems.size() < kProblemsMax) problems.push_back({std::max(place.line, 1), place.column, single_line(text)});
  };
  for (const Reporter::Found& error : reporter.found())
    if (error.severity == Diagnostic::Severity::error) add(error.place, unreadable_text(error.text));
  if (!problems.empty()) return problems;
  const YamlNode expected_values = normal_form(rebuilt.tree), found_values = normal_form(wanted);
  std::vector<Difference> changed = differences(expected_values, found_values);
  std::erase_if(changed, [&](const Difference& one) { return rebuilt.supplied.contains(one.path()); });
  for (const Difference& spelt : differences(expected, found))
    if (std::ranges::any_of(changed, [&](const Difference& one) { return overlap(one.path(), spelt.path()); }))
      add(spelt.place, sentence_about(spelt, rebuilt));
  // A default that depends on other settings can change without a text of its own.
  if (problems.empty() && !changed.empty())
    add({}, fmt::format("{} may not change in this challenge.", changed.front().path()));
  return problems;
}

std::vector<std::string> supplied_values(const Rebuilt& rebuilt) {
  std::vector<std::string> sentences;
  for (const auto& [path, part] : rebuilt.supplied)
    if (const auto value = editing::givenValue(rebuilt.tree, path))
      sentences.push_back(fmt::format("“{}” also sets {} to {}.", part->name, path, *value));
  return sentences;
}

tl::expected<YamlNode, Problem> parse_design(const std::string& text) {
  if (text.size() > kTextKilobytesMax * 1000)
    return tl::unexpected(Problem{1, 1, fmt::format("A design may have at most {} kB.", kTextKilobytesMax)});
  Reporter reporter;
  reporter.add_source(kDesignFile, text);
  auto root = parse_yaml(text, reporter);
  if (reporter.has_errors()) {
    const Diagnostic error = reporter.errors().front();
    return tl::unexpected(Problem{std::max(error.line, 1), std::max(error.column, 1), unreadable_text(error.text)});
  }
  if (!root || child(*root, "system") == nullptr)
    return tl::unexpected(Problem{1, 1, "This is not a design, because it has no `system`."});
  migration::migrate(*root);
  return *std::move(root);
}

// No part could be recognised under such a name, so any other message would mislead.
std::vector<Problem> invalid_names(const YamlNode& wanted) {
  std::vector<Problem> problems;
  for (const YamlEntry& group : child(wanted, "system")->entries)
    if (problems.size() < kProblemsMax && (!read_name(group.key) || is_selector_word(group.key)))
      problems.push_back({std::max(group.key_place.line, 1), group.key_place.column,
                          single_line(fmt::format("The group {} has an invalid name. Call it {} everywhere.",
                                                  in_quotes(group.key), group_name_for(group.key)))});
  return problems;
}

}  // namespace

std::string Placed::text() const {
  const auto is_brought_timeout = [&](const std::string& path) {
    return path != tunable.front() && path.ends_with(".timeout") && spot_of_path(path) == spot && part->move != nullptr;
  };
  return fmt::format("{}{} {} {}{}", part->name, std::ranges::any_of(tunable, is_brought_timeout) ? " and timeout" : "",
                     spot.target.empty() ? "at" : "on", spot.text(), units > 1 ? fmt::format(" (×{})", units) : "");
}

Design design_of(const Challenge& challenge, const std::string& text) {
  const auto wanted = parse_design(text);
  if (!wanted) return {.text = text, .tree = challenge.start_tree, .problems = {wanted.error()}};
  if (std::vector<Problem> names = invalid_names(*wanted); !names.empty())
    return {.text = text, .tree = challenge.start_tree, .problems = std::move(names)};
  const Rebuilt rebuilt = rebuild(challenge, *wanted);
  Design design{text,
                rebuilt.tree,
                rebuilt.placed,
                rebuilt.price,
                forbidden_changes(rebuilt, *wanted),
                rebuilt.names,
                supplied_values(rebuilt)};
  design.has_forbidden_change = !design.problems.empty();
  std::ranges::stable_sort(design.problems, {}, &Problem::line);
  if (design.price > challenge.budget)
    design.problems.push_back(
        {0, 0, fmt::format("The design costs {}, but the budget is {}.", design.price, challenge.budget)});
  return design;
}

std::string problems_text(const Design& design, const std::string& file) {
  std::string text;
  for (const Problem& problem : design.problems)
    text += problem.line > 0 ? fmt::format("{}:{}:{}: {}\n", file, problem.line, problem.column, problem.text)
                             : fmt::format("{}: {}\n", file, problem.text);
  return text;
}

}  // namespace orrery::challenge
