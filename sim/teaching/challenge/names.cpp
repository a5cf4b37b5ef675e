#include "teaching/challenge/names.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/text/quoted.h"
#include "base/text/replace.h"
#include "study/builder/references.h"
#include "teaching/challenge/trees.h"

namespace orrery::challenge {

namespace {

using Exchange = std::pair<std::string, std::string>;

void apply_exchange(std::string& name, const Exchange& names) {
  if (name == names.first)
    name = names.second;
  else if (name == names.second)
    name = names.first;
}

void apply_exchange(YamlNode& scenario, const Exchange& names) {
  // No valid name has an underscore.
  const std::string spare = "_exchanged_";
  builder::renameGroup(scenario, names.second, spare);
  builder::renameGroup(scenario, names.first, names.second);
  builder::renameGroup(scenario, spare, names.first);
}

template <class Translate>
std::string with_groups_translated(std::string_view rest, const YamlNode& scenario, Translate translate) {
  std::string text;
  while (!rest.empty()) {
    const auto length = static_cast<std::size_t>(std::ranges::find_if_not(rest, continues_name) - rest.begin());
    const std::string word(rest.substr(0, std::max<std::size_t>(length, 1)));
    text += has_spot(scenario, {word}) ? translate(word) : word;
    rest.remove_prefix(word.size());
  }
  return text;
}

template <class Translate>
std::string with_path_translated(const std::string& path, Translate translate) {
  YamlPath keys = keys_from_path(path);
  if (keys.size() < 2 || keys[0] != "system") return path;
  keys[1] = translate(keys[1]);
  if (keys.size() > 3 && keys[2] == "calls") keys[3] = translate(keys[3]);
  return fmt::format("{}", fmt::join(keys, "."));
}

}  // namespace

std::string Names::own(std::string name) const {
  for (std::size_t i = exchanges_.size(); i > 0; --i) apply_exchange(name, exchanges_[i - 1]);
  return name;
}

YamlNode Names::own(YamlNode scenario) const {
  for (std::size_t i = exchanges_.size(); i > 0; --i) apply_exchange(scenario, exchanges_[i - 1]);
  return scenario;
}

std::string Names::own_path(const std::string& path) const {
  return empty() ? path : with_path_translated(path, [this](const std::string& name) { return own(name); });
}

std::string Names::given_path(const std::string& path) const {
  return empty() ? path : with_path_translated(path, [this](const std::string& name) { return given(name); });
}

std::string Names::own_text(std::string_view text, const YamlNode& scenario) const {
  return with_groups_translated(text, scenario, [this](const std::string& name) { return own(name); });
}

std::string Names::given_text(std::string_view text, const YamlNode& own_scenario) const {
  return with_groups_translated(text, own_scenario, [this](const std::string& name) { return given(name); });
}

std::string Names::given(std::string name) const {
  for (const Exchange& names : exchanges_) apply_exchange(name, names);
  return name;
}

YamlNode Names::given(YamlNode scenario) const {
  for (const Exchange& names : exchanges_) apply_exchange(scenario, names);
  return scenario;
}

}  // namespace orrery::challenge
