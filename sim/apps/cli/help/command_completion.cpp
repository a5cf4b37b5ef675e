#include "apps/cli/help/command_completion.h"

#include <algorithm>

#include "apps/cli/dispatch/candidates.h"
#include "apps/cli/dispatch/help_text.h"
#include "apps/cli/help/command_help.h"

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

// The option or argument to which the last word belongs; null if there is none.
const Option* option_at_end(const Command& command, const Words& line) {
  const Option* waiting = nullptr;  // for its value
  std::size_t position = 0;
  for (const std::string& word : std::span(line).subspan(1, line.size() - 2)) {
    const Option* option = word.starts_with('-') ? command.find(word) : nullptr;
    if (waiting == nullptr && (word == "-" || !word.starts_with('-'))) ++position;
    waiting = waiting == nullptr && option != nullptr && option->arity != Arity::flag ? option : nullptr;
  }
  if (waiting != nullptr) return waiting;
  for (const Option& option : command.options)
    if (option.is_argument() && (position-- == 0 || option.arity == Arity::list)) return &option;
  return nullptr;
}

// What may stand in the place of the last word.
Words candidates(const Words& line, std::span<const Command> commands) {
  if (line.size() <= 1) return command_names();
  const auto command = std::ranges::find(commands, line.front(), &Command::name);
  if (command == commands.end()) return {};
  const Option* option = option_at_end(*command, line);
  if (line.back().starts_with('-') && (option == nullptr || option->is_argument())) return long_option_names(*command);
  if (option == nullptr) return {};
  if (option->complete) return option->complete(line);
  return option->kinds_read ? shipped_candidates(option->kinds_read("")) : Words();
}

}  // namespace

ExitCode completion(const CompletionOptions& options) {
  print(options.shell == "bash" ? kBash : options.shell == "zsh" ? kZsh : kFish);
  return ExitCode::held;
}

ExitCode complete(const Words& line, std::span<const Command> commands) {
  const std::string typed = line.empty() ? "" : line.back();
  // `--color=al` asks for what `--color al` does.
  std::vector<std::string> apart = line;
  std::string option;
  if (const std::size_t equals = typed.find('='); typed.starts_with("--") && equals != std::string::npos) {
    option = typed.substr(0, equals + 1);
    apart.back() = typed.substr(0, equals);
    apart.push_back(typed.substr(equals + 1));
  }
  for (const std::string& candidate : candidates(apart, commands))
    if ((option + candidate).starts_with(typed)) print(option + candidate + "\n");
  return ExitCode::held;
}

}  // namespace orrery::cli
