#include "apps/cli/dispatch/candidates.h"

#include <algorithm>

#include <fmt/format.h>

#include "apps/cli/common/loading.h"
#include "base/core/form.h"
#include "parts/calls/policies.h"
#include "scenario/checks/invariant_names.h"
#include "scenario/library.h"
#include "study/experiment/catalog.h"
#include "teaching/exercise/catalog.h"
#include "teaching/lesson/catalog.h"

namespace orrery::cli {

namespace {

// The scenario that was named before the word at hand; nothing where none was, or it does not load.
std::vector<std::string> of_scenario(const std::vector<std::string>& words,
                                     const std::function<std::vector<std::string>(const Scenario&)>& get) {
  for (std::size_t i = 1; i + 1 < words.size(); ++i) {
    if (words[i].starts_with("-")) continue;
    if (const auto scenario = load(words[i])) return get(*scenario);
  }
  return {};
}

std::vector<std::string> variants_of(const Scenario& scenario) {
  std::vector<std::string> ids;
  ids.reserve(scenario.variants.size());
  for (const Variant& variant : scenario.variants) ids.push_back(variant.id);
  return ids;
}

std::vector<std::string> invariants_of(const Scenario& scenario) {
  if (scenario.groups.empty()) return {};
  return invariant_names(system_of(scenario.groups.front().values));
}

std::vector<std::string> settings_of(const Scenario& scenario) {
  std::vector<std::string> list;
  for (const Knob& knob : scenario.knobs)
    for (const std::string& value : knob.values) list.push_back(knob.path + "=" + value);
  for (const Fault& fault : scenario.faults) list.push_back("faults." + fault.id + ".at=");
  for (const Parameter& policy : call_policies) list.push_back(fmt::format("call_defaults.{}=", policy.path));
  for (const Group& group : scenario.groups) {
    list.push_back("system." + group.name + ".count=");
    for (const Parameter& parameter : *group.kind->parameters)
      list.push_back("system." + group.name + "." + std::string(parameter.path) + "=");
    for (const Call& call : group.values.calls())
      for (const Parameter& policy : call.policies.declared())
        list.push_back("system." + group.name + ".calls." + call.target + "." + std::string(policy.path) + "=");
  }
  return list;
}

// Where the path of a setting is typed already: the words that it can have. `typed` ends behind the '='.
std::vector<std::string> words_of_setting(const Scenario& scenario, std::string_view typed) {
  std::vector<std::string> list;
  const auto offer = [&](const std::string& prefix, const Parameters& parameters) {
    for (const Parameter& parameter : parameters) {
      const std::string path = fmt::format("{}{}=", prefix, parameter.path);
      if (!typed.starts_with(path)) continue;
      if (parameter.type == ParameterType::boolean)
        for (const std::string_view word : {"true", "false"}) list.push_back(fmt::format("{}{}", path, word));
      if (parameter.type == ParameterType::choice)
        for (const std::string_view word : choice_words(parameter)) list.push_back(fmt::format("{}{}", path, word));
      if (parameter.type == ParameterType::form)
        for (const Form& form : parameter.forms->list) list.push_back(fmt::format("{}{}", path, form.name));
    }
  };
  for (const Group& group : scenario.groups) {
    offer(fmt::format("system.{}.", group.name), *group.kind->parameters);
    for (const Call& call : group.values.calls())
      offer(fmt::format("system.{}.calls.{}.", group.name, call.target), call.policies.declared());
  }
  offer("call_defaults.", call_policies);
  for (const Fault& fault : scenario.faults) offer(fmt::format("faults.{}.", fault.id), *fault.verb->options);
  return list;
}

}  // namespace

Words variant_candidates(const Words& line) { return of_scenario(line, variants_of); }

Words invariant_candidates(const Words& line) { return of_scenario(line, invariants_of); }

Words setting_candidates(const Words& line) {
  return of_scenario(line, [&](const Scenario& scenario) {
    Words list = settings_of(scenario);
    for (const std::string& word : words_of_setting(scenario, line.back()))
      if (std::ranges::count(list, word) == 0) list.push_back(word);
    return list;
  });
}

Words shipped_candidates(const FileKinds& kinds) {
  Words names;
  for (const FileKind kind : kinds) {
    if (kind == FileKind::scenario)
      for (const LibraryEntry& entry : library_entries()) names.push_back(entry.name);
    if (kind == FileKind::experiment)
      for (const std::string& name : experiment::experiment_names()) names.push_back(name);
    if (kind == FileKind::lesson)
      for (const lesson::Entry& entry : lesson::shipped_lessons()) names.push_back(entry.name);
    if (kind == FileKind::challenge)
      for (const std::string& name : exercise::shipped_challenge_names()) names.push_back("challenges/" + name);
  }
  return names;
}

}  // namespace orrery::cli
