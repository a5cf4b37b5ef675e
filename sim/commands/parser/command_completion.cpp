#include <algorithm>
#include <functional>
#include <optional>

#include <fmt/format.h>

#include "commands/common/loading.h"
#include "commands/describe/catalog.h"
#include "commands/parser/command_line.h"
#include "commands/parser/commands.h"
#include "core/form.h"
#include "exercise/catalog.h"
#include "experiment/catalog.h"
#include "export/catalog.h"
#include "fuzz/catalog.h"
#include "lesson/catalog.h"
#include "reference/words.h"
#include "run/invariants.h"
#include "scenario/library.h"
#include "services/calls/policies.h"

namespace orrery::cli {

namespace {

// The scripts know nothing themselves: they ask `orrery complete` with the words typed so far. Files are completed by
// the shell where there is no other answer.
// Bash breaks words at '=' and replaces only what stands behind it.
constexpr const char* kBash = R"script(_orrery() {
  local line=${COMP_LINE:0:COMP_POINT} words current IFS=$' \t\n'
  read -ra words <<<"$line"
  [[ $line == *' ' ]] && words+=('')
  current=${words[-1]}
  IFS=$'\n'
  COMPREPLY=($("${words[0]}" complete "${words[@]:1}" 2>/dev/null))
  [[ ${#COMPREPLY[@]} == 1 && ${COMPREPLY[0]} == *= ]] && compopt -o nospace
  [[ $current == *=* && $COMP_WORDBREAKS == *=* ]] && COMPREPLY=("${COMPREPLY[@]#"${current%"${current##*=}"}"}")
}
complete -o default -o bashdefault -F _orrery orrery ./orrery
)script";

constexpr const char* kZsh = R"script(#compdef orrery
_orrery() {
  local -a candidates
  candidates=("${(@f)$("${words[1]}" complete "${(@)words[2,CURRENT]}" 2>/dev/null)}")
  candidates=(${candidates:#})
  (( ${#candidates} )) && compadd -a candidates || _files
}
if [[ $funcstack[1] == _orrery ]]; then _orrery "$@"; else compdef _orrery orrery ./orrery; fi
)script";

constexpr const char* kFish = R"script(function __orrery_complete
  set -l words (commandline --tokenize --cut-at-cursor --current-process) (commandline --current-token --cut-at-cursor)
  $words[1] complete $words[2..-1] 2>/dev/null
end
complete --command orrery --arguments '(__orrery_complete)'
)script";

std::vector<std::string> scenario_names() {
  std::vector<std::string> list;
  for (const LibraryEntry& scenario : library_entries()) list.push_back(scenario.name);
  return list;
}

void append(std::vector<std::string>& list, const std::vector<std::string>& more) {
  list.insert(list.end(), more.begin(), more.end());
}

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
  for (const Variant& variant : scenario.variants) ids.push_back(variant.id);
  return ids;
}

std::vector<std::string> invariants_of(const Scenario& scenario) {
  std::vector<std::string> names;
  for (const InvariantFinding& invariant : Invariants(scenario).findings()) names.push_back(invariant.name);
  const bool has_data = std::ranges::any_of(
      scenario.groups, [](const Group& group) { return group.kind->store || group.kind->consumer; });
  if (has_data && std::ranges::count(names, "nothing-lost") == 0) names.emplace_back("nothing-lost");
  return names;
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

using Candidates = std::vector<std::string>;

// Orrery has nothing to offer for the values of these options.
constexpr std::string_view kOptionsWithFreeValues[] = {
    "--runs",  "--for",     "--shrink-runs", "--junit",    "--design",        "--seed",     "--seeds",   "--jobs",
    "--until", "--measure", "--histogram",   "--level",    "--cpus-per-task", "--seek",     "--size",    "--screenshot",
    "--gif",   "--view",    "--budget",      "--minimise", "--minimize",      "--maximise", "--maximize"};

Candidates setting_candidates(const Scenario& scenario, const std::string& typed) {
  Candidates list = settings_of(scenario);
  for (const std::string& word : words_of_setting(scenario, typed))
    if (std::ranges::count(list, word) == 0) list.push_back(word);
  return list;
}

Candidates format_candidates() {
  std::vector<std::string> formats = {std::begin(kSettingsFormatNames), std::end(kSettingsFormatNames)};
  append(formats, {"gift", "runs", "site"});
  for (const std::string_view name : run_format_names()) formats.emplace_back(name);
  return formats;
}

Candidates fault_kind_candidates(const std::string& typed) {
  std::vector<std::string> kinds;
  for (const std::string_view kind : fuzz::fault_kind_names())
    kinds.push_back(typed.substr(0, typed.rfind(',') + 1).append(kind));
  return kinds;
}

// Nothing unless the last word is the value of a known option.
std::optional<Candidates> value_candidates(const std::vector<std::string>& words) {
  const std::string& command = words.front();
  const std::string& option = words[words.size() - 2];
  if (option == "--variant") return of_scenario(words, variants_of);
  if (option == "--set" || option == "--vary")
    return of_scenario(words, [&](const Scenario& scenario) { return setting_candidates(scenario, words.back()); });
  if (command == "export" && option == "--to") return format_candidates();
  if (option == "--kinds") return fault_kind_candidates(words.back());
  if (option == "--invariant") return of_scenario(words, invariants_of);
  if (option == "--apply") return Candidates{"1", "2", "3"};
  if (option == "--color") return Candidates{"auto", "always", "never"};
  if (option == "--launcher") return Candidates{"slurm"};
  if (command == "explain" && (option == "-o" || option == "--out" || option == "--output")) return Candidates();
  if (std::ranges::count(kOptionsWithFreeValues, option) > 0) return Candidates();
  return std::nullopt;
}

Candidates option_candidates(const std::string& command) {
  if (command != "gui") return option_names(command);
  return {"--seed", "--variant", "--set",     "--node",    "--seek",  "--view",    "--screenshot",
          "--gif",  "--until",   "--compare", "--size",    "--dark",  "--present", "--help",
          "--step", "--answer",  "--notes",   "--program", "--design"};
}

Candidates shipped_file_candidates(const std::string& command) {
  std::vector<std::string> names = scenario_names();
  if (command == "batch" || command == "validate") append(names, experiment::experiment_names());
  if (command == "gui" || command == "validate") {
    for (const lesson::Entry& entry : lesson::shipped_lessons()) names.push_back(entry.name);
    for (const std::string& name : exercise::shipped_challenge_names()) names.push_back("challenges/" + name);
  }
  return names;
}

Candidates describe_candidates() {
  Candidates list;
  for (const reference::Entry* entry : all_listed()) {
    if (entry->is_member()) continue;
    reference::add_once(list, entry->is_glossary()
                                  ? fmt::format("{}", fmt::join(reference::split_words(entry->name), "-"))
                                  : entry->name);
  }
  return list;
}

Candidates argument_candidates(const std::string& command, bool is_first) {
  constexpr std::string_view kTakingScenarios[] = {"run",     "gui",         "batch", "validate",
                                                   "explain", "weak-points", "fuzz",  "shrink"};
  if (std::ranges::count(kTakingScenarios, command) > 0) return shipped_file_candidates(command);
  if (command == "schema") return {"scenario", "experiment", "lesson", "exercise", "challenge", "course"};
  if ((command == "exercise" || command == "grade") && is_first) return exercise::shipped_names();
  if (command == "list") return list_topics();
  if (command == "completion") return {"bash", "zsh", "fish"};
  if (command == "help") return command_names();
  if (command == "describe") return describe_candidates();
  return {};
}

// What may stand in the place of the last word; `words` begins with the command.
Candidates candidates(const std::vector<std::string>& words) {
  if (words.size() <= 1) return command_names();
  if (auto values = value_candidates(words)) return *std::move(values);
  if (words.back().starts_with("-")) return option_candidates(words.front());
  return argument_candidates(words.front(), words.size() == 2);
}

}  // namespace

ExitCode completion(const std::string& shell) {
  print(shell == "bash" ? kBash : shell == "zsh" ? kZsh : kFish);
  return ExitCode::held;
}

ExitCode complete(const std::vector<std::string>& words) {
  const std::string typed = words.empty() ? "" : words.back();
  // `--color=al` asks for what `--color al` does.
  std::vector<std::string> apart = words;
  std::string option;
  if (const std::size_t equals = typed.find('='); typed.starts_with("--") && equals != std::string::npos) {
    option = typed.substr(0, equals + 1);
    apart.back() = typed.substr(0, equals);
    apart.push_back(typed.substr(equals + 1));
  }
  for (const std::string& candidate : candidates(apart))
    if ((option + candidate).starts_with(typed)) print(option + candidate + "\n");
  return ExitCode::held;
}

}  // namespace orrery::cli
