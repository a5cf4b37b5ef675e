// The commands of `orrery`: each takes what was asked on the command line and gives the exit code. tools.h lists
// those that only the program `orrery-tools` contains.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "commands/common/console.h"
#include "commands/common/exit_code.h"

namespace orrery::cli {

struct RunOptions {
  std::string scenario;  // a name, a file, or `-`: what comes on standard input
  std::string as;        // of `-`: the file or scenario that it stands for; empty: none
  std::uint64_t seed = 1;
  std::string variant;           // empty: all of them, one after the other
  std::vector<std::string> set;  // "path=value"
  std::string until;             // a duration; empty: the scenario's own end
  std::string seeds;             // "1..300": a run of each, told as a table; empty: one run, of `seed`
  std::string trace;             // a run file to write; empty: none
  bool is_packed = false;        // of that file
  unsigned jobs = 0;             // runs at a time; 0: as many as there are processors
  bool json = false;
  bool quiet = false;
  bool metrics = false;  // every figure and invariant, in place of the short end
  bool verbose = false;
  ColorChoice color = ColorChoice::automatic;
  // Of a run that is repeated: the scenario's text as it was then, without any of its variants where `variant` is
  // empty, and the fingerprint. Empty: none is.
  std::string text, fingerprint;
  std::string recorded_by;  // the version of Orrery that recorded that run
  bool uses_scenario_seed = false;  // instead of `seed`
  bool narration = false;           // the whole narration of every variant
  std::vector<std::string> more_scenarios = {};
  std::vector<std::string> measures = {};  // as those of a batch
  std::string junit = {};                  // a report to write; empty: none

  // Whether the command needs Tools::run_gate instead of run().
  bool needs_gate() const { return !more_scenarios.empty() || !measures.empty() || !junit.empty(); }
};
ExitCode run(const RunOptions& options);

struct ExplainOptions {
  std::string runs_text;
  std::optional<std::uint64_t> runs;  // the limit
  bool causes_only = false, progress = false, all = false;
  std::string apply_text;
  std::optional<std::uint64_t> apply;  // the number of a remedy, from 1
  std::string output;
};

struct ImportOptions {
  std::vector<std::string> traces;  // files and folders
  std::string output;               // empty: only the report is printed
  bool json = false, progress = false;
  ColorChoice color = ColorChoice::automatic;
};

struct RerunOptions {
  std::string results;  // the folder of an experiment's results
  std::string level;
  RunOptions run;  // the seed, and how it is told
};

struct BatchOptions {
  std::string experiment;  // a scenario or an experiment, by its name or file
  std::string variant;
  std::vector<std::string> set;       // "path=value", at every level
  std::vector<std::string> vary;      // "path=value,value"
  std::vector<std::string> measures;  // "p99 latency of client"; empty: the scenario's own
  std::string seeds;                  // "1..300"; empty: those of the experiment, or 1..100
  std::string out;                    // the folder of the results; empty: results/NAME
  unsigned jobs = 0;                  // runs at a time, or tasks of the launcher; 0: as many as there are processors
  std::string launcher;               // slurm; empty: this machine
  bool quiet = false;                 // the answers alone
  bool json = false;                  // each run as soon as it is over, and nothing else
  std::string part;                   // "2/8": that part alone; empty: all
  std::vector<std::string> merge;     // folders with the results of parts
  ColorChoice color = ColorChoice::automatic;
  std::string baseline = {};  // the level to compare with; empty: the experiment's, or the first
  std::string every = {};     // window length for measures over time
  unsigned cpus_per_task = 0;  // of the launcher; 0: its default
  std::vector<std::string> target = {};  // "{ metric: success_rate, at_least: 99% }"
  std::string find = {};                 // largest or smallest; empty: every level is run
  std::string as = {};                   // the file that the scenario stands for; empty: its own
  std::vector<std::string> histograms = {};  // "latency of client"
  std::vector<std::string> minimise = {}, maximise = {};  // objectives
  std::string budget = {};                                // runs; empty: the experiment's, or the default
  std::string junit = {};                    // a report to write; empty: none
  bool requires_target = false;
};

struct ListOptions {
  std::string topic;  // one of list_topics(); empty: an overview
  std::string search;
  bool all = false;  // instead of the overview, the main topics in full
  bool json = false;
};
ExitCode list(const ListOptions& options);
std::vector<std::string> list_topics();

// `seed`: also what a scenario's nemesis draws for it.
ExitCode describe(const std::string& what, std::optional<std::uint64_t> seed);
ExitCode validate(const std::vector<std::string>& files, const std::string& seeds = {}, bool json = false);
ExitCode schema(const std::string& of);  // scenario, experiment or lesson

struct ExportOptions {
  std::string scenario;
  std::string variant;
  std::vector<std::string> set;
  std::string call;  // CALLER.TARGET
  std::string to;    // one of settings_formats() (export/call_settings.h) or kRunFormats (export/catalog.h)
  std::string since, until;  // of a run file: the part that is exported
  std::string output;        // a file; empty: standard output
  std::vector<std::string> more_runs = {};  // further run files for one page
  bool all_events = false;                  // the page omits no event, whatever its size
  bool all_variants = false;                // the page also holds the other variants of the run's scenario
  std::string at = {};                      // the time that an SVG file shows; empty: the end
  std::string start = {};                   // the date and time at which exported traces begin
};

// What the following ask is a run file (`run --trace`).
struct LogOptions {
  std::string run;
  std::string from, to;  // times of the run
  std::string node, kind, name;
  std::string search;  // a text that the sentence has
  bool all = false;    // every event, not the story alone
  std::size_t limit = 1000;
  bool json = false;
  ColorChoice color = ColorChoice::automatic;
};
ExitCode log(const LogOptions& options);

struct WhyOptions {
  std::string run;
  std::string event;  // its number, or NAME or NAME@NODE
  std::string at;     // of a name: the last one up to this time
  bool json = false;
  ColorChoice color = ColorChoice::automatic;
};
// The causes of an event, from the first on.
ExitCode why(const WhyOptions& options);

struct StateOptions {
  std::string run;
  std::string at;    // empty: the end
  std::string node;  // empty: all
  bool json = false;
  ColorChoice color = ColorChoice::automatic;
};
ExitCode state(const StateOptions& options);

struct ReplayOptions {
  std::string run;
  std::string stream;           // an entity; empty: a line for each
  std::string at;               // empty: the end
  std::string position;         // of the last event that counts; empty: of all
  std::string store;            // empty: the first event store
  std::string without, change;  // VERSION, VERSION=VALUE
  bool json = false;
  ColorChoice color = ColorChoice::automatic;
};

struct DiffOptions {
  std::string a, b;
  bool json = false;
  ColorChoice color = ColorChoice::automatic;
};
// held where the runs are the same, failed where they differ.
ExitCode diff(const DiffOptions& options);

// Hands the arguments on to the benchmark program that was built beside this one.
ExitCode bench(const std::vector<std::string>& arguments);
// Hands the arguments on to the window that was built beside this one.
ExitCode gui(const std::vector<std::string>& arguments);

// Says what there is, or what the command does; `command` may be empty.
ExitCode help(const std::string& command, bool is_full);
// Prints the script that a shell (bash, zsh or fish) reads.
ExitCode completion(const std::string& shell);
// Prints what the last of the words can become, one a line; the first word is the command's own name.
ExitCode complete(const std::vector<std::string>& words);

}  // namespace orrery::cli
