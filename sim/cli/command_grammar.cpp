#include "cli/command_grammar.h"

#include <memory>
#include <utility>

#include <fmt/format.h>

#include "cli/help_formatter.h"
#include "core/installation.h"

namespace orrery::cli {

namespace {

constexpr const char* kAbout =
    "Orrery runs patterns of distributed systems in a simulated world. A scenario says which nodes there are, what "
    "goes "
    "wrong and what is expected. One scenario and one seed give one result, on every machine.";

// Groups of commands, in the order in which the help shows them.
constexpr const char* kRunning = "Run and watch";
constexpr const char* kWriting = "Look up and write";
constexpr const char* kReading = "Look into a run that was kept";
constexpr const char* kMeasuring = "Test and measure";
constexpr const char* kShell = "Get help";

constexpr const char* kExamples =
    R"(To run and watch
  orrery run leader-election/leader-crash           a story, what came of it, and the verdict
  orrery run circuit-breaker/cascade                a slow database with and without a breaker
  orrery run ambassador/slow-replica                a proxy gives up on one try and asks another replica
  orrery run leader-election/first-election -v      every message of a first election
  orrery gui                                        the window: choose a scenario, watch, stop, go back
  orrery gui leader-election/leader-crash --view editor
                                                    its text beside it, to be changed and run again

To change and break
  orrery run leader-election/leader-crash --seed 7 --set system.server.count=7
  orrery run leader-election/leader-crash --set 'faults.more={ at: 2.2s, crash: server-4 }'
                                                    the same run with one more thing broken
  orrery run leader-election/hostile --seed 3       Raft under faults that are drawn at random
  orrery describe nemesis                           what is drawn, and how to draw more or less of it

To run many times
  orrery run leader-election/hostile --seeds 1..99  which seeds fail what, and how to see them again
  orrery run leader-election/hostile --seeds 1..99 --json > runs.jsonl
                                                    each run's figures, one JSON document a line
  orrery batch leader-election/leader-crash --vary system.server.count=3,5,7
                                                    which of them is better, and by how much: a page with
                                                    figures, and a table for your own statistics
  orrery batch experiments/election-timeouts        a figure of the Raft paper, drawn again
  orrery run experiments/m-m-c --set system.server.workers=8
                                                    another point of a published model; what is expected
                                                    of the latency is for the point that it ships with
  orrery published                                  elections, queues, backoff, hedges, breakers ... in
                                                    full, each beside its tolerance (minutes)

To keep a run and look into it
  orrery run leader-election/leader-crash --trace run.orrery
  orrery why run.orrery became_leader               what led to an event, from the first cause on
  orrery state run.orrery --at 2.1s                 what every node holds at a moment
  orrery replay run.orrery 7 --at 12s               how events made account 7 what it was then
  orrery log run.orrery --node server-4 --all       every message, timer and change, not the story alone
  orrery diff run.orrery other.orrery               where two runs part, and what that came to
  orrery export run.orrery --to html -o run.html    one page that plays the run in any browser; also
                                                    shiviz, perfetto, edn (for Jepsen), jsonl, csv, git
  orrery describe run-file                          its tables, for SQL

To write a scenario
  orrery list                                       every pattern, scenario, node kind, fault, metric ...
  orrery describe scenario                          what a file may hold, part by part
  orrery describe circuit-breaker                   a pattern, for somebody who has never heard of it
  orrery describe raft                              a kind of node, and what can be set
  orrery describe call                              every policy of a call, from cache to balance
  orrery validate my-scenario.yaml                  every mistake with its line and what was meant
  orrery schema > orrery.schema.json                for an editor that knows JSON Schema
  orrery export circuit-breaker/cascade --call payments.database --to resilience4j
                                                    a call's settings as the real system reads them
  source <(orrery completion bash)                  names, options and settings on the Tab key

)"
    "Exit codes: 0 all held, 1 an expectation or invariant failed, 2 bad input or usage, 3 a bug in Orrery, 4 could "
    "not be decided.";

constexpr const char* kRunExamples =
    "Examples:\n"
    "  orrery run leader-election/leader-crash\n"
    "  orrery run leader-election/leader-crash --set system.server.count=7\n"
    "  orrery run ./mine.yaml --until 2s --verbose\n"
    "  orrery run ./mine.yaml --seeds 1..300\n"
    "  orrery run - --as ./mine.yaml < draft.yaml\n"
    "  orrery run leader-election/leader-crash --json | jq .verdict\n"
    "\n"
    "--metrics: the metrics are of the whole run, its start before there was a first leader included; expectations say "
    "from when they count. \"Put to the test 9 times\" counts what could have broken an invariant: `orrery describe "
    "one-vote-per-term` says what.";

constexpr const char* kBatchExamples =
    "Examples:\n"
    "  orrery batch leader-election/leader-crash --vary system.server.election_timeout=75ms..150ms,150ms..300ms\n"
    "  orrery batch circuit-breaker/cascade --seeds 1..1000\n"
    "\n"
    "All levels run at the same seeds, so that their differences are told run by run. Whatever is finished is kept: "
    "the "
    "same command goes on where it was ended, and more seeds or levels add to what is there.";

constexpr const char* kGuiArguments =
    "Arguments: a scenario or a run file (neither: choose from the gallery), --seed N, --variant ID, --set "
    "PATH=VALUE, --seek TIME, --view NAME, --size WxH, --dark, --present, --screenshot FILE (write a picture "
    "and leave), --gif FILE --until TIME (write a film of a passage and leave); of a run file --compare RUN "
    "(another beside it).\n"
    "\n"
    "F1 lists every key, and explains the signs on the stage and the words under the pointer. "
    "Space plays and pauses, . and , step by one event, n "
    "and p go to the next and the last turn of the story, w tells why: going back and stepping are exact, because the "
    "run is. The wheel zooms, the ground can be drawn along, and so can nodes.\n"
    "\n"
    "Break it yourself: stop anywhere, choose a node and press x, or press c and draw a line through the "
    "network. The run is repeated with that fault at that moment, so that up to there it is the same, event "
    "for event. Each such run is a branch: k shows two of them side by side, with the moment at which they "
    "part and the metrics that differ, and Ctrl+B saves one as a scenario file.\n"
    "\n"
    "The editor (e) shows what `orrery validate` would say under the line that it is about, as one types. Ctrl+Space "
    "offers the keys and values that can stand at the cursor, F1 explains a word. Its knobs "
    "change the text, and undo takes back both. With \"Run when it is valid\" every pause in typing runs the draft "
    "from "
    "the moment that is shown; each such run is a branch, named by what was edited. A scenario whose first run fails "
    "can "
    "be opened in it all the same, with --view editor.\n"
    "\n"
    "In the classroom: F5 is for a projector and takes the keys of a remote, d is dark, b blanks, Ctrl and + "
    "enlarges all texts, m slows down where it matters.\n"
    "\n"
    "Examples:\n"
    "  orrery gui leader-election/leader-crash\n"
    "  orrery gui mine.yaml --view editor\n"
    "  orrery gui run.orrery --compare other.orrery\n"
    "  orrery gui run.orrery --seek 2.16s --screenshot election.png --size 1920x1080\n"
    "  orrery gui run.orrery --seek 1.9s --until 2.4s --gif crash.gif --view stage";

constexpr ScriptCommand kScriptCommands[] = {
    {"gui", "Open the window, on a scenario or a run file", kGuiArguments},
    {"test", "Build and run all tests, a hundred hostile seeds among them",
     "What follows is handed on to ctest, such as -R raft."},
    {"sweep", "Run hostile configurations, or all scenarios, at many seeds",
     "Arguments: SEEDS (1..1000), --jobs N (as many as there are processors), --show SEED (print the scenario that the "
     "seed draws, and run nothing). With the names of patterns, or all, their scenarios are run, at SEEDS (1..200)."},
    {"published", "Build and run the published experiments in full",
     "Arguments: --trials N (elections an experiment, 1000), --seed N (of the first trial), --set PATH=VALUE (one "
     "experiment of your own, repeatable; once they are built, --help lists the paths)."},
    {"bench", "Measure Orrery's speed against yardsticks that it carries",
     "What follows is handed on to the benchmark program, such as --benchmark_filter=phold."},
    {"setup", "Install everything that these need, and build the command", "It takes no arguments."},
};

}  // namespace

std::span<const ScriptCommand> script_commands() { return kScriptCommands; }

CommandGrammar::CommandGrammar() : app_(kAbout, "orrery") {
  app_.set_help_flag("-h,--help", "Say what there is, and leave");
  app_.set_version_flag("--version", fmt::format("orrery {}", program_version()), "Say the version, and leave");
  app_.footer(kExamples);
  app_.require_subcommand(0, 1);
  app_.formatter(std::make_shared<HelpFormatter>());
  // Whatever is left over is explained by us, with what was probably meant.
  app_.allow_extras();
  add_run();
  add_batch();
  add_list();
  add_describe();
  add_validate();
  add_schema();
  add_export();
  add_run_queries();
  add_script_commands();
  add_completion();
  add_help();
}

ColorChoice CommandGrammar::color() const {
  if (asked_.color_text == "always") return ColorChoice::always;
  return asked_.color_text == "never" ? ColorChoice::never : ColorChoice::automatic;
}

const CLI::App* CommandGrammar::command() const {
  const std::vector<CLI::App*> asked = app_.get_subcommands();
  return asked.empty() ? nullptr : asked.front();
}

CLI::App& CommandGrammar::add(const char* group, const std::string& name, const std::string& about,
                              std::function<ExitCode()> action) {
  CLI::App& command = *app_.add_subcommand(name, about);
  command.allow_extras();
  command.footer("");
  command.group(group);
  command.callback([this, action = std::move(action)] { action_ = action; });
  return command;
}

void CommandGrammar::add_run() {
  CLI::App& command = add(kRunning, "run", "Run a scenario and tell what happens", [this] {
    asked_.run.color = color();
    return run(asked_.run);
  });
  command
      .add_option("scenario", asked_.run.scenario,
                  "A scenario's name (pattern/name, see `orrery list`), a file, or - for what standard input brings")
      ->required();
  command
      .add_option("--as", asked_.run.as,
                  "Of -: run it as if it stood in this file, from which its relative names start and which need not be "
                  "there")
      ->type_name("FILE");
  command.add_option("--seed", asked_.seed_text, "Which chances to draw; the same seed gives the same run (default 1)")
      ->type_name("N");
  command
      .add_option("--seeds", asked_.run.seeds,
                  "Run this seed or every one of these, such as 1..300, and tell only which of them failed")
      ->type_name("A..B");
  command.add_option("--jobs", asked_.jobs_text, "With --seeds: runs at a time (as many as there are processors)")
      ->type_name("N");
  command.add_option("--variant", asked_.run.variant, "Run this variant alone; without it all of them, side by side")
      ->type_name("ID");
  command
      .add_option("--set", asked_.run.set,
                  "Change a value of the scenario, such as system.server.count=7, or add a fault, such as "
                  "'faults.more={ at: 2.5s, crash: server-1 }'; may be repeated")
      ->type_name("PATH=VALUE")
      ->expected(1)
      ->take_all();
  command.add_option("--until", asked_.run.until, "End the run at this time, such as 2.5s")->type_name("TIME");
  command
      .add_option("--trace", asked_.run.trace,
                  "Keep everything that happens in this run file, for the window, `log`, `why`, `state` and `diff`")
      ->type_name("FILE");
  command.add_flag("--json", asked_.run.json,
                   "Print the result as one JSON document and nothing else; with --seeds a document a line, "
                   "one for each run");
  command.add_flag("-q,--quiet", asked_.run.quiet,
                   "Print the verdict and the fingerprint alone, and what did not hold");
  command.add_flag("--metrics", asked_.run.metrics,
                   "End with every figure and invariant, not only with what the scenario is about; with --quiet these "
                   "alone");
  command.add_flag("-v,--verbose", asked_.run.verbose, "Tell every message, timer and change of state");
  command.add_option("--color", asked_.color_text, "Colour: auto (on a terminal), always or never")->type_name("WHEN");
  command.footer(kRunExamples);
}

void CommandGrammar::add_batch() {
  CLI::App& command = add(kRunning, "batch", "Compare levels of a setting over many seeds", [this] {
    asked_.batch.color = color();
    return batch(asked_.batch);
  });
  command
      .add_option("what", asked_.batch.experiment,
                  "A scenario or an experiment: its name (see `orrery list`) or its file")
      ->required();
  const auto several = [&](const char* name, std::vector<std::string>& into, const char* about, const char* type) {
    command.add_option(name, into, about)->type_name(type)->expected(1)->take_all();
  };
  several(
      "--vary", asked_.batch.vary,
      "The levels: values of a setting, such as system.server.count=3,5,7 or 'system.server.count=3 to 9 by 2'; may "
      "be repeated, for every combination. Without it the scenario's variants are compared",
      "PATH=VALUE,...");
  command
      .add_option("--seeds", asked_.batch.seeds,
                  "Run every level at each of these seeds (1..100, or what the experiment says)")
      ->type_name("A..B");
  several("--measure", asked_.batch.measures,
          "What is measured of every run, such as 'p99 latency of client during 3s..10s as delay', where delay is what "
          "the report calls it; may be repeated. Without it the figures of the scenario's own result",
          "FIGURE");
  several("--set", asked_.batch.set, "Change a value of the scenario at every level; may be repeated", "PATH=VALUE");
  command.add_option("--variant", asked_.batch.variant, "Of the scenario's variants this one alone")->type_name("ID");
  command
      .add_option("--jobs", asked_.jobs_text,
                  "Runs at a time (as many as there are processors); with --launcher the tasks that share them (16)")
      ->type_name("N");
  command
      .add_option("--launcher", asked_.batch.launcher,
                  "slurm: let a job array run everything, and gather it; what is lost on the way is submitted again")
      ->type_name("NAME");
  command.add_option("--part", asked_.batch.part, "Run this part alone, such as 2/8, into a folder that --out names")
      ->type_name("K/N");
  several("--merge", asked_.batch.merge, "Take over the results of parts from this folder; may be repeated", "DIR");
  command.add_flag(
      "--json", asked_.batch.json,
      "Print the levels and measures, and then each run as soon as it is over, as JSON documents a line, and "
      "nothing else");
  command.add_flag("-q,--quiet", asked_.batch.quiet, "Print the answers alone, and what went wrong");
  command.add_option("--out", asked_.batch.out, "The folder of the results (results/NAME)")->type_name("DIR");
  command.add_option("--color", asked_.color_text, "Colour: auto (on a terminal), always or never")->type_name("WHEN");
  command.footer(kBatchExamples);

  CLI::App& rerun_one = add(kRunning, "rerun", "Run one run of a batch again, exactly as it was", [this] {
    asked_.rerun.run.color = color();
    return rerun(asked_.rerun);
  });
  rerun_one.add_option("results", asked_.rerun.results, "The folder of the results, such as results/leader-crash")
      ->required();
  rerun_one.add_option("--seed", asked_.seed_text, "Which run (1)")->type_name("N");
  rerun_one
      .add_option("--level", asked_.rerun.level, "Of which level, by its name in the table; not needed of one alone")
      ->type_name("NAME");
  rerun_one.add_option("--trace", asked_.rerun.run.trace, "Keep everything that happens in this run file")
      ->type_name("FILE");
  rerun_one.add_flag("-q,--quiet", asked_.rerun.run.quiet, "Print the verdict and the fingerprint alone");
  rerun_one.add_option("--color", asked_.color_text, "Colour: auto (on a terminal), always or never")
      ->type_name("WHEN");
}

void CommandGrammar::add_list() {
  CLI::App& command =
      add(kWriting, "list", "List scenarios, node kinds, faults, metrics and everything else that has a name",
          [this] { return list(asked_.word); });
  command.add_option("what", asked_.word, fmt::format("One of these alone: {}", fmt::join(list_topics(), ", ")));
}

void CommandGrammar::add_describe() {
  CLI::App& command = add(kWriting, "describe", "Explain a pattern, scenario, node kind, fault, metric or checker",
                          [this] { return describe(asked_.word, asked_.drawn_seed); });
  command.add_option("name", asked_.word, "A name that `orrery list` shows, or a scenario file")->required();
  command.add_option("--seed", asked_.drawn_seed_text, "Of a scenario: also what its nemesis draws for this seed")
      ->type_name("N");
}

void CommandGrammar::add_validate() {
  CLI::App& command = add(kWriting, "validate", "Check scenario files and name every mistake in them",
                          [this] { return validate(asked_.words); });
  command.add_option("file", asked_.words, "A file, or the name of a scenario; may be several")->required();
}

void CommandGrammar::add_schema() {
  CLI::App& command =
      add(kWriting, "schema", "Print the JSON Schema of scenario files, or of experiment files, for editors",
          [this] { return schema(asked_.word); });
  command.add_option("of", asked_.word, "scenario (without it) or experiment");
}

void CommandGrammar::add_export() {
  CLI::App& command =
      add(kReading, "export", "Write a run, or the settings of a call, as a file that another tool reads", [this] {
        return asks_for_settings(asked_.exported) ? export_settings(asked_.exported) : export_run(asked_.exported);
      });
  command.add_option("what", asked_.exported.scenario, "A run file; with --call a scenario's name or file")->required();
  command
      .add_option("--to", asked_.exported.to,
                  fmt::format("Of a run: {}; of a call's settings: resilience4j, envoy, nginx",
                              fmt::join(run_format_names(), ", ")))
      ->type_name("FORMAT")
      ->required();
  command.add_option("-o,--output", asked_.exported.output, "The file to write (standard output)")->type_name("FILE");
  command.add_option("--since", asked_.exported.since, "Of a run: from this time on, such as 2s")->type_name("TIME");
  command.add_option("--until", asked_.exported.until, "Of a run: up to this time")->type_name("TIME");
  command.add_option("--call", asked_.exported.call, "Which call: the group that calls and the group that is called")
      ->type_name("CALLER.TARGET");
  command.add_option("--variant", asked_.exported.variant, "Of this variant of the scenario")->type_name("ID");
  command.add_option("--set", asked_.exported.set, "Change a value of the scenario first; may be repeated")
      ->type_name("PATH=VALUE")
      ->expected(1)
      ->take_all();
}

void CommandGrammar::add_run_queries() {
  const auto add_color = [this](CLI::App& command) {
    command.add_option("--color", asked_.color_text, "Colour: auto (on a terminal), always or never")
        ->type_name("WHEN");
  };
  CLI::App& log = add(kReading, "log", "Tell what a run file holds: the story, or every event", [this] {
    asked_.log.color = color();
    return cli::log(asked_.log);
  });
  log.add_option("run", asked_.log.run, "A run file, written by `orrery run --trace`")->required();
  log.add_option("--from", asked_.log.from, "From this time of the run on, such as 2s")->type_name("TIME");
  log.add_option("--to", asked_.log.to, "Up to this time of the run")->type_name("TIME");
  log.add_option("--node", asked_.log.node, "What happens at this node, or comes from it")->type_name("NODE");
  log.add_option("--kind", asked_.log.kind, "Events of one kind, such as delivered, timer_fired, state")
      ->type_name("KIND");
  log.add_option("--name", asked_.log.name, "Events of one name: a message, timer, field, domain event")
      ->type_name("NAME");
  log.add_option("--search", asked_.log.search, "Sentences with this text in them")->type_name("TEXT");
  log.add_flag("--all", asked_.log.all, "Every message, timer and change of state, not the story alone");
  log.add_option("--limit", asked_.limit_text, "At most so many lines (1000)")->type_name("N");
  log.add_flag("--json", asked_.log.json, "One JSON object a line");
  add_color(log);

  CLI::App& why = add(kReading, "why", "Tell what led to an event of a run file, from the first cause on", [this] {
    asked_.why.color = color();
    return cli::why(asked_.why);
  });
  why.add_option("run", asked_.why.run, "A run file")->required();
  why.add_option("event", asked_.why.event, "Its number, or a name: became_leader, crashed, became_leader@server-2")
      ->required();
  why.add_option("--at", asked_.why.at, "Of a name: the last such event up to this time")->type_name("TIME");
  add_color(why);

  CLI::App& state = add(kReading, "state", "Tell the state of every node of a run file at one moment", [this] {
    asked_.state.color = color();
    return cli::state(asked_.state);
  });
  state.add_option("run", asked_.state.run, "A run file")->required();
  state.add_option("node", asked_.state.node, "This node alone");
  state.add_option("--at", asked_.state.at, "The time (the end)")->type_name("TIME");
  state.add_flag("--json", asked_.state.json, "One JSON document");
  add_color(state);

  CLI::App& replay = add(kReading, "replay", "Tell how the events of a store made an entity what it was", [this] {
    asked_.replay.color = color();
    return cli::replay(asked_.replay);
  });
  replay.add_option("run", asked_.replay.run, "A run file")->required();
  replay.add_option("entity", asked_.replay.stream, "The number of an account, an order; without it a line for each");
  replay.add_option("--at", asked_.replay.at, "As it was at this time (the end)")->type_name("TIME");
  replay.add_option("--position", asked_.replay.position, "As it was with the event at this position of the log")
      ->type_name("NUMBER");
  replay.add_option("--without", asked_.replay.without, "Beside it, had this version never been written")
      ->type_name("VERSION");
  replay.add_option("--change", asked_.replay.change, "Beside it, had this version another value")
      ->type_name("VERSION=VALUE");
  replay.add_option("--store", asked_.replay.store, "The event store (the first)")->type_name("NODE");
  replay.add_flag("--json", asked_.replay.json, "One JSON document");
  add_color(replay);

  CLI::App& diff =
      add(kReading, "diff", "Tell where two run files part, what followed, and which metrics differ", [this] {
        asked_.diff.color = color();
        return cli::diff(asked_.diff);
      });
  diff.add_option("a", asked_.diff.a, "A run file")->required();
  diff.add_option("b", asked_.diff.b, "Another")->required();
  add_color(diff);
  diff.footer("Exit codes: 0 the runs are the same, 1 they differ, 2 a file cannot be read.");
}

void CommandGrammar::add_script_commands() {
  for (const ScriptCommand& one : kScriptCommands) {
    const std::string name = one.name;
    CLI::App& command = add(name == "gui" ? kRunning : kMeasuring, name, one.about, [this, name] {
      if (name == "bench") return bench(asked_.words);
      if (name == "gui") return gui(asked_.words);
      complain("this command builds what it needs: the script ./orrery of the source tree carries it out", name);
      return ExitCode::bad_input;
    });
    command.footer(one.arguments);
    command.prefix_command();
  }
}

void CommandGrammar::add_completion() {
  CLI::App& command =
      add(kShell, "completion", "Print the completion script of a shell", [this] { return completion(asked_.word); });
  command.add_option("shell", asked_.word, "bash, zsh or fish")->required();
  command.footer(
      "Examples:\n"
      "  source <(orrery completion bash)\n"
      "  orrery completion fish > ~/.config/fish/completions/orrery.fish");
}

void CommandGrammar::add_help() {
  CLI::App& command =
      add(kShell, "help", "Say what there is, or what a command does", [this] { return help(asked_.word); });
  command.add_option("command", asked_.word, "The command to be explained");
}

}  // namespace orrery::cli
