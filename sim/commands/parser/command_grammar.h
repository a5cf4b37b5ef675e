// The commands and options of `orrery`, declared once for parsing, help and completion.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include <CLI/CLI.hpp>

#include "commands/parser/command_fuzz.h"
#include "commands/parser/commands.h"
#include "commands/parser/exercise_commands.h"

namespace orrery::cli {

// What the script `./orrery` carries out itself, since it builds first; a test holds its own table to this one.
struct ScriptCommand {
  const char* name;
  const char* about;
  const char* arguments;
};
// Why this installation cannot run the command; empty if it can. Help and completion omit such commands.
std::string_view why_unavailable(std::string_view command);

// What was asked on the command line; texts that are not checked yet end in `text`.
struct Asked {
  RunOptions run;
  ExplainOptions explain;
  BatchOptions batch;
  RerunOptions rerun;
  FuzzOptions fuzz;
  ExerciseOptions exercise;
  ImportOptions imported;
  ExportOptions exported;
  LogOptions log;
  WhyOptions why;
  StateOptions state;
  ReplayOptions replay;
  DiffOptions diff;
  std::string seed_text = "1";
  std::string jobs_text;
  std::string cpus_per_task_text;
  std::string color_text = "auto";
  std::string word;
  bool all = false, json = false;  // of help, list and validate
  bool progress = false;           // of weak-points, which also uses `all`
  std::string drawn_seed_text;  // of describe
  std::string limit_text;       // of log
  std::optional<std::uint64_t> drawn_seed;
  std::vector<std::string> words;
  std::vector<std::string> nodes;  // "server=mine.py"
};

// The parser with what it fills in. Commands are carried out after parsing, so that usage is wrong before anything is
// done.
class CommandGrammar {
 public:
  CommandGrammar();
  CommandGrammar(const CommandGrammar&) = delete;
  CommandGrammar& operator=(const CommandGrammar&) = delete;

  CLI::App& app() { return app_; }
  const CLI::App& app() const { return app_; }
  Asked& asked() { return asked_; }
  // Every command, and the examples.
  std::string full_help() const;
  // The command that was asked for; nullptr where none was.
  const CLI::App* command() const;
  // What carries it out; empty where none was asked for.
  const std::function<ExitCode()>& action() const { return action_; }

 private:
  void add_run();
  void add_scenario_options(CLI::App& command);
  void add_explain();
  void add_weak_points();
  void add_batch();
  void add_fuzz(const char* group);
  void add_exercises();
  void add_list();
  void add_describe();
  void add_validate();
  void add_schema();
  void add_import();
  void add_export();
  void add_run_queries();
  void add_script_commands();
  void add_completion();
  void add_help();
  void add_node_options();
  void add_cpus_per_task(CLI::App& command);
  // `group`: the heading that the help shows it under.
  CLI::App& add(const char* group, const std::string& name, const std::string& about, std::function<ExitCode()> action);
  ColorChoice color() const;

  CLI::App app_;
  std::function<ExitCode()> action_;
  Asked asked_;
};

}  // namespace orrery::cli
