#include "apps/cli/help/command_help.h"

#include <algorithm>
#include <sstream>

#include <fmt/format.h>

#include "apps/cli/command_line.h"
#include "apps/cli/dispatch/help_text.h"
#include "apps/cli/help/manual.h"
#include "apps/cli/table.h"
#include "base/text/words.h"

namespace orrery::cli {

namespace {

constexpr const char* kAbout =
    "Orrery simulates distributed-system patterns. A scenario defines the nodes, the faults and the expected results. "
    "The same scenario and seed give the same run on every machine.";

constexpr const char* kFirstSteps =
    R"(Start here:
  orrery list                                 the patterns, and a first scenario of each
  orrery run leader-election/first-election   one run, with its story and verdict
  orrery help COMMAND                         its options; `orrery help --all` has examples
  orrery help manual                          open the manual in a browser)";

// An example of a command that may be unavailable takes one line: available_examples() filters by line.
constexpr const char* kExamples =
    R"(To run and watch
  orrery run leader-election/leader-crash           a Raft failover: narration, results and verdict
  orrery run circuit-breaker/cascade                a slow database with and without a circuit breaker
  orrery run leader-election/first-election -v      every message of an election
  orrery gui                                        choose a scenario, play, pause and rewind
  orrery gui cqrs/my-own-order --view editor        edit a scenario beside its run

To look something up
  orrery describe saga                              a term, and the scenarios that show it
  orrery describe min.insync.replicas               Orrery's equivalent of a product's setting
  orrery list --search "consumer lag"               everything that matches these words
  orrery describe circuit-breaker                   an introduction to a pattern

To change settings and inject faults
  orrery run leader-election/leader-crash --seed 7 --set system.server.count=7
  orrery run leader-election/leader-crash --set 'faults.more={ at: 2.2s, crash: server-4 }'
  orrery run leader-election/hostile --seed 3       Raft under random faults
  orrery describe nemesis                           the settings of random fault injection

To run many times
  orrery explain ambassador/slow-replica            which fault did the harm, and which patterns help
  orrery weak-points composed/online-boutique       which failures spread further than they should
  orrery run leader-election/hostile --seeds 1..99  which seeds fail, and how to reproduce them
  orrery fuzz cqrs/write-and-publish --drop-faults --runs 25
                                                    find what breaks a design, as a small scenario
  orrery batch leader-election/leader-crash --vary system.server.count=3,5,7
                                                    compare values, with confidence intervals and a report
  orrery batch experiments/election-timeouts        repeat an experiment of the Raft paper
  orrery published                                  compare with all published results (minutes)

To record and inspect a run
  orrery run leader-election/leader-crash --trace run.orrery
  orrery why run.orrery became_leader               the causal chain of an event
  orrery state run.orrery --at 2.1s                 the state of every node at one time
  orrery log run.orrery --node server-4 --all       every message, timer and state change of a node
  orrery diff run.orrery other.orrery               where two runs diverge
  orrery replay bank.orrery 7 --at 12s              event sourcing: rebuild account 7 from its events
  orrery export run.orrery --to html -o run.html    one page that plays the run in any browser
  orrery describe run-file                          the SQLite tables of a run file

To learn and teach
  orrery list lessons                               guided lessons, with questions
  orrery gui lessons/sharding                       present or follow a lesson
  orrery export lessons --to html -o course         all lessons as pages for any browser
  orrery exercise circuit-breaker my-breaker        a programming task and its skeleton
  orrery grade circuit-breaker my-breaker           points for each stage

To write a scenario
  orrery import traces/hotrod -o hotrod.yaml        draft one from the traces of a real system
  orrery describe scenario                          the keys of a scenario file
  orrery describe raft                              a node kind and its settings
  orrery describe call                              call policies: timeout, retry, breaker and others
  orrery validate my-scenario.yaml                  every error, with its line and a suggestion
  orrery schema > orrery.schema.json                a JSON Schema for your editor
  orrery export circuit-breaker/cascade --call payments.database --to resilience4j
                                                    a call's policies as the real product's configuration

)"
    "Exit codes: 0 all held, 1 an expectation or invariant failed, 2 bad input or usage, 3 a bug in Orrery, 4 could "
    "not be decided.";

std::string available_examples() {
  const Words names = command_names();
  std::string text;
  std::istringstream lines(kExamples);
  for (std::string line; std::getline(lines, line);)
    if (!line.starts_with("  orrery ") || std::ranges::count(names, words(line)[1]) > 0) text += line + "\n";
  return text;
}

}  // namespace

Words command_names() {
  Words names;
  for (const Command& command : all_commands())
    if (command.why_unavailable.empty()) names.push_back(command.name);
  return names;
}

std::string program_help(std::span<const Command> commands, bool is_full) {
  return fmt::format("{}\nUsage: orrery COMMAND [ARGUMENT ...]\n{}\n{}{}", wrapped(kAbout, page().width, ""),
                     is_full ? "       orrery --help | --version\n" : "", commands_overview(commands, !is_full),
                     footer_text(is_full ? available_examples() : kFirstSteps));
}

ExitCode help(const HelpOptions& options) {
  const std::vector<Command> commands = all_commands();
  const auto command = std::ranges::find(commands, options.command, &Command::name);
  if (options.command.empty())
    print(program_help(commands, options.all));
  else if (options.command == "manual")
    open_manual();
  else if (command == commands.end())
    return refuse("help", unknown_command_text(options.command, commands));
  else if (!command->why_unavailable.empty())
    return refuse(command->name, command->why_unavailable);
  else
    print(command_help(*command));
  return ExitCode::held;
}

}  // namespace orrery::cli
