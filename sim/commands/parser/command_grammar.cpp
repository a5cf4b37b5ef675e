#include "commands/parser/command_grammar.h"

#include <algorithm>
#include <memory>
#include <sstream>
#include <utility>

#include <fmt/format.h>

#include "commands/parser/help_footers.h"
#include "commands/parser/help_formatter.h"
#include "commands/parser/tools.h"
#include "export/catalog.h"
#include "input/installation.h"
#include "text/words.h"

namespace orrery::cli {

namespace {

constexpr const char* kAbout =
    "Orrery simulates distributed-system patterns. A scenario defines the nodes, the faults and the expected results. "
    "The same scenario and seed give the same run on every machine.";

// Groups of commands, in the order in which the help shows them.
constexpr const char* kRunning = "Run and watch";
constexpr const char* kWriting = "Look up and write";
constexpr const char* kReading = "Inspect a recorded run";

constexpr ScriptCommand kScriptCommands[] = {
    {"gui", "Open a scenario, a lesson or a run file in the window", kGuiArguments},
    {"site", "Build Orrery for the browser, as static files",
     "They are written to build/site. Arguments: DIR (a folder that receives a copy), --serve (preview the site on "
     "this machine)."},
    {"install", "Build and install the command, the window and the scenarios",
     "Arguments: --prefix DIR (default ~/.local), --no-gui (the command line only, without Qt), --pgo (profile-guided "
     "optimisation: a longer build and faster runs), --site (also build for the browser, which course sites need)."},
    {"package", "Build the Debian packages and the portable archive",
     "They are written to build/packages. Arguments: --pgo and --site, as for install."},
    {"test", "Build and run the tests, or those of one folder",
     "Arguments: FOLDER (below tests, such as patterns/sharding), --all, and options for ctest, such as -R raft. "
     "Without any, it omits the slow and long tests."},
    {"lint", "Lint and type-check the source files",
     "Arguments: FILE... (default: those that changed since the last release), or --all (all that are not exempt)."},
    {"sweep", "Run random configurations, or shipped scenarios, at many seeds",
     "Arguments: SEEDS (default 1..1000), --jobs N (default: one per processor), --show SEED (only print the scenario "
     "that the seed generates), --out DIR (for the scenario file of each finding; default sweep-findings). With "
     "`ledger`, it checks the count of lost writes against a final read. With pattern "
     "names, or all, it runs their scenarios at SEEDS (default 1..200); --no-aims then fails only for a wrong result, "
     "and not for a missed bound."},
    {"published", "Repeat published experiments and compare the results",
     "Arguments: --only PART, --trials N (elections per experiment), --seed N (first seed), --set PATH=VALUE (a custom "
     "election experiment; repeatable). Once the program is built, --help lists the parts and paths."},
    {"measured", "Compare predictions with measurements of real systems",
     "Arguments: CASE... (default: all), --write (update the stored results)."},
    {"differential", "Compare with real products at random settings", "Arguments: STEP. Its --help lists the steps."},
    {"bench", "Run the benchmarks", "Arguments are passed to Google Benchmark, such as --benchmark_filter=phold."},
    {"pictures", "Retake the pictures of the manual", "Arguments: FILE... (default: all files in docs/pictures)."},
    {"setup", "Install the build dependencies and build the command", "It takes no arguments."},
};

constexpr std::string_view kNeedsSources = "this command needs the source tree: run it there with ./orrery";

std::string available_examples() {
  std::string text;
  std::istringstream lines(kExamples);
  for (std::string line; std::getline(lines, line);)
    if (!line.starts_with("  orrery ") || why_unavailable(words(line)[1]).empty()) text += line + "\n";
  return text;
}

void add_trace_options(CLI::App& command, RunOptions& options) {
  CLI::Option* trace =
      command.add_option("--trace", options.trace,
                         "Record every event in this run file, for the window, `log`, `why`, `state` and `diff`");
  trace->type_name("FILE");
  command.add_flag("--packed", options.is_packed, "Write that file faster and smaller; SQL cannot read its events")
      ->needs(trace);
}

}  // namespace

std::string_view why_unavailable(std::string_view command) {
  if (!is_installed()) return {};
  if (std::error_code error; command == "gui")
    return std::filesystem::exists(window_program(), error)
               ? ""
               : "the window is not installed: install the package orrery-gui, or run ./orrery install in a clone";
  for (const ScriptCommand& known : kScriptCommands)
    if (known.name == command) return kNeedsSources;
  return {};
}

CommandGrammar::CommandGrammar() : app_(kAbout, "orrery") {
  app_.set_help_flag("-h,--help", "Print this help and exit");
  app_.set_version_flag("--version", fmt::format("orrery {}", program_version()),
                        "Print the version and commit, and exit");
  app_.footer(kFirstSteps);
  app_.require_subcommand(0, 1);
  app_.formatter(std::make_shared<HelpFormatter>());
  // Whatever is left over is explained by us, with what was probably meant.
  app_.allow_extras();
  add_run();
  add_explain();
  add_weak_points();
  add_batch();
  add_fuzz(kRunning);
  add_list();
  add_describe();
  add_import();
  add_validate();
  add_schema();
  add_export();
  add_run_queries();
  add_exercises();
  add_script_commands();
  add_completion();
  add_help();
  add_node_options();
}

std::string CommandGrammar::full_help() const {
  return HelpFormatter().make_full_help(&app_, app_.get_name(), available_examples());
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

void CommandGrammar::add_scenario_options(CLI::App& command) {
  command
      .add_option("scenario", asked_.run.scenario,
                  "A scenario id (pattern/name, see `orrery list`), a file, or - for standard input")
      ->required();
  command
      .add_option("--as", asked_.run.as, "File name to assume for standard input; relative paths are resolved from it")
      ->type_name("FILE");
  command
      .add_option("--seed", asked_.seed_text,
                  "Random seed; the same seed gives the same run (default: the scenario's, or 1)")
      ->type_name("N");
  command
      .add_option("--set", asked_.run.set,
                  "Change a value of the scenario, such as system.server.count=7, or add a group, a call or a fault, such as "
                  "'faults.more={ at: 2.5s, crash: server-1 }'; may be repeated")
      ->type_name("PATH=VALUE")
      ->expected(1)
      ->take_all();
}

void CommandGrammar::add_run() {
  CLI::App& command = add(kRunning, "run", "Run a scenario and print its story and results", [this] {
    asked_.run.color = color();
    return asked_.run.needs_gate() ? tools().run_gate(asked_.run) : run(asked_.run);
  });
  add_scenario_options(command);
  command.add_option("more", asked_.run.more_scenarios, "More scenarios; each then gets a short summary");
  command
      .add_option("--seeds", asked_.run.seeds, "Run many seeds, such as 1..300 or 1,5,9, and report which ones fail")
      ->type_name("A..B");
  command.add_option("--jobs", asked_.jobs_text, "Maximum number of parallel runs (default: one per processor)")
      ->type_name("N");
  command.add_option("--variant", asked_.run.variant, "Run only this variant (default: all variants, side by side)")
      ->type_name("ID");
  command.add_option("--until", asked_.run.until, "End the run at this time, such as 2.5s")->type_name("TIME");
  add_trace_options(command, asked_.run);
  command
      .add_option("--measure", asked_.run.measures,
                  "Also report this metric, such as 'p95 latency of client during 3s..10s as delay'; may be repeated")
      ->type_name("FIGURE")
      ->expected(1)
      ->allow_extra_args(false)
      ->take_all();
  command.add_option("--junit", asked_.run.junit, "Write each expectation and invariant to this JUnit XML file")
      ->type_name("FILE");
  command.add_flag("--json", asked_.run.json, "Print the result as JSON; with --seeds or several scenarios, JSON Lines");
  command.add_flag("-q,--quiet", asked_.run.quiet,
                   "Print only the verdict, the fingerprint and the checks that did not hold");
  command.add_flag("--metrics", asked_.run.metrics,
                   "Print the main metrics and all invariants; with --quiet, omit the story");
  command.add_flag("--narration", asked_.run.narration, "Print the whole narration of every variant");
  command.add_flag("-v,--verbose", asked_.run.verbose, "Print every message, timer and state change");
  command.add_option("--color", asked_.color_text, "Colour: auto (on a terminal), always or never")->type_name("WHEN");
  command.footer(kRunExamples);
}

void CommandGrammar::add_explain() {
  CLI::App& command =
      add(kRunning, "explain", "Find the causes of what went wrong, and remedies, by rerunning", [this] {
        asked_.run.color = color();
        return tools().explain(asked_.run, asked_.explain);
      });
  add_scenario_options(command);
  command
      .add_option("--variant", asked_.run.variant,
                  "Variant to explain (default: the first in which something goes wrong)")
      ->type_name("ID");
  command.add_option("--runs", asked_.explain.runs_text, "Maximum number of runs (default 200)")->type_name("N");
  command.add_option("--jobs", asked_.jobs_text, "Number of parallel runs (default: one per processor)")
      ->type_name("N");
  command.add_flag("--causes-only", asked_.explain.causes_only, "Find only the causes, which takes far fewer runs");
  command.add_flag("--all", asked_.explain.all, "Print every finding, the lessons and the changes that did not help");
  command.add_option("--apply", asked_.explain.apply_text, "Write the scenario with remedy N, and print the difference")
      ->type_name("N");
  command.add_option("-o,--output,--out", asked_.explain.output, "File for the scenario that --apply writes")
      ->type_name("FILE");
  command.add_flag("--json", asked_.run.json, "Print the explanation as JSON");
  command.add_flag("--progress", asked_.explain.progress,
                   "Write progress to standard error as JSON Lines, several times a second");
  command.add_option("--color", asked_.color_text, "Colour: auto (on a terminal), always or never")->type_name("WHEN");
  command.footer(kExplainExamples);
}

void CommandGrammar::add_weak_points() {
  CLI::App& command = add(kRunning, "weak-points", "Try crashes, hangs and overload on every group", [this] {
    asked_.run.color = color();
    return tools().weak_points(asked_.run, asked_.all, asked_.progress);
  });
  add_scenario_options(command);
  command.add_option("--variant", asked_.run.variant, "Variant to examine (default: the first)")->type_name("ID");
  command.add_option("--jobs", asked_.jobs_text, "Number of parallel runs (default: one per processor)")
      ->type_name("N");
  command.add_flag("--all", asked_.all, "Print the whole matrix, and each fault's operations, recovery and command");
  command.add_flag("--json", asked_.run.json, "Print the whole report as JSON");
  command.add_flag("--progress", asked_.progress,
                   "Write the report so far to standard error as JSON Lines, several times a second");
  command.add_option("--color", asked_.color_text, "Colour: auto (on a terminal), always or never")->type_name("WHEN");
  command.footer(kWeakPointsExamples);
}

void CommandGrammar::add_batch() {
  CLI::App& command = add(kRunning, "batch", "Compare values of a setting over many seeds", [this] {
    asked_.batch.color = color();
    return tools().batch(asked_.batch);
  });
  command
      .add_option("what", asked_.batch.experiment,
                  "A scenario or an experiment: its name (see `orrery list`) or its file")
      ->required();
  const auto several = [&](const char* name, std::vector<std::string>& into, const char* about, const char* type) {
    command.add_option(name, into, about)->type_name(type)->expected(1)->take_all();
  };
  several("--vary", asked_.batch.vary,
          "Values to compare, such as system.server.count=3,5,7 or 'system.server.count=3 to 9 by 2'; repeat it for "
          "all combinations (default: the scenario's variants)",
          "PATH=VALUE,...");
  command
      .add_option("--seeds", asked_.batch.seeds,
                  "Seeds for every level, such as 1..300 or 1,5,9 (default: the experiment's, or 1..100). With an "
                  "objective, they confirm the finalists, as far as the budget allows")
      ->type_name("A..B");
  several("--measure", asked_.batch.measures,
          "Metric to record, such as 'p99 latency of client during 3s..10s as delay', where delay is its report label; "
          "may be repeated (default: the metrics in the scenario's result)",
          "FIGURE");
  several("--histogram", asked_.batch.histograms,
          "Keep each run's distribution of a metric, such as 'latency of client', and plot its CDF and tail; "
          "may be repeated",
          "METRIC");
  several("--target", asked_.batch.target,
          "Condition that a level must meet, written like an expectation: '{ metric: latency, stat: p99, of: client, "
          "at_most: 200ms }'; may be repeated",
          "CONDITION");
  command
      .add_option(
          "--find", asked_.batch.find,
          "Search the values of --vary for the largest or smallest that meets the target, instead of running them all")
      ->check(CLI::IsMember({"largest", "smallest"}).description(""))
      ->type_name("largest|smallest");
  command.add_flag("--require-target", asked_.batch.requires_target,
                   "Fail unless every level, or the answer of a search, meets the target");
  command.add_option("--junit", asked_.batch.junit, "Write the target and the other checks to this JUnit XML file")
      ->type_name("FILE");
  several("--minimise,--minimize", asked_.batch.minimise,
          "Search the combinations of --vary for the lowest value that meets the target: of a measure, a varied "
          "setting, or a cost such as 'system.web.count + 3 * system.db.count'. Two objectives give a Pareto front",
          "MEASURE");
  several("--maximise,--maximize", asked_.batch.maximise, "Like --minimise, but for the highest value", "MEASURE");
  command.add_option("--budget", asked_.batch.budget, "The most runs that an objective may use (default 500)")
      ->type_name("RUNS");
  command.add_option("--every", asked_.batch.every, "Also plot each measure over time, in windows of this length")
      ->type_name("DURATION");
  command.add_option("--baseline", asked_.batch.baseline, "Level to compare the others with (default: the first)")
      ->type_name("LEVEL");
  several("--set", asked_.batch.set, "Change a value of the scenario at every level; may be repeated", "PATH=VALUE");
  command.add_option("--variant", asked_.batch.variant, "Run only this variant of the scenario")->type_name("ID");
  command.add_option("--as", asked_.batch.as, "File name to assume for the scenario; relative paths are resolved from it")
      ->type_name("FILE");
  command
      .add_option(
          "--jobs", asked_.jobs_text,
          "Number of parallel runs (default: one per processor); with --launcher, number of array tasks (default 16)")
      ->type_name("N");
  command
      .add_option("--launcher", asked_.batch.launcher,
                  "slurm: run the batch as a job array, merge the results and resubmit lost runs")
      ->type_name("NAME");
  add_cpus_per_task(command);
  command.add_option("--part", asked_.batch.part, "Run only part K of N, such as 2/8, into the folder given by --out")
      ->type_name("K/N");
  several("--merge", asked_.batch.merge, "Merge the results of parts from this folder; may be repeated", "DIR");
  command.add_flag("--json", asked_.batch.json,
                   "Print JSON Lines: first the levels and measures, then each run as it finishes; the last has the "
                   "answer to any target");
  command.add_flag("-q,--quiet", asked_.batch.quiet, "Print only the conclusions and failures");
  command.add_option("-o,--out,--output", asked_.batch.out, "Results folder (default results/NAME)")->type_name("DIR");
  command.add_option("--color", asked_.color_text, "Colour: auto (on a terminal), always or never")->type_name("WHEN");
  command.footer(kBatchExamples);

  CLI::App& rerun_one = add(kRunning, "rerun", "Reproduce one run of a batch", [this] {
    asked_.rerun.run.color = color();
    return tools().rerun(asked_.rerun);
  });
  rerun_one.add_option("results", asked_.rerun.results, "The folder of the results, such as results/leader-crash")
      ->required();
  rerun_one.add_option("--seed", asked_.seed_text, "Seed of the run (default 1)")->type_name("N");
  rerun_one
      .add_option("--level", asked_.rerun.level,
                  "Level of the run, as named in the results table; optional if there is only one")
      ->type_name("NAME");
  add_trace_options(rerun_one, asked_.rerun.run);
  rerun_one.add_flag("--json", asked_.rerun.run.json, "Print the result as JSON");
  rerun_one.add_flag("-q,--quiet", asked_.rerun.run.quiet,
                     "Print only the verdict, the fingerprint and the checks that did not hold");
  rerun_one.add_option("--color", asked_.color_text, "Colour: auto (on a terminal), always or never")
      ->type_name("WHEN");
}

void CommandGrammar::add_cpus_per_task(CLI::App& command) {
  command
      .add_option("--cpus-per-task", asked_.cpus_per_task_text,
                  "With --launcher: processors to request for each array task, which makes one run at a time on each")
      ->type_name("N");
}

void CommandGrammar::add_list() {
  CLI::App& command = add(kWriting, "list", "List or search patterns, scenarios, lessons, terms and settings", [this] {
    return list({asked_.word, fmt::format("{}", fmt::join(asked_.words, " ")), asked_.all, asked_.json});
  });
  command.add_option("what", asked_.word, fmt::format("List only one category: {}", fmt::join(list_topics(), ", ")));
  command.add_option("--search", asked_.words, "List only what matches these words: terms, products or their settings")
      ->type_name("WORDS");
  command.add_flag("--all", asked_.all, "List the main categories in full");
  command.add_flag("--json", asked_.json, "Print one JSON document");
}

void CommandGrammar::add_describe() {
  CLI::App& command =
      add(kWriting, "describe", "Explain a term, pattern, scenario, node kind, setting or metric",
          [this] { return describe(fmt::format("{}", fmt::join(asked_.words, " ")), asked_.drawn_seed); });
  command
      .add_option("name", asked_.words,
                  "A term, a name that `orrery list` shows, or a scenario, experiment, lesson, exercise or challenge")
      ->required();
  command
      .add_option("--seed", asked_.drawn_seed_text,
                  "For a scenario, also list the random faults that this seed generates; for a lesson, its seed")
      ->type_name("N");
}

void CommandGrammar::add_validate() {
  CLI::App& command = add(kWriting, "validate", "Check scenarios, experiments, lessons, exercises and challenges",
                          [this] { return validate(asked_.words, asked_.run.seeds, asked_.json); });
  command.add_option("file", asked_.words, "One or more files or ids, or a folder of lessons")->required();
  command.add_option("--seeds", asked_.run.seeds, "Seeds for lessons (default 1), or further seeds for a challenge's solutions")
      ->type_name("A..B");
  command.add_flag("--json", asked_.json, "Print one JSON document, with the errors and warnings of each file");
}

void CommandGrammar::add_import() {
  ImportOptions& options = asked_.imported;
  CLI::App& command = add(kWriting, "import", "Draft a scenario from OpenTelemetry, Jaeger or Zipkin traces", [this] {
    asked_.imported.color = color();
    return tools().import_traces(asked_.imported);
  });
  command.add_option("traces", options.traces, "Trace files in JSON, also gzipped, or folders; - is standard input")
      ->required();
  command.add_option("-o,--output,--out", options.output, "New file for the draft (default: print only the report)")
      ->type_name("FILE");
  command.add_flag("--json", options.json, "Print the report and the draft as JSON");
  command.add_flag("--progress", options.progress,
                   "Write progress to standard error as JSON Lines, several times a second");
  command.add_option("--color", asked_.color_text, "Colour: auto (on a terminal), always or never")->type_name("WHEN");
  command.footer(kImportExamples);
}

void CommandGrammar::add_schema() {
  CLI::App& command = add(kWriting, "schema", "Print the JSON Schema of a file format, for editors",
                          [this] { return schema(asked_.word); });
  command.add_option("of", asked_.word, "scenario (default), experiment, lesson, exercise, challenge or course");
}

void CommandGrammar::add_export() {
  CLI::App& command = add(kReading, "export", "Export a run, lessons, a course site or a call's policies",
                          [this] { return tools().export_any(asked_.exported, asked_.run.seeds); });
  command
      .add_option("what", asked_.exported.scenario,
                  "A run file, a lesson, a folder of lessons or a course file; with --call, --to html or --to otlp "
                  "also a scenario's name or file")
      ->required();
  command.add_option("runs", asked_.exported.more_runs, "With --to html or svg: further run files to compare");
  command.add_flag("--all-events", asked_.exported.all_events, "With --to html: store every event, also of a long run");
  command.add_flag("--all-variants", asked_.exported.all_variants,
                   "With --to html or svg: also run the other variants of the run's scenario");
  command
      .add_option(
          "--to", asked_.exported.to,
          fmt::format(
              "Output format. For a run: {}. For a lesson: html, gift, runs. For a course file: site. For a call: {}",
              fmt::join(run_format_names(), ", "), fmt::join(kSettingsFormatNames, ", ")))
      ->type_name("FORMAT")
      ->required();
  command
      .add_option("-o,--output,--out", asked_.exported.output,
                  "Output file (default: standard output); for a course, a folder")
      ->type_name("FILE");
  command
      .add_option("--seed,--seeds", asked_.run.seeds,
                  "The seed of a lesson, or with --to otlp of a scenario (default 1); for gift, a range such as 1..10")
      ->type_name("N");
  command.add_option("--since,--from", asked_.exported.since, "Export the run from this time, such as 2s")
      ->type_name("TIME");
  command.add_option("--until", asked_.exported.until, "Export the run up to this time")->type_name("TIME");
  command.add_option("--at", asked_.exported.at, "With --to svg: the time to draw, such as 2s (default: the end)")
      ->type_name("TIME");
  command
      .add_option("--start", asked_.exported.start,
                  "With --to otlp: when the run starts, such as 2026-03-01T12:00:00Z; `recent` makes it end now")
      ->type_name("DATE");
  command
      .add_option("--call", asked_.exported.call,
                  "The call whose policies are exported: calling group and called group")
      ->type_name("CALLER.TARGET");
  command.add_option("--variant", asked_.exported.variant, "Use this variant of the scenario")->type_name("ID");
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
  CLI::App& log = add(kReading, "log", "Print the story or the events of a run file", [this] {
    asked_.log.color = color();
    return cli::log(asked_.log);
  });
  log.add_option("run", asked_.log.run, "A run file, written by `orrery run --trace`")->required();
  log.add_option("--since,--from", asked_.log.from, "Start at this simulated time, such as 2s")->type_name("TIME");
  log.add_option("--until,--to", asked_.log.to, "Stop at this simulated time")->type_name("TIME");
  log.add_option("--node", asked_.log.node, "Only events at this node and messages from it")->type_name("NODE");
  log.add_option("--kind", asked_.log.kind, "Only events of this kind, such as delivered, timer_fired or state")
      ->type_name("KIND");
  log.add_option("--name", asked_.log.name, "Only the message, timer, field or domain event with this name")
      ->type_name("NAME");
  log.add_option("--search", asked_.log.search, "Only lines that contain this text")->type_name("TEXT");
  log.add_flag("--all", asked_.log.all, "Include every message, timer and state change");
  log.add_option("--limit", asked_.limit_text, "Maximum number of lines (default 1000)")->type_name("N");
  log.add_flag("--json", asked_.log.json, "Print one JSON object per line");
  add_color(log);

  CLI::App& why = add(kReading, "why", "Print the causal chain of an event in a run file", [this] {
    asked_.why.color = color();
    return cli::why(asked_.why);
  });
  why.add_option("run", asked_.why.run, "A run file")->required();
  why.add_option("event", asked_.why.event, "An event number or name, such as became_leader or became_leader@server-2")
      ->required();
  why.add_option("--at", asked_.why.at, "Choose the last event of that name up to this time")->type_name("TIME");
  why.add_flag("--json", asked_.why.json, "Print one JSON document");
  add_color(why);

  CLI::App& state = add(kReading, "state", "Print the state of every node of a run file at one time", [this] {
    asked_.state.color = color();
    return cli::state(asked_.state);
  });
  state.add_option("run", asked_.state.run, "A run file")->required();
  state.add_option("node", asked_.state.node, "Print only this node");
  state.add_option("--at", asked_.state.at, "Simulated time (default: the end of the run)")->type_name("TIME");
  state.add_flag("--json", asked_.state.json, "Print one JSON document");
  add_color(state);

  CLI::App& replay = add(kReading, "replay", "Rebuild an aggregate from the event store in a run file", [this] {
    asked_.replay.color = color();
    return tools().replay(asked_.replay);
  });
  replay.add_option("run", asked_.replay.run, "A run file")->required();
  replay.add_option("entity", asked_.replay.stream,
                    "Aggregate id, such as an account number (default: list all aggregates)");
  replay.add_option("--at", asked_.replay.at, "Replay up to this time (default: the end of the run)")
      ->type_name("TIME");
  replay.add_option("--position", asked_.replay.position, "Replay up to this position in the event log")
      ->type_name("NUMBER");
  replay.add_option("--without", asked_.replay.without, "Compare with a replay that omits the event with this version")
      ->type_name("VERSION");
  replay
      .add_option("--change", asked_.replay.change,
                  "Compare with a replay in which the event with this version has another value")
      ->type_name("VERSION=VALUE");
  replay.add_option("--store", asked_.replay.store, "Event store to read (default: the first)")->type_name("NODE");
  replay.add_flag("--json", asked_.replay.json, "Print one JSON document");
  add_color(replay);

  CLI::App& diff = add(kReading, "diff", "Show where two run files diverge and which metrics differ", [this] {
    asked_.diff.color = color();
    return cli::diff(asked_.diff);
  });
  diff.add_option("a", asked_.diff.a, "A run file")->required();
  diff.add_option("b", asked_.diff.b, "The run file to compare it with")->required();
  diff.add_flag("--json", asked_.diff.json, "Print one JSON document");
  add_color(diff);
  diff.footer("Exit codes: 0 the runs are the same, 1 they differ, 2 a file cannot be read.");
}

void CommandGrammar::add_script_commands() {
  for (const ScriptCommand& one : kScriptCommands) {
    const std::string name = one.name;
    const std::string_view reason = why_unavailable(name);
    const char* group = name == "gui" ? kRunning : kBuildGroup;
    // CLI11 hides a command that has no group.
    CLI::App& command = add(reason.empty() ? group : "", name, one.about, [this, name, reason] {
      if (reason.empty() && name == "bench") return bench(asked_.words);
      if (reason.empty() && name == "gui") return gui(asked_.words);
      complain(reason.empty() ? kNeedsSources : reason, name);
      return ExitCode::bad_input;
    });
    command.footer(one.arguments);
    command.prefix_command();
  }
}

// For every command that runs a scenario.
void CommandGrammar::add_node_options() {
  constexpr std::string_view kCommands[] = {"run", "explain", "weak-points", "batch", "rerun", "fuzz", "shrink", "export"};
  for (CLI::App* command : app_.get_subcommands({}))
    if (std::ranges::count(kCommands, command->get_name()) > 0)
      command
          ->add_option(
              "--program,--node", asked_.nodes,
              "Run your program, a Python file or an executable, as the nodes of a group of kind program, such "
              "as server=mine.py; may be repeated")
          ->type_name("GROUP=FILE")
          ->expected(1)
          ->take_all();
}

void CommandGrammar::add_completion() {
  CLI::App& command = add(kHelpGroup, "completion", "Print the completion script of a shell",
                          [this] { return completion(asked_.word); });
  command.add_option("shell", asked_.word, "bash, zsh or fish")->required();
  command.footer(
      "Examples:\n"
      "  source <(orrery completion bash)\n"
      "  source <(orrery completion zsh)    # in ~/.zshrc, after compinit\n"
      "  orrery completion fish > ~/.config/fish/completions/orrery.fish");
}

void CommandGrammar::add_help() {
  CLI::App& command =
      add(kHelpGroup, "help", "List the commands, or explain one", [this] { return help(asked_.word, asked_.all); });
  command.add_option("command", asked_.word, "The command to explain");
  command.add_flag("--all", asked_.all, "List every command, with examples and the exit codes");
}

}  // namespace orrery::cli
